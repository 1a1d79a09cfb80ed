//! Sharing a moment: links, snippets, pictures and files.

crate::texts! {
    share;

    share = "Share", "分享";
    to_link = "As a link", "作为链接";
    link = "Copy a link to this moment", "复制此刻的链接";
    link_hint = "opens this exact moment", "打开后看到的与现在完全相同";
    link_has_solution = "includes the solution", "含解法，不要发给学生";
    link_without_solution = "opens the puzzle, without its solution", "打开谜题，不含解法";
    include_solution = "Include the author’s solution in links", "在链接中包含作者的解法";
    homework_hint = "without the solution or hint", "不含解法和提示";
    draw_figure = "Draw a figure for your docs", "为文档绘制插图";
    edit = "Edit as a script", "编辑脚本";
    edit_hint = "to write your own example or puzzle", "用来编写自己的示例或谜题";
    for_your_page = "For a web page", "放进网页";
    element = "Embed as a figure…", "嵌入为插图…";
    element_hint = "one image that comes alive, or a few lines of HTML", "一张能动起来的图片，或几行 HTML";
    frame = "Copy iframe", "复制 iframe 代码";
    frame_hint = "for sites that block scripts", "适合不允许脚本的网站";
    for_an_article = "For a README or an article", "放进 README 或文章";
    clip = "Save a clip…", "保存动图…";
    clip_hint = "an animated GIF that links back here", "GIF 动图，可链接回这里";
    for_slides = "For slides or paper", "放进幻灯片或论文";
    strip = "Save a strip of steps…", "保存分步图…";
    strip_hint = "numbered stills with captions", "带编号和说明的一组图";
    this_moment = "This moment:", "此刻的画面：";
    svg = "Save as SVG", "保存为 SVG";
    svg_hint = "sharp at any size", "任意缩放都清晰";
    png = "Save as PNG", "保存为 PNG";
    png_hint = "for slides", "适合幻灯片";
    save = "Save to a file", "保存到文件";
    save_with_solution = "Save with the solution", "连同解法保存";
    save_hint = "reopens at this moment", "打开后回到此刻";
    trace = "Save as a trace", "保存为事件记录（trace）";
    trace_hint = "one line of JSON per event", "每个事件一行 JSON";
    open = "Open a file", "打开文件";
    open_hint = "a saved file, your own scenario, or a trace from your own Raft", "保存过的文件、自己写的场景，或自己的 Raft 的事件记录（trace）";
    copied = "Copied.", "已复制。";
    copied_long(length) = "Copied, but the link is {length} characters long, and some apps truncate long links. A file is safer.",
        "已复制，但链接有 {length} 个字符，有些软件会截断长链接。用文件更稳妥。";
    trace_link = "Copy a link to this trace", "复制这份事件记录的链接";
    trace_link_hint = "only the events, without the file’s other text", "只含事件，不含文件里的其他内容";
    needs_file = "This trace is too long for a link. Send the file instead.", "这份事件记录太长，链接里放不下，请直接发送文件。";
    // Clips and strips.
    a_cluster = "A Raft cluster", "一个 Raft 集群";
    sentence(text: &str) = "{text}.", "{text}。";
    next_sentence(one: &str, next: &str) = "{one} {next}", "{one}{next}";
    and_then(one: &str, next: &str) = "{one}; {next}", "{one}；{next}";
    ends_before_start = "The end is before the start.", "终点在起点之前。";
    too_long(seconds, max) = "This clip would last {seconds} seconds, and the limit is {max}. Choose a shorter range.", "这段动图会有 {seconds} 秒，上限是 {max} 秒。请缩短范围。";
    too_many_events(max) = "This range has more than {max} events, which is the limit. Choose a shorter range.", "这段范围内的事件超过了 {max} 个的上限。请缩短范围。";
    drawing(done, total) = "Drawing the pictures: {done} of {total}", "正在绘制画面：{done} 幅 / 共 {total} 幅";
    too_many_stills(count, max) = "This strip would have {count} steps, and the limit is {max}. Choose a shorter range.", "这张分步图会有 {count} 步，上限是 {max} 步。请缩短范围。";
    too_far(max_us) = "The range ends too late: this history can be followed up to {max_us:s} s.", "终点太晚：这段历史最多只能取到 {max_us:s} 秒。";
    cannot_hide(given: &str, known: &str) = "“{given}” cannot be hidden. These can: {known}.", "“{given}”不能隐藏，可以隐藏的有：{known}。";
    cannot_copy = "The browser blocked copying. Copy the text from here:", "浏览器不允许复制，请在这里手动复制：";
}
