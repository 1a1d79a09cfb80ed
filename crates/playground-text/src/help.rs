//! The keys, and what they do.

crate::texts! {
    help;

    intro = "Click the leader to crash it, and the others elect a new one. Click it again, and it restarts and catches up. Write something and watch the entry reach every log. Rewind the timeline for another look.",
        "点击 Leader（领导者）：它会宕机，其他节点选出新的 Leader。再点一次：它重启并追上日志。写入一个值，看条目进入每一份日志。把时间拖回去，再看一遍。";

    // By mouse or finger: a gesture, and what it does.
    by_hand = "Mouse and touch", "鼠标或手指";
    click_server = "click a server", "点击节点";
    crash_or_restart = "crash or restart it", "让它宕机或重启";
    click_name = "click its role or log", "点击它的角色或日志";
    open_server = "show its full state", "查看它的全部状态";
    hold_server = "right-click or hold it", "右键点击或长按节点";
    open_menu = "open its menu", "打开它的菜单";
    click_message = "click a message", "点击消息";
    open_message = "pause and show the message’s contents", "暂停时间并查看消息内容";
    drag_message = "drag a message back", "把消息往发送方拖";
    delay_message = "delay it", "延迟它";
    click_link = "click a link", "点击链路";
    cut_or_heal_link = "cut or heal it", "断开或恢复它";
    hold_link = "right-click or hold it", "右键点击或长按链路";
    open_link = "set its directions, latency and loss", "设置它的两个方向、延迟和丢包";
    draw_line = "draw a line across the ring", "在节点之间划一条线";
    split = "split the cluster; on a touchscreen, first choose Partition → Draw a line", "制造网络分区；触屏上先点“网络分区 → 划一条线”";
    click_entry = "click an entry in the table", "点击日志表里的条目";
    open_entry = "see where it is stored, whether it is committed, and why", "查看它在哪些节点上、是否已提交、为什么";

    // Keys.
    keys = "Keys", "快捷键";
    space = "Space", "空格";
    play_or_pause = "play or pause; if a server, link or button has focus, Space activates it",
        "播放或暂停；用键盘移到节点、链路或按钮上时，空格键会按下它";
    next_event = "next event", "下一个事件";
    previous_event = "previous event", "上一个事件";
    slower = "slower", "放慢";
    faster = "faster", "加快";
    select_server = "select a server", "选中节点";
    next_server = "move between servers", "在节点之间移动";
    toggle_selected = "crash or restart the selected server", "让选中的节点宕机或重启";
    menu_of_selected = "open the selected server’s menu, or a link’s latency and loss", "打开选中节点的操作菜单；焦点在链路上时，设置延迟和丢包";
    time_out_selected = "make the selected server time out", "让选中的节点立即超时";
    write = "write", "写入";
    next_message = "next message in flight", "下一条在途消息";
    previous_message = "previous message in flight", "上一条在途消息";
    read = "read", "读取";
    partition = "partition the network", "打开网络分区菜单";
    heal = "heal all links", "恢复所有链路";
    undo = "undo your last change to the cluster", "撤销你对集群的上一个操作";
    redo = "redo what you have undone", "重做已撤销的操作";
    close = "close the open panel or menu", "关闭当前面板";
    lecture = "lecture mode: full screen, large text", "讲课模式：全屏、大字";
    next_event_by_remote = "next caption, moment or event (presentation remote)", "下一步：解说、时刻或事件（翻页笔）";
    previous_event_by_remote = "previous caption, moment or event", "上一步（翻页笔）";
    pointer = "toggle a pointer that does not affect the cluster", "开关激光笔：只指示，不影响集群";
    language = "switch language", "切换语言";
    this_help = "show this help", "显示帮助";

    version(version: &str) = "Raft Playground {version}", "Raft 演练场 {version}";
}
