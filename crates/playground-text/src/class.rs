//! The dialog that checks a class's links, `web/teaching/class.js`.

crate::texts! {
    class;

    title = "Check a class’s solutions", "批改作业";
    intro = "Paste your students’ links from a spreadsheet, a chat or an email, or drop a CSV file here. They are checked in your browser; nothing is uploaded.",
        "把表格、群聊或邮件里的学生链接粘贴进来，或者拖入 CSV 文件。检查在本浏览器里完成，不会上传任何内容。";
    homework = "Homework", "布置的作业";
    homework_link = "Paste the link that you gave the class", "粘贴发给学生的链接";
    pick = "Or pick a puzzle", "或选择一道谜题";
    own = "Your drafts", "我的草稿";
    built_in = "Built-in puzzles", "内置谜题";
    no_homework = "Without the homework, each link is checked against its own puzzle, which a student can edit.",
        "不填作业时，只能按链接自带的谜题来判，而学生可以改动它。";
    not_a_puzzle = "This is not a complete link to a puzzle or a task, so each link is checked against its own puzzle.", "这不是完整的谜题或作业链接，暂按各链接自带的谜题来判。";
    judged_against(title: &str) = "All links are judged against “{title}”.", "所有链接都按“{title}”来判。";
    guessed_encoding = "The file is not UTF-8, so its encoding is a guess. If the names look wrong, choose another:", "文件不是 UTF-8 编码，现按推测的编码读取。如果姓名是乱码，请换一种：";
    not_text(name: &str) = "{name} is not a text file of up to 2 MB, or is UTF-16 without a byte order mark. Save your spreadsheet as CSV, or copy its rows and paste them here.",
        "{name} 不是文本文件、超过了 2 MB，或者是不带 BOM 的 UTF-16。请把表格另存为 CSV，或者复制其中的各行，粘贴到这里。";
    list = "Names and links", "姓名和链接";
    close = "Close", "关闭";
    reading = "Reading the list…", "正在读取……";
    checking(done, of) = "Checking: {done} of {of}", "正在检查：{done}/{of}";
    no_links = "This text contains no links to solutions.", "这段文字里没有解法链接。";
    total_solved(solved, of) = "Solved: {solved} of {of} {of|student|students}", "共 {of} 人，{solved} 人解开";
    total_students(students) = "{students} {students|student|students}", "共 {students} 人";
    total_other_puzzle(students) = "{students} with different homework", "{students} 人交的是别的题";
    total_of_puzzles(solved, of, puzzles) = "Solved: {solved} of {of} submissions for {puzzles} different puzzles", "解开 {solved} 份，共 {of} 份，涉及 {puzzles} 道不同的题";
    total_of_puzzle(title: &str, solved, of) = "{title}: {solved} of {of}", "{title}：{solved}/{of}";
    total_unconfirmed(students) = "{students} not checked against the homework", "{students} 份未与作业核对";
    total_twins(students) = "{students} with identical runs", "{students} 人的操作雷同";
    total_other_name(students) = "{students} with another name in the link", "{students} 人署名不符";
    total_ungraded(students) = "{students} to grade by hand", "{students} 人需人工批改";
    total_invalid(students) = "{students} with an invalid link", "{students} 人链接无效";
    total_without_link(students) = "{students} without a link", "{students} 人没有链接";
    total_repeats(rows) = "{rows} {rows|duplicate|duplicates} not counted", "{rows} 条重复，未计入";
    total_separated(students) = "{students} counted separately, although they share a name, an ID or an email",
        "{students} 人的姓名、学号或邮箱有重复，已分开统计";
    total_separated_by(students, columns: &str) = "{students} counted separately, although they share a name, an ID or an email: check “{columns}”",
        "{students} 人的姓名、学号或邮箱有重复，已分开统计，请核对“{columns}”";
    total_joined_by_name(students) = "{students} with rows merged by name alone", "{students} 人的多行记录仅凭姓名合并";
    total_unsigned(links) = "{links} unsigned {links|link|links} counted as {links|a student|one student each}", "{links} 个链接没有署名，各算一人";
    total_remarks(rows) = "{rows} {rows|row|rows} without a student skipped", "{rows} 行不是学生，已跳过";
    identifying = "Identify students by:", "按以下各列识别学生：";
    table_rule = "Rows with the same ID or email are one student, unless a checked column disagrees. Rows without either must be equal, apart from links, times and comments.",
        "学号或邮箱相同、勾选的各列又不矛盾的行，算同一名学生。没有学号和邮箱时，除链接、时间和备注外，各列都相同才会合并。";
    free_text_rule = "This is not a table, so the name and the ID in each link say whose it is. An unsigned link shows the text beside or above it, and is never merged.",
        "这段内容不是表格，因此以链接里的姓名和学号为准。没有署名的链接显示旁边或上方的文字，不会与其他链接合并。";
    none_identifying = "No column is checked, so the name and the ID in each link say whose it is.", "未勾选任何列，以链接里的姓名和学号为准。";
    copy = "Copy for a spreadsheet", "复制到表格";
    copied = "Copied.", "已复制。";
    not_copied = "The browser blocked copying. Save the CSV file instead.", "浏览器不允许复制，请改为保存 CSV 文件。";
    save = "Save as a file", "保存到文件";
    separator = "Separator", "分隔符";
    comma = "Comma", "逗号";
    semicolon = "Semicolon", "分号";
    tab = "Tab", "制表符";
    results = "Results", "检查结果";
    more(rows) = "Show more ({rows} left)", "显示更多（还有 {rows} 行）";
    open = "Open", "打开";
    // The headings.
    name = "Name", "姓名";
    id = "Student ID", "学号";
    link = "Link", "链接";
    column(nth) = "Column {nth}", "第 {nth} 列";
    result = "Result", "结果";
    moves = "Moves", "步数";
    puzzle = "Puzzle", "谜题";
    name_in_link = "Name in link", "署名";
    id_in_link = "ID in link", "链接里的学号";
    label = "Text near the link", "链接附近的文字";
    answer = "Written answer", "文字作答";
    note = "Note", "备注";
    counted = "Counted", "计入";
    // The verdicts.
    solved = "Solved", "已解开";
    unconfirmed = "Solves its own puzzle", "解开了自带的题";
    unsolved = "Not solved", "未解开";
    different = "Different homework", "题目不符";
    invalid = "Invalid link", "链接无效";
    ungraded = "Grade by hand", "需人工批改";
    no_link = "No link", "没有链接";
    // The notes.
    unsigned = "The link has no name, so it counts on its own.", "链接没有署名，单独计为一人。";
    joined_by_name = "Merged by name alone.", "仅凭姓名合并。";
    separated = "Another student has the same name, ID or email.", "另有一名学生的姓名、学号或邮箱与此相同。";
    separated_by(columns: &str) = "Another student has the same name, ID or email, but differs in “{columns}”.",
        "另有一名学生的姓名、学号或邮箱与此相同，但“{columns}”不同。";
    remark = "Not a student, so not counted.", "不是学生，未计入。";
    repeat = "Duplicate: another row is counted for this student.", "重复提交，以该生的另一行为准。";
    best_of(rows) = "The best of this student’s {rows} rows.", "该生共 {rows} 行，取最好的一次。";
    last_of(rows) = "The last of this student’s {rows} rows. The others may have other answers.", "该生共 {rows} 行，这是最后一行，其他各行的作答可能不同。";
    damaged_name = "The name or ID has lost characters, so this student may be counted twice.", "姓名或学号里有丢失的字符，该生可能被重复统计。";
    other_name(name: &str) = "The link has another name: {name}.", "链接里的署名是“{name}”，与这一行不符。";
    twins(names: &str) = "Same moves at the same times as {names}.", "操作和时刻都与 {names} 相同。";
    obvious_twins(others) = "Same run as {others} {others|other|others}, which proves nothing: anyone who makes one move, or steps between moves, can get it.",
        "与另外 {others} 人操作相同，但说明不了问题：只走一步或者全靠单步操作时，各自独立完成也会相同。";
    several_links(links) = "This row has {links} links, and only the best one is graded. Paste one question at a time.",
        "这一行有 {links} 个链接，只批改了最好的一个。请每次只粘贴一道题。";
}
