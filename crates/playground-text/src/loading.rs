//! What the elements show if their other files cannot be loaded. Their entry scripts contain these texts in all languages.

crate::texts! {
    loading;

    not_loaded = "The playground could not be loaded.", "无法加载演练场。";
    experiment_not_loaded = "The experiment could not be loaded.", "实验加载失败。";
    outdated = "The playground has been updated.", "演练场已更新。";
    try_again = "Try again", "重试";
    reload = "Reload", "重新加载";
}
