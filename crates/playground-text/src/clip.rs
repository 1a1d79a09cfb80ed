//! The dialog that saves a clip or a strip, `web/clips/clip.js`.

crate::texts! {
    clip;

    clip = "Save a clip", "保存动图";
    strip = "Save a strip of steps", "保存分步图";
    close = "Close", "关闭";
    preview = "Preview", "预览";
    play = "Play the preview", "播放预览";
    pause = "Pause the preview", "暂停预览";
    start = "Start", "起点";
    end = "End", "终点";
    seconds(seconds: &str) = "{seconds} s", "{seconds} 秒";
    show = "Show", "内容";
    ring = "Ring", "环形图";
    both = "Ring and table", "环形图和日志表";
    table = "Logs only", "只要日志";
    sequence = "Sequence diagram", "时序图";
    size = "Width in pixels", "宽度（像素）";
    theme = "Theme", "主题";
    light = "Light", "浅色";
    dark = "Dark", "深色";
    include = "Include", "包含";
    captions = "Captions", "说明文字";
    heartbeats = "Heartbeats", "心跳";
    replies = "Replies", "响应";
    timers = "Timers", "定时器";
    logs = "Logs in the ring", "环里的日志";
    clients = "Clients", "客户端";
    links = "Links", "链路";
    key = "Key", "图例";
    progress = "nextIndex and matchIndex", "nextIndex 和 matchIndex";
    clip_facts(seconds, frames, width, height) =
        "{seconds} {seconds|second|seconds}, {frames} {frames|frame|frames}, {width} × {height} pixels",
        "{seconds} 秒，{frames} 帧，{width} × {height} 像素";
    save_as(format: &str) = "Save {format}", "保存 {format}";
    saving = "Saving…", "正在保存……";
    cancel = "Cancel", "取消";
    cancelled = "Canceled. Nothing was saved.", "已取消，没有保存文件。";
    saved(name: &str, kilobytes) = "Saved {name} ({kilobytes} KB).", "已保存 {name}（{kilobytes} KB）。";
    saved_clip(name: &str, seconds, frames, kilobytes) =
        "Saved {name} ({seconds} {seconds|second|seconds}, {frames} {frames|frame|frames}, {kilobytes} KB).",
        "已保存 {name}（{seconds} 秒，{frames} 帧，{kilobytes} KB）。";
    markdown = "Copy Markdown", "复制 Markdown";
    copied(name: &str) = "Copied. Put {name} beside your document.", "已复制。请把 {name} 和文档放在一起。";
    copied_unsaved(name: &str) = "Copied. Now save {name}, and put it beside your document.", "已复制。接下来请保存 {name}，和文档放在一起。";
    no_link = "This trace is too long for a link, so the picture has none.", "这份事件记录太长，放不进链接，所以图片不带链接。";
    local_link = "Its link opens only on this computer. For a link that readers can follow, use the published playground.",
        "其中的链接只能在这台电脑上打开。要让读者也能打开，请到已发布的页面上复制。";
    cannot_copy = "The browser blocked copying. Copy the text from here:", "浏览器不允许复制，请在这里手动复制：";
    cannot_draw(needed: &str) = "This page cannot draw the picture because its Content Security Policy lacks “{needed}”.", "这个网页不允许生成图片：它的内容安全策略缺少“{needed}”。";

    // A figure for a web page.
    figure = "Embed as a figure", "嵌入为插图";
    format = "Format", "格式";
    as_image = "Markdown image", "Markdown 图片";
    as_html = "HTML", "HTML";
    failure_table = "Failure table", "故障表";
    steps = "Steps", "步骤";
    one_step(step) = "Step {step}", "第 {step} 步";
    all_steps = "All, as a strip", "全部（分步图）";
    image_code = "Markdown for your page", "放进文档的 Markdown";
    code = "HTML for your page", "放进网页的 HTML";
    about_image = "The image carries its script, and this tag brings it to life.", "图片自带脚本，网页里加上这个标签，它就能动起来。";
    needs_cors = "To use the script on another site, enable CORS on this one.", "要在别的网站上使用这段代码，本站须允许跨域（CORS）。";
    copy_code = "Copy the code", "复制代码";
    save_image = "Save the image", "保存图片";
    code_copied = "Copied.", "已复制。";
    about_table = "A table of the failures that this cluster survives.", "这张表列出集群能扛住哪些故障。";
    open_live = "Open it in the Raft Playground.", "在 Raft 演练场中打开。";
}
