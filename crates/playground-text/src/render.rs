//! The npm package's command, `web/cli/`, and the images that it draws.

crate::texts! {
    render;

    // The help.
    usage = "Usage:", "用法：";
    about_folder = "draw NAME.raft.svg, or .gif, beside every NAME.raft under a folder", "为目录下的每个 NAME.raft 在旁边生成 NAME.raft.svg 或 .gif";
    about_file = "draw one script to standard output; “-” reads standard input", "画一个脚本，写到标准输出；“-”表示从标准输入读取";
    about_several = "draw several scripts or folders, each image beside its script", "一次画多个脚本或目录，图片放在各自的脚本旁边";
    about_copy = "put the files that bring images to life into a site’s folder", "把让图片动起来所需的文件放进网站的目录";
    options = "Options of render:", "render 的选项：";
    check = "write nothing, and fail if an image is out of date", "不写文件；有图片过期就报错";
    watch = "draw again whenever a script is saved", "每次保存脚本后重画";
    output = "the .svg, .png or animated .gif to write for one script", "只画一个脚本时，要写入的 .svg、.png 或 .gif 动图";
    step = "the caption to draw, instead of the script’s choice; in a .gif, the motion that leads to it",
        "要画第几条解说，优先于脚本里的设置；写入 .gif 时只画这一步的过程";
    width(min, max) = "the width of a GIF or a PNG, from {min} to {max} pixels", "GIF 或 PNG 的宽度，{min} 到 {max} 像素";
    strip = "draw all captions as a strip", "把所有解说画成分步图";
    theme = "the default is auto for NAME.raft.svg, and otherwise light", "NAME.raft.svg 默认为 auto，其他默认为 light";
    lang = "the default is the script’s language, but en for an SVG not named NAME.raft.svg", "默认用脚本的语言；文件名不是 NAME.raft.svg 的 SVG 默认为 en";

    // A wrong command line.
    see_help = "See “raft-playground render --help”.", "用法见“raft-playground render --help”。";
    no_command(given: &str) = "“{given}” is not a command. Use render or copy.", "没有“{given}”这个命令，应为 render 或 copy。";
    one_path(command: &str) = "{command} takes exactly one path.", "{command} 后面要写一个路径，且只能写一个。";
    no_path = "render needs a script or a folder.", "render 后面要写脚本或目录。";
    no_option(flag: &str, command: &str) = "{flag} is not an option of {command}.", "{command} 没有 {flag} 这个选项。";
    needs_value(flag: &str) = "{flag} needs a value.", "{flag} 后面要写一个值。";
    takes_no_value(flag: &str) = "{flag} takes no value.", "{flag} 不带值。";
    bad_value(flag: &str, given: &str, known: &str) = "{flag} must be one of {known}, not “{given}”.", "{flag} 只能是 {known} 之一，不能是“{given}”。";
    bad_width(given: &str, min, max) = "--width must be a whole number from {min} to {max}, not “{given}”.",
        "--width 只能是 {min} 到 {max} 的整数，不能是“{given}”。";
    width_of_svg = "--width does not apply to SVG, which is sharp at any size. Use “-o FILE.png” or “-o FILE.gif”.",
        "SVG 可以任意缩放，不能用 --width。请改用“-o 文件名.png”或“-o 文件名.gif”。";
    needs_one_script(flag: &str, count) = "“{flag}” works only for a single script, but {count} paths were given.",
        "“{flag}”只能用于单个脚本，但命令里有 {count} 个路径。";
    conflict(one: &str, other: &str) = "{one} and {other} cannot be combined.", "{one} 和 {other} 不能同时使用。";
    bad_extension(name: &str) = "The name “{name}” must end in .svg, .png or .gif.", "文件名“{name}”的扩展名只能是 .svg、.png 或 .gif。";
    gif_on_terminal = "The script asks for a clip, which a terminal cannot show. Add “-o FILE.gif”.", "脚本要求生成动图，终端无法显示。请加上“-o 文件名.gif”。";
    output_of_folder(folder: &str) = "{folder} is a folder, so each image goes beside its script. Leave out -o.", "{folder} 是目录，图片会放在各自的脚本旁边，请去掉 -o。";
    step_of_folder(folder: &str, flag: &str) = "{folder} is a folder, so {flag} does not apply. Put “image: step 2” or “image: strip” in a script’s header.",
        "{folder} 是目录，不能用 {flag}。请在脚本的文件头写“image: step 2”或“image: strip”。";
    needs_file(flag: &str) = "{flag} needs a folder or a file, not standard input or output.", "{flag} 只能用于目录或文件，不能用于标准输入输出。";

    // Drawing.
    no_such_step(asked: &str, steps) = "“{asked}” cannot be drawn, because the script has {steps} {steps|step|steps}.", "无法按“{asked}”来画：脚本共有 {steps} 步。";
    long_strip(asked: &str, max) = "“{asked}” cannot be drawn, because a strip has at most {max} steps. Give the script between 1 and {max} captions, or draw one step.",
        "无法按“{asked}”来画：分步图最多 {max} 步。请给脚本写 1 到 {max} 条解说，或只画一步。";
    long_clip(max) = "The story is too long for a clip, which lasts at most {max} seconds. Divide the script, or shorten its captions.",
        "故事太长，动图最长 {max} 秒。请把脚本拆开，或缩短解说。";
    clip_of_sequence = "Warning: a sequence diagram cannot be animated, so the clip shows the ring.", "警告：时序图无法做成动图，改为画环形图。";
    too_tall(height, max) = "The PNG would be {height} pixels high, but the limit is {max}. Use a smaller --width, draw one step, or draw SVG.",
        "这张 PNG 将高达 {height} 像素，上限是 {max}。请调小 --width、只画一步，或改为生成 SVG。";
    no_script(name: &str) = "{name} carries no script. Only an SVG image drawn as a figure does.", "{name} 没有内嵌脚本，只有作为插图生成的 SVG 才有。";
    image_needs_output(name: &str) = "{name} is an image. To draw its script, give it alone, with -o.", "{name} 是图片。要画它内嵌的脚本，请单独指定它，并加上 -o。";
    unexpected(why: &str) = "The command failed: {why}", "命令执行失败：{why}";
    drawing(percent, name: &str) = "Drawing {percent}%: {name}", "正在绘制 {percent}%：{name}";
    no_sharp = "A GIF or a PNG needs the package sharp. Install it with “npm install --save-dev sharp”.", "生成 GIF 或 PNG 需要 sharp 包，请运行“npm install --save-dev sharp”安装。";
    broken_sharp(why: &str) = "The package sharp is installed, but cannot be loaded: {why}", "sharp 包已安装，但无法加载：{why}";
    old_sharp(found: &str, needed: &str) = "A GIF or a PNG needs sharp {needed} or later, but {found} is installed. Run “npm install --save-dev sharp@latest”, or draw SVG, which does not need sharp.",
        "生成 GIF 或 PNG 需要 sharp {needed} 或更高版本，但当前安装的是 {found}。请运行“npm install --save-dev sharp@latest”升级，或改为生成不需要 sharp 的 SVG。";
    missing_glyphs(characters: &str) = "No installed font can draw {characters}. Install a font for these characters or remove them, then draw the image again.",
        "已安装的字体无法显示 {characters}。请安装包含这些字符的字体或删去这些字符，然后重新生成图片。";
    no_font = "No font is installed for the text. On Debian or Ubuntu, run “apt install fontconfig fonts-noto-core”.", "系统里没有可用的字体。在 Debian 或 Ubuntu 上，请运行“apt install fontconfig fonts-noto-core”。";
    no_chinese_font = "No font is installed for Chinese text. On Debian or Ubuntu, run “apt install fontconfig fonts-noto-cjk”.", "系统里没有中文字体。在 Debian 或 Ubuntu 上，请运行“apt install fontconfig fonts-noto-cjk”。";
    in_line(line, why: &str) = "line {line}: {why}", "第 {line} 行：{why}";
    no_scripts(folder: &str) = "There are no .raft files under {folder}.", "{folder} 下没有 .raft 文件。";
    written(name: &str) = "Wrote {name}", "已写入 {name}";
    written_clip(name: &str, seconds, frames, kilobytes) =
        "Wrote {name} ({seconds} {seconds|second|seconds}, {frames} {frames|frame|frames}, {kilobytes} KB)",
        "已写入 {name}（{seconds} 秒，{frames} 帧，{kilobytes} KB）";
    piped_clip(script: &str, seconds, frames, kilobytes) =
        "{script}: {seconds} {seconds|second|seconds}, {frames} {frames|frame|frames}, {kilobytes} KB",
        "{script}：{seconds} 秒，{frames} 帧，{kilobytes} KB";
    unchanged(name: &str) = "The image of {name} is up to date.", "{name} 的图片已是最新。";
    stale(name: &str) = "{name} is out of date.", "{name} 已过期。";
    stale_leftover(name: &str, image: &str, command: &str) =
        "{name} is out of date or was drawn with other options, and its script now draws {image}. Delete or rename {name}, or draw it again with “{command}”.",
        "{name} 已过期，或是用其他选项生成的，而脚本现在生成的是 {image}。请删除或重命名 {name}，或运行“{command}”重新生成。";
    kept(name: &str, options: &str) = "{name} is up to date, as drawn with “{options}”. Delete it to get the script’s own image.",
        "{name} 是用“{options}”生成的，仍是最新。想要脚本默认的图片，请先删除它。";
    foreign_image(name: &str, command: &str) = "{name} was not drawn by raft-playground, or has been edited, so it was left alone. Rename it, or replace it with: {command}",
        "{name} 不是 raft-playground 生成的，或者被修改过，因此没有覆盖。请给它改名，或用以下命令覆盖：{command}";
    broken_link(name: &str) = "Warning: the link {name} leads nowhere, so it was skipped.", "警告：链接 {name} 的目标不存在，已跳过。";
    link_above(name: &str) = "Warning: the link {name} leads to a parent folder, so it was skipped.", "警告：链接 {name} 指向上级目录，已跳过。";
    link_to_packages(name: &str) = "Warning: the link {name} leads into node_modules, so it was skipped.", "警告：链接 {name} 指向 node_modules，已跳过。";
    other_options(name: &str, command: &str) = "{name} is up to date, but was drawn with other options. Check it with “{command}”.",
        "{name} 仍是最新，但它是用其他选项生成的。请用“{command}”检查。";
    missing(name: &str) = "{name} is missing.", "缺少 {name}。";
    orphan(image: &str, script: &str) = "Warning: {image} cannot be checked, because there is no {script}. To get the script back, drop the image on the playground.",
        "警告：找不到 {script}，无法检查 {image}。把图片拖进演练场即可找回脚本。";
    orphan_clip(image: &str, script: &str) = "Warning: {image} cannot be checked, because there is no {script}.", "警告：找不到 {script}，无法检查 {image}。";
    stripped(image: &str) = "Warning: {image} no longer carries its script, so it will stay static.", "警告：{image} 内嵌的脚本已丢失，只能显示为静态图片。";
    how_to_update = "Run the same command without --check to draw the images again.", "去掉 --check 再运行一次，即可重画图片。";
    how_to_update_each = "To keep the images that were drawn with other options, run only these commands:", "为避免覆盖用其他选项生成的图片，请只运行以下命令：";
    up_to_date(count) = "{count} {count|image is|images are} up to date.", "{count} 张图片是最新的。";
    watching(name: &str) = "Watching {name}. Press Ctrl+C to stop.", "正在监视 {name}，按 Ctrl+C 停止。";

    // Files.
    standard_input = "standard input", "标准输入";
    not_written(name: &str, why: &str) = "{name} could not be written: {why}", "{name} 写入失败：{why}";
    no_such_file = "there is no such file or folder", "没有这个文件或目录";
    no_permission = "permission was denied", "没有权限";
    is_folder = "it is a folder", "这是一个目录";
    not_a_folder = "its path leads through a file, not a folder", "路径中有一级是文件而不是目录";
    copied(count, folder: &str) = "{folder} has the {count} files that a site needs. Load raft-playground.js from there.",
        "网站所需的 {count} 个文件已放进 {folder}，请从这里加载 raft-playground.js。";
    in_the_way(folder: &str, names: &str) = "Nothing was copied. These files in {folder} were not written by this command, or have been edited since: {names}. Delete them if you don’t need them, or give the playground a folder of its own.",
        "没有复制任何文件。{folder} 里的这些文件不是本命令写的，或者后来被修改过：{names}。不需要的话请先删除，否则请给演练场单独用一个目录。";
}
