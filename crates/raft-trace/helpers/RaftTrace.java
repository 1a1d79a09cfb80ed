import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.stream.Collectors;

/** Writes a trace, for raft-trace, to the file that RAFT_TRACE names. */
public final class RaftTrace {
    /** Begins a run, which ends when the result is closed: {@code try (var run = RaftTrace.run("my test"))}. */
    public static AutoCloseable run(String name) {
        write("\"run\":" + json(name));
        return () -> write("\"end\":" + json(name));
    }

    /**
     * Writes what is new on a server. Call it after a whole change, before you release the lock of the server:
     * {@code RaftTrace.trace(id, "role", role, "term", term, "vote", vote, "log", List.of(1, 1, 2))}.
     */
    public static void trace(Object server, Object... fields) {
        var line = new StringBuilder("\"t\":" + json(Instant.now()) + ",\"server\":" + json(server));
        for (int i = 0; i < fields.length; i += 2) {
            line.append(',').append(json(fields[i])).append(':').append(json(fields[i + 1]));
        }
        write(line.toString());
    }

    private static String json(Object value) {
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        if (value instanceof Collection) {
            return ((Collection<?>) value).stream().map(RaftTrace::json).collect(Collectors.joining(",", "[", "]"));
        }
        return value.toString().chars()
            .mapToObj(c -> c < ' ' || c == '"' || c == '\\' ? String.format("\\u%04x", c) : String.valueOf((char) c))
            .collect(Collectors.joining("", "\"", "\""));
    }

    private static synchronized void write(String fields) {
        String path = System.getenv("RAFT_TRACE");
        if (path == null) {
            return;
        }
        try (var file = new FileOutputStream(path, true)) {
            file.write(("{" + fields + "}\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }
}
