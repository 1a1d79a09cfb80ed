//! Reading traces, and writing traces, links and HTML reports.

playground_text::texts! {
    files;

    cannot_read(file, error) = "cannot read {file}: {error}", "无法读取 {file}：{error}";
    would_overwrite(file) =
        "The report would overwrite {file}. Give --html another name.",
        "报告会覆盖 {file}。请给 --html 换一个文件名。";
    no_built_in_page =
        "A build from source does not contain the page. For --html, run `cargo xtask site` in the source tree, which builds target/site/raft-playground.html. Then add --page-file with that path.",
        "从源码构建的版本不含页面。使用 --html 时，请先在源码目录里运行 `cargo xtask site`，再用 --page-file 指定生成的 target/site/raft-playground.html。";
    not_the_page =
        "That is not the single-file page. --page-file needs raft-playground.html, which `cargo xtask site` builds.",
        "这不是单文件版的页面。--page-file 需要 raft-playground.html，可以用 `cargo xtask site` 构建。";
    subtitle = ": what <code>raft-trace</code> found", "：<code>raft-trace</code> 的检查结果";
    report_written(name) = "The report is in {name}; open it in a browser.", "报告在 {name}，请用浏览器打开。";
    report_not_written(name, error) =
        "The report could not be written to {name}: {error}",
        "报告无法写入 {name}：{error}";
    trace_written(name) = "The trace is in {name}", "事件记录已保存到 {name}";
    trace_not_written(name, error) =
        "The trace could not be written to {name}: {error}",
        "事件记录无法写入 {name}：{error}";
    view(link) = "View it: {link}", "查看：{link}";
    open(name) = "To see the picture, open {name} in a browser.", "要看图示，请用浏览器打开 {name}。";
    serve_and_open(name) =
        "To see the picture, run `cargo xtask serve` in the source tree and open {name} in a browser.",
        "要看图示，请在源码目录里运行 `cargo xtask serve`，再用浏览器打开 {name}。";
    serve_and_drop =
        "To see the picture, run `cargo xtask serve` in the source tree and drop the trace onto its page.",
        "要看图示，请在源码目录里运行 `cargo xtask serve`，再把事件记录拖到它的页面上。";
    drop_onto(page) = "To see the picture, drop the trace onto {page}", "要看图示，请把事件记录拖到 {page} 页面上";
    too_long_for_link(name) =
        "{name} is too long for a link. Share the file instead; it opens when dropped onto the page. To get a report that opens by itself, run `raft-trace {name} --html report.html`.",
        "{name} 太长，链接里放不下。请直接分享文件，拖到页面上就能打开。如果想要一份能单独打开的报告，请运行 `raft-trace {name} --html report.html`。";
    local_link =
        "This link works while `cargo xtask serve` is running. To link to another copy of the page, use --page.",
        "这个链接只在 `cargo xtask serve` 运行时有效。要链接到别处的页面，请用 --page。";
}
