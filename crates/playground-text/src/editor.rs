//! The scenario editor, `web/teaching/editor.js`.

crate::texts! {
    editor;

    script = "Scenario script", "场景脚本";
    syntax = "Syntax", "语法";
    syntax_intro = "Click a line to insert it. Ctrl+Space lists what can come next.", "点击一行即可插入。指令和条件用英文写，输入首字母即可看到补全。";
    open = "New or recent", "新建或打开";
    templates = "Start from a template", "从模板开始";
    new_example = "New example", "新建示例";
    new_figure = "New figure", "新建插图";
    new_puzzle = "New puzzle", "新建谜题";
    drafts = "Your drafts", "我的草稿";
    delete = "Delete", "删除";
    delete_draft(title: &str) = "Delete “{title}”", "删除“{title}”";
    deleted(title: &str) = "Deleted “{title}”.", "已删除“{title}”。";
    undo = "Undo", "撤销";
    only_in_tab = "Only in this tab", "仅存于此标签页";
    keep_a_file = "Browsers can clear what they store. Use Save to keep the open draft as a file.", "浏览器可能会清除存储的数据。点击“保存”，可以把当前草稿存为文件。";
    untitled = "Untitled", "未命名";
    save = "Save", "保存";
    figure = "Figure", "插图";
    all_steps = "All steps", "全部步骤";
    as_clip = "Animation", "动图";
    save_clip = "Save the clip", "保存动图";
    saving_clip(percent) = "Saving… {percent}%", "正在保存…… {percent}%";
    use_clip = "Save the clip beside your page, and add this Markdown. A GIF does not carry its script, so save that too.",
        "把动图保存到文档所在的目录，再加上这行 Markdown。GIF 不带脚本，请把脚本也保存好。";
    use_image = "Save the image beside your page, and add this Markdown. To edit the image later, drop it on the playground.",
        "把图片保存到文档所在的目录，再加上下面这行 Markdown。以后要修改，把图片拖回演练场即可。";
    figure_works = "The figure updates as you type. Syntax lists what you can write.", "插图会随输入自动更新。可用的写法见“语法”。";
    cluster = "Live view", "实时画面";
    close = "Close the editor", "关闭编辑器";
    running = "Running…", "正在运行……";
    works = "The script passes. Click a line to jump to when it runs.", "脚本运行无误。点击任意一行，即可跳到那一刻。";
    puzzle_works = "The puzzle is ready.", "谜题没有问题。";
    puzzle_unchecked = "Add a “solution:” to check that the puzzle can be solved.", "加上解法（solution:），就能验证这道题有解。";
    homework = "Copy as homework", "复制为作业";
    homework_copied = "Copied. The link contains neither the solution nor the hint.", "已复制，链接里不含解法和提示。";
    not_copied = "The browser blocked copying. Use Share > Copy as homework instead.", "浏览器不允许复制，请改用“分享 > 复制为作业”。";
    in_line(line, message: &str) = "Line {line}: {message}", "第 {line} 行：{message}";
    too_long = "This script is too long for a link. Save it to a file instead.", "脚本太长，链接里放不下，请保存为文件。";
    not_stored = "The browser’s storage is full or blocked. Save this draft to a file before you leave.",
        "浏览器的存储空间已满或被禁用，离开前请先把草稿保存为文件。";
    completions = "Completions", "补全";
}
