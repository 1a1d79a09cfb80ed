//! Lessons and homework: preparing them and presenting them to a class.

crate::texts! {
    lesson;

    /// The header's button, and the default title of a lesson.
    lesson = "Lesson", "教案";
    for_teachers = "For teachers", "教师工具";
    about = "For teachers: prepare a lecture or homework", "教师用：备课、布置作业";
    keep = "Add this moment", "收藏此刻";
    how_to = "Set up the cluster the way you want it, or open an example, and add the moment. Several moments make a lesson; a single moment with a task is homework.",
        "把集群调到要讲的状态，或者打开一个示例，然后收藏此刻。几个时刻连起来是一堂课；单个时刻写上题目，就是一份作业。";
    name = "Lesson title", "这堂课的题目";
    moment(nth) = "Moment {nth}", "时刻 {nth}";
    title_of(nth) = "Title of moment {nth}", "时刻 {nth} 的标题";
    note_of(nth) = "Note on moment {nth}", "时刻 {nth} 的说明";
    note_hint = "A note or a task, shown beside the cluster", "说明或题目，会显示在集群旁边";
    show = "Show", "查看";
    homework_link = "Copy as homework", "复制为作业";
    earlier = "Move up", "上移";
    later = "Move down", "下移";
    remove = "Remove", "删除";
    hold = "Start the lesson", "开始上课";
    copy_link = "Copy the link", "复制链接";
    save = "Save to a file", "保存到文件";
    has_solution =
        "The lesson’s link and file include a puzzle’s solution. “Copy as homework” leaves it out, but anyone can look up the solutions of built-in puzzles.",
        "教案的链接和文件里含有谜题的解法；“复制为作业”则不含，但内置谜题的解法人人都能查看。";
    leaves_out_solution =
        "The link opens custom puzzles without their solutions. The file includes them.",
        "链接里的自编谜题不含解法，保存的文件则含有解法。";
    clear = "Remove all", "清空";
    keep_a_file = "Browsers can clear what they store, so save the lesson to a file too.", "浏览器可能会清除存储的数据，建议把教案另存为文件。";
    removed = "Removed.", "已删除。";
    undo = "Undo", "撤销";
    others = "Other lessons", "其他教案";
    moments(count) = "{count} {count|moment|moments}", "{count} 个时刻";
    go_on_at(nth, of) = "resume at {nth} of {of}", "从 {nth}/{of} 接着上";
    add_to_mine = "Add to mine", "加入我的教案";
    full(most) = "A lesson can have up to {most} moments.", "一份教案最多 {most} 个时刻。";
    no_trace = "A trace cannot be added because lesson links cannot contain traces.", "事件记录放不进链接，所以不能收藏。";
    not_stored = "This browser cannot save the lesson. Copy its link before you leave.", "浏览器无法保存教案，离开前请先复制链接。";
    unreadable = "This page cannot read the saved lesson and will leave it untouched. Moments you add now will be lost when you leave, so copy the lesson’s link.",
        "本页读不了这里原有的教案，不会改动它。现在收藏的内容离开页面就没了，请复制链接。";

    task = "Task", "作业";
    nth_of(nth, of) = "{nth}/{of}", "{nth}/{of}";
    go_to(nth, title: &str) = "Moment {nth}: {title}", "时刻 {nth}：{title}";
    go_to_ticked(nth, title: &str) = "Moment {nth}, done: {title}", "时刻 {nth}（已讲）：{title}";
    forward = "Next step (Page Down)", "下一步（Page Down）";
    backward = "Previous step (Page Up)", "上一步（Page Up）";
    next_moment = "Continue lesson", "接着往下讲";
    back_to_lesson = "Back to the lesson", "回到课上";
    over = "End of the lesson", "本课结束";
    close = "Close the lesson", "结束上课";
    close_task = "Close the task", "关闭作业";
    hand_in = "Copy my work as a link", "复制链接交作业";
    start_again = "Start again", "从头再做";
    sign = "Add your name and answer", "填写姓名和答案";
    close_hand_in = "Close", "关闭";
    write_own = "Write an example or puzzle", "编写示例或谜题";
    change_hand_in = "Change", "修改";
    your_name = "Your name", "姓名";
    your_id = "Student ID (optional)", "学号（选填）";
    needs_name = "Enter your name to get the link.", "填写姓名后才能复制链接。";
    check_name = "Check that the name and the ID are yours.", "请确认姓名和学号是你本人的。";
    confirm_hand_in = "Confirm and copy the link", "确认并复制链接";
    your_answer = "Your answer or explanation", "文字作答或说明";
    pointer = "Pointer", "激光笔";

    /// After “This link cannot be opened:”.
    damaged = "its lesson or task is truncated or damaged", "其中的教案或作业不完整，或者已损坏";
    of_newer_page = "its lesson was created by a newer version of this page", "其中的教案出自本页更新的版本";
}
