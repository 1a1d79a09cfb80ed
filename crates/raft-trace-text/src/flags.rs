//! The help of each command and flag.

playground_text::texts! {
    flags;

    link = "Print a link that opens a short trace in the page", "输出一个链接，用于在页面里打开较短的事件记录";
    timeout = "The program's typical election timeout [default: measured]", "程序通常的选举超时 [默认：自动测量]";
    maelstrom =
        "Run the program as a Maelstrom lin-kv node written in Python or JavaScript",
        "把程序当作用 Python 或 JavaScript 写的 Maelstrom lin-kv 节点来运行";
    first_node =
        "The node ID that S1 gets with --maelstrom; Maelstrom itself starts at n0 [default: n1]",
        "使用 --maelstrom 时 S1 的节点 ID；Maelstrom 本身从 n0 开始编号 [默认：n1]";
    run =
        "Run a program as every server in a cluster, in virtual time, with faults chosen by a random seed",
        "在虚拟时间里把一个程序当作集群的每个节点来运行，并按随机种子注入故障";
    run_sizes = "3 to 5", "3 到 5";
    program = "The program and its arguments", "程序及其参数";
    part =
        "The last part to test: A elections, B the log, C persistence, D snapshots; for TinyKV, 2A or 2C [default: all that is written]",
        "测试到哪一部分：A 选举、B 日志、C 持久化、D 快照；TinyKV 用 2A 或 2C [默认：已实现的全部]";
    fields =
        "Correct the guessed fields, as in log=entries,commit=commitIndex,offset=lastIncludedIndex+1. The offset is the index of the log's first element",
        "更正猜测的字段，例如 log=entries,commit=commitIndex,offset=lastIncludedIndex+1。offset 是日志切片第一个元素的索引";
    unknown_part = "the parts are A, B, C and D", "只有 A、B、C、D 四个部分";
    unknown_field = "write log=NAME, commit=NAME or offset=NAME", "请写成 log=字段名、commit=字段名 或 offset=字段名";
    with = "Add faults that the course's tests do not have", "加入课程测试里没有的故障";
    replay =
        "Play the script that the last failure has saved next to its trace",
        "重放上次失败时保存在事件记录旁边的脚本";
    debug = "Replay it with the solution's own debug output", "重放该脚本，并显示你自己的调试输出";
    no_hints =
        "Show a failure and its replay, but neither its cause nor any line of code",
        "只显示失败的现象和重放，不给出原因和代码位置";
    lab =
        "Test an unedited solution of MIT's 6.5840 or of TinyKV in virtual time, with faults chosen by a random seed",
        "在虚拟时间里测试未经修改的 MIT 6.5840 或 TinyKV 作业，并按随机种子注入故障";
    folder = "The Raft package, or a folder above it", "Raft 包所在的目录，或它的上级目录";
    lab_sizes = "3 or 5", "3 或 5";
    seeds(seconds) =
        "Number of seeds to run [default: as many as fit in {seconds} seconds, up to 1000]",
        "运行多少个种子 [默认：{seconds} 秒内能跑完的数量，最多 1000 个]";
    servers(sizes) = "Number of servers in the cluster [default: {sizes}]", "集群的节点数 [默认：{sizes}]";
    without = "Comma-separated list of faults to leave out", "不注入哪些故障，用逗号分隔";
    wait = "How long to wait for an answer, in wall-clock seconds", "等待应答的时间上限，按真实时间的秒数计";
    jobs = "Number of seeds to run in parallel [default: the number of cores]", "同时运行多少个种子 [默认：CPU 核数]";
    trace = "Where to write the trace if a problem is found", "发现问题时，事件记录写到哪个文件";
    from = "The first seed", "第一个种子";
    file = "The trace file, or - to read from standard input", "事件记录文件；- 表示标准输入";
    lang = "The language of the output [default: from your locale]", "输出所用的语言 [默认：跟随系统]";
    page = "Print a link to the page at this URL", "输出指向这个页面地址的链接";
    html = "Write the finding as an HTML report that opens without a network", "把结果写成 HTML 报告，不联网也能打开";
    page_file =
        "The raft-playground.html to use for the report [a build from source needs it for --html]",
        "生成报告所用的 raft-playground.html [从源码构建的版本使用 --html 时必须指定]";

    usage(line, begin, end) =
        "\
usage: raft-trace FILE
       raft-trace FILE --html OUT  also writes a report that shows the trace in a browser; a build from
                                   source needs --page-file raft-playground.html as well
       raft-trace link FILE        prints a link that opens a short trace in the page
       raft-trace run -- PROGRAM   runs your server in virtual time with injected faults; see run --help
       raft-trace lab              does the same with your solution of 6.5840 or TinyKV; see lab --help

Checks Raft's guarantees on a trace from any implementation. Use - to read from standard input.
The exit code is 1 if a guarantee is broken or a test has failed, otherwise 2 if not every event
could be read, and otherwise 0.
--lang en or --lang zh chooses the language of the output; the default is your locale.

Each line of a trace is a JSON object that gives a time, a server, and what changed on that server:

  {line}

  t          the time, in seconds or as a date; alternatively, use ms, us or ns
  server     the server's name or number
  role       follower, pre-candidate, candidate or leader
  term, vote, commit
  log        the term of each entry, or just the number of entries
  after      log lists only the entries after this index
  snapshot   the last index that the snapshot covers
  members    the voters; in a joint configuration, also give old_members
  cut        the servers that this server's messages cannot reach; [] when all links work again
  event      start, crash, or a note
  source     a place in your code, which the page shows
  send, receive, lose
             a message: type, to, from, id, term, ok, index, index_term, entries, commit

{begin} begins a run, and {end} ends it.
Traces from etcd's Raft library, built with the with_tla tag, can be read as is.",
        "\
用法：raft-trace FILE
      raft-trace FILE --html OUT  同时生成一份报告，可以在浏览器里查看事件记录；从源码构建的版本
                                  还需要 --page-file raft-playground.html
      raft-trace link FILE        输出一个链接，用于在页面里打开较短的事件记录
      raft-trace run -- PROGRAM   在虚拟时间里运行你的节点并注入故障；参见 run --help
      raft-trace lab              用同样的方法测试你的 6.5840 或 TinyKV 作业；参见 lab --help

根据任意 Raft 实现的事件记录，检查 Raft 的各项保证。用 - 表示从标准输入读取。
退出码：1 表示有保证被违反或测试未通过；否则，2 表示有事件未能读取，0 表示通过。
--lang en 或 --lang zh 指定输出的语言，默认跟随系统。

事件记录的每一行都是一个 JSON 对象，写明时间、节点，以及该节点上的变化：

  {line}

  t          时间，写秒数或日期；也可以改用 ms、us 或 ns
  server     节点的名字或编号
  role       follower、pre-candidate、candidate 或 leader
  term, vote, commit
  log        各条目的任期，或者只写条目数
  after      log 只列出这个索引之后的条目
  snapshot   快照覆盖到的最后一个索引
  members    有投票权的成员；处于联合配置时还要写 old_members
  cut        本节点的消息到不了哪些节点；所有链路恢复后写 []
  event      start、crash，或者一条备注
  source     代码里的位置，会显示在页面上
  send, receive, lose
             一条消息：type、to、from、id、term、ok、index、index_term、entries、commit

{begin} 表示一次运行开始，{end} 表示结束。
etcd 的 Raft 库加上 with_tla 标签构建后，输出的记录可以直接读取。";

    protocol(dialogue) =
        "\
The program acts as one server. It answers each line of JSON input with one line of JSON:

{dialogue}

docs/your-own-raft.md describes every field and has example servers that you can copy.
The exit code is 0 if nothing was found, 1 if a problem was found, and 2 if the program could not be tested.",
        "\
程序扮演一个节点。每读入一行 JSON，就应答一行 JSON：

{dialogue}

docs/your-own-raft.md 介绍了每个字段，还有可以直接复制的示例节点。
退出码：0 表示没有发现问题，1 表示发现了问题，2 表示无法测试这个程序。";
}
