//! What the elements show while their other files load, or if that fails. Their entry scripts contain these texts in
//! all languages.

crate::texts! {
    loading;

    loading = "Loading the cluster…", "正在加载集群……";
    not_loaded = "The playground could not be loaded.", "无法加载演练场。";
    experiment_not_loaded = "The experiment could not be loaded.", "实验加载失败。";
    unsupported = "This browser is too old for the Raft Playground, or has WebAssembly turned off. Update it, or open this page in another browser.",
        "当前浏览器版本过低或禁用了 WebAssembly，无法运行 Raft 演练场。请升级浏览器，或换用其他浏览器打开本页。";
    outdated = "The playground has been updated.", "演练场已更新。";
    step_through = "Step through", "逐步演示";
    enlarge = "Enlarge", "放大";
    try_again = "Try again", "重试";
    reload = "Reload", "重新加载";
    script_elsewhere(name: &str) = "{name} is on another site, and scenarios can only be loaded from this site.", "{name} 在别的网站上；只能加载本站的场景文件。";
    script_not_read(name: &str, why: &str) = "{name} could not be read: {why}", "{name} 读取失败：{why}";
    image_without_script = "this image carries no script. Only those from “raft-playground render” and “Embed as a figure” do", "这张图片不带脚本。只有“raft-playground render”和“嵌入为插图”生成的图片才带脚本";
    not_unicode = "save it as UTF-8", "请另存为 UTF-8";
    too_large(mb: &str) = "a scenario can have at most {mb} MB", "场景文件不能超过 {mb} MB";
}
