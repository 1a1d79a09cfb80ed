//! Finds the keyword that an author may have meant by a rejected word: a synonym or a typing error.
//! The results are only suggested, never accepted silently.

/// Shorter words resemble each other by accident.
const SIMILAR_LEN_MIN: usize = 4;

/// Words that mean the same as a keyword, in both languages. The parser rejects them and suggests the keyword.
const SYNONYMS: &[(&str, &[&str])] = &[
    ("servers", &["cluster", "节点", "节点数", "服务器"]),
    ("zones", &["datacenters", "regions", "sites", "机房", "可用区"]),
    ("latency", &["延迟", "时延"]),
    ("loss", &["丢包", "丢包率"]),
    ("disk", &["磁盘"]),
    ("heartbeat", &["心跳", "心跳间隔"]),
    ("election timeout", &["timeout", "选举超时"]),
    ("options", &["选项"]),
    ("version", &["版本"]),
    ("seed", &["种子", "随机种子"]),
    ("may", &["allow", "允许"]),
    ("solution", &["解法", "答案"]),
    ("when", &["until", "once", "当", "等到"]),
    ("then", &["next", "然后"]),
    ("somebody", &["any"]),
    ("expect", &["期望", "预期"]),
    ("crash", &["崩溃", "宕机"]),
    ("restart", &["重启"]),
    ("isolate", &["隔离"]),
    ("cannot reach", &["cant"]),
    ("partition", &["分区"]),
    ("time out", &["超时"]),
    ("write", &["写入", "写"]),
    ("lifelines", &["participants"]),
    ("look", &["highlight"]),
    ("note", &["注", "注释", "备注"]),
    ("or", &["或", "或者"]),
    ("and", &["和", "且", "并且"]),
    ("elected", &["当选"]),
    ("say", &["caption"]),
    ("narrate", &["narration", "narrator", "subtitle"]),
    ("旁白", &["解说", "字幕"]),
    ("entry", &["index"]),
    ("acknowledgement", &["reply", "replies", "response", "ack"]),
    ("answer", &["reply", "replies", "response"]),
    ("read", &["读取", "读"]),
];

/// The keyword that was probably meant, if the text begins with a synonym or a misspelling of it.
pub(crate) fn nearest<'a>(text: &str, keywords: impl Iterator<Item = &'a str>) -> Option<String> {
    let words: Vec<&str> = text
        .split(|char: char| !(char.is_alphanumeric() || "-_".contains(char)))
        .collect();
    let first = words.first().filter(|first| !first.is_empty())?;
    let keywords: Vec<&str> = keywords.collect();

    if let Some(keyword) = keyword_for_synonym(first, &keywords) {
        return Some(keyword.to_string());
    }

    let mut first_match = None;
    for keyword in keywords {
        if let Some(digits) = number_glued_to(keyword, first) {
            return Some(format!("{keyword} {digits}"));
        }
        // A keyword like "time out" can be typed as one word or as several.
        let words_max = keyword.split([' ', '-']).count().min(words.len());
        if (1..=words_max).any(|count| is_mistyped(&words[..count].concat(), keyword)) {
            first_match = first_match.or(Some(keyword));
        }
    }
    first_match.map(str::to_string)
}

/// The one of `keywords` that has `word` as a synonym. `None` if several do, because choosing one would be a guess.
fn keyword_for_synonym(word: &str, keywords: &[&str]) -> Option<&'static str> {
    let mut matches = SYNONYMS.iter().filter_map(|&(keyword, synonyms)| {
        let is_synonym = synonyms.iter().any(|synonym| synonym.eq_ignore_ascii_case(word));
        (is_synonym && keywords.contains(&keyword)).then_some(keyword)
    });
    let first = matches.next()?;
    matches.next().is_none().then_some(first)
}

/// The "50" of "at50", where the space after the keyword is missing.
fn number_glued_to<'a>(keyword: &str, word: &'a str) -> Option<&'a str> {
    let (start, rest) = word.split_at_checked(keyword.len())?;
    (start.eq_ignore_ascii_case(keyword) && rest.starts_with(|char: char| char.is_ascii_digit())).then_some(rest)
}

/// Whether a token is the keyword apart from spaces, hyphens and one slip of the finger: a letter that is added,
/// missing, wrong or swapped with its neighbor.
///
/// Anything further away is usually another word ("demote" and "remove"). So is a word that differs in its first or
/// last letter ("read" and "lead", "learner" and "learned"), or from a very short keyword ("cat" and "cut").
fn is_mistyped(token: &str, keyword: &str) -> bool {
    let letters = |text: &str| text.to_ascii_lowercase().replace([' ', '-', '_'], "");
    let token = letters(token);
    let keyword = letters(keyword);
    if token == keyword {
        return true;
    }
    if keyword.len() < SIMILAR_LEN_MIN || !keyword.is_ascii() {
        return false;
    }
    let pairs = token.chars().zip(keyword.chars());
    let first_difference = pairs.take_while(|(typed, meant)| typed == meant).count();
    let last_letter = token.chars().count().max(keyword.len()) - 1;
    (1..last_letter).contains(&first_difference) && strsim::osa_distance(&token, &keyword) == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn misspelt_keywords_are_found() {
        let nearest = |text| {
            nearest(
                text,
                ["at", "when", "time out", "latency", "pre-vote", "term", "标题", "crash"].into_iter(),
            )
        };
        for (token, meant) in [
            ("latncy: 10 ms", Some("latency")),
            ("wjen S1 leads", Some("when")),
            ("timeout S1", Some("time out")),
            ("time oot S1", Some("time out")),
            ("prevote", Some("pre-vote")),
            ("pre vote", Some("pre-vote")),
            ("at50 ms", Some("at 50")),
            ("term2", Some("term 2")),
            ("as", None),
            ("延迟: 10 ms", Some("latency")),
            ("宕机 S1", Some("crash")),
            ("任期", None),
            ("explode S1", None),
            (": 5", None),
            ("", None),
        ] {
            assert_eq!(nearest(token).as_deref(), meant, "{token}");
        }
    }

    #[test]
    fn other_words_are_not_typing_errors() {
        for (token, keyword) in [
            ("demote", "remove"),
            ("learners", "learned"),
            ("learner", "learned"),
            ("no", "not"),
            ("cat", "cut"),
            ("read", "lead"),
            ("voter", "vote"),
            ("commit", "committed"),
            ("unpause", "pause"),
            ("isunpaused", "is paused"),
            ("isnovoter", "is a voter"),
            ("switchof", "switch on"),
        ] {
            assert!(!is_mistyped(token, keyword), "{token} is not {keyword}");
        }
        for token in ["crsh", "craash", "crsah", "crosh", "carsh"] {
            assert!(is_mistyped(token, "crash"), "{token}");
        }
    }
}
