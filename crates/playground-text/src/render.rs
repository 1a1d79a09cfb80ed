//! The npm package's command, `web/cli.mjs`.

crate::texts! {
    render;

    usage(command: &str) = "Usage: {command}", "用法：{command}";
    about = "Draws a scenario as an SVG image, and fails if the scenario doesn’t do what it says.", "把场景画成 SVG 图片；场景的运行结果与预期不符时报错。";
    output = "the file to write, instead of standard output", "要写入的文件，默认写到标准输出";
    step = "the caption to draw, instead of the first", "要画第几条解说，默认第一条";
    strip = "draw all captions as a strip", "把所有解说画成分步图";
    theme = "the theme; the first is the default", "主题，默认为前者";
    lang = "the picture’s language; the first is the default", "图片的语言，默认为前者";
    bad_value(flag: &str, given: &str, known: &str) = "{flag} must be one of {known}, not “{given}”.", "{flag} 只能是 {known} 之一，不能是“{given}”。";
    conflict(one: &str, other: &str) = "{one} and {other} cannot be combined.", "{one} 和 {other} 不能同时使用。";
    not_svg(name: &str) = "The picture is an SVG image, but the name “{name}” has another extension.", "图片是 SVG 格式，与“{name}”的扩展名不符。";
    not_written(name: &str, why: &str) = "{name} could not be written: {why}", "{name} 写入失败：{why}";
}
