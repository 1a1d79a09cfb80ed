import java.util.List;

final class Main {
    enum Role { LEADER }

    public static void main(String[] args) throws Exception {
        var run = RaftTrace.run("my test");
        RaftTrace.trace(7, "event", "a \"note\"\n", "vote", null);
        RaftTrace.trace(7, "role", Role.LEADER, "term", 3, "log", List.of(1, 1, 3));
        run.close();
    }
}
