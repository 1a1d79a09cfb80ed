// What `tutorial.spec.mjs` expects of the tutorial's figures, by their IDs and in reading order.
//
// - `words` has an entry for each button in the figure's text. After a press on that button, the scenario language's
//   condition `holds` is true, and the sentence above the figure contains `en` or `zh`.
// - `rightChoice` is the index of the right answer, if the figure has a multiple-choice question.
// - `setupWord` is the index of the word that must be pressed before that question can be answered.

export const FIGURES = {
  one: { words: [{ holds: "S1 is down", en: "x is gone", zh: "x 没了" }] },
  three: { words: [{ holds: "S1 is down and S2 has x=7", en: "survives on 2 of 3", zh: "还有 2 个节点" }] },
  copy: { words: [{ holds: "everybody has x=8", en: "All three servers hold x=8", zh: "都是 x=8" }] },
  break: {
    rightChoice: 1,
    words: [
      {
        holds: "S4 is down and S5 is down and S3 has x=8",
        en: "3 of 5 servers are up, and x is 8",
        zh: "3 个在运行，x 等于 8",
      },
      {
        holds: "S4 is down and S5 is down and S3 restarted and S3 has x=9",
        en: "3 of 5 servers are up, and x is 9",
        zh: "3 个在运行，x 等于 9",
      },
    ],
  },
  timers: {
    rightChoice: 2,
    setupWord: 1,
    words: [
      { holds: "everybody is up and every follower got heartbeat", en: "S1 is the leader.", zh: "S1 是 Leader" },
      { holds: "S1 is down and not a heartbeat from S1 is in flight", en: "No more heartbeats", zh: "没有心跳" },
    ],
  },
  terms: {
    words: [
      {
        holds: "S1 is down and S2 is a candidate in term 2",
        en: "term 2 is open. Running: S2",
        zh: "S2 正在任期 2 请求投票",
      },
      { holds: "S2 leads term 2", en: "S2 is the leader of term 2", zh: "S2 是任期 2" },
    ],
  },
  ballot: {
    words: [
      {
        holds: "a RequestVote from S1 to S3 is in flight and S2 denied S1",
        en: "Running: S1, S2",
        zh: "S1、S2 正在任期 1 请求投票",
      },
      {
        holds: "a vote from S3 to S1 is in flight and a denial from S3 to S2 is in flight",
        en: "it refuses S2",
        zh: "只能拒绝 S2",
      },
      { holds: "S1 leads term 1", en: "S1 wins", zh: "S1 得两票" },
    ],
  },
  tie: {
    rightChoice: 2,
    setupWord: 0,
    words: [
      { holds: "nobody leads and S1 has 2 votes and S2 has 2 votes", en: "two votes each", zh: "各得两票" },
      { holds: "the leader is in term 6", en: "leader of term 6", zh: "是任期 6 的 Leader" },
    ],
  },
  // Only the Chinese article has the two-stage election.
  stages: {
    words: [
      { holds: "S1 is down and every follower waits", zh: "第二阶段" },
      { holds: "S1 is down and the leader is in term 2", zh: "是任期 2 的 Leader" },
    ],
  },
  write: {
    rightChoice: 1,
    words: [
      { holds: "c1 was told x=1 and everybody has x=1", en: "All three servers have applied", zh: "三个节点都应用了" },
    ],
  },
  safe: {
    rightChoice: 1,
    setupWord: 0,
    words: [
      { holds: "a RequestVote from S5 to S2 is in flight", en: "Running: S5", zh: "S5 正在任期 2 请求投票" },
      {
        holds: "S2 leads and S2 has x=1 and S5 logged x=1",
        en: "S2 is the leader and has x=1",
        zh: "S2 是 Leader，它有 x=1",
      },
      { holds: "S5 leads and S2 lacks entry 2 of term 1", en: "The leader is missing x=1", zh: "缺少已提交的 x=1" },
    ],
  },
  mend: {
    words: [
      {
        holds: "S1 rejected the entries of S2 once and S1 has log 1 1 1 1 and S2 has log 1 1 2 2 3",
        en: "index 4 differ",
        zh: "索引 4",
      },
      {
        holds: "S1 has log 1 1 1 1 and S1 has committed 2 and not S1 has committed 3",
        en: "agree at index 2",
        zh: "索引 2",
      },
      { holds: "S1 removed 2 entries and S1 has log 1 1 2 2 3", en: "now matches", zh: "一致了" },
    ],
  },
  split: {
    rightChoice: 1,
    setupWord: 1,
    words: [
      { holds: "two servers lead and S1 cannot reach S3", en: "S1 hasn’t heard yet", zh: "S1 还不知情" },
      { holds: "c1 waits and c2 was told x=2", en: "S1 can’t commit x=1", zh: "S1 提交不了 x=1" },
      { holds: "c1 was told x=1 and the leader has x=1", en: "is now a new entry", zh: "成了新的条目" },
    ],
  },
  read: {
    rightChoice: 1,
    words: [
      { holds: "S3 sent answer to c2 and c2 was told x=1", en: "S3 answered on its own", zh: "S3 自己回答了" },
      { holds: "S1 sent answer to c2 and c2 was told x=1", en: "checked with a majority", zh: "向过半节点确认后" },
      { holds: "S1 is isolated and c2 waits", en: "C2 gets no answer", zh: "C2 得不到回答" },
    ],
  },
  join: {
    rightChoice: 1,
    setupWord: 1,
    words: [
      { holds: "S4 is a voter and S4 has x=1", en: "four members", zh: "四个成员" },
      { holds: "the members are S1, S2, S4", en: "S1, S2 and S4", zh: "S1、S2、S4" },
    ],
  },
  // The logs of the paper's figure 8, with each term one lower. In (c), S2 also has entry 3, because its reply to that
  // entry is how S1 learns that a majority has entry 2.
  old: {
    words: [
      {
        holds: "S1 has log 1 1 and S2 has log 1 1 and S3 has log 1 and S5 has log 1",
        en: "Only S1 and S2",
        zh: "只有 S1、S2",
      },
      {
        holds: "S1 is down and S5 has log 1 2 and S3 has log 1 and S3 voted for S5 and S4 voted for S5",
        en: "a different entry",
        zh: "别的条目",
      },
      {
        holds: "S5 is down and S1 has log 1 1 3 and S1 held a commit back and S3 has log 1 1 and S4 has log 1",
        en: "does not commit it",
        zh: "却不提交",
      },
      {
        holds: "S1 is down and S5 leads and S2 lacks entry 2 of term 1 and nothing violated",
        en: "has overwritten x=1",
        zh: "覆盖了 x=1",
      },
      {
        holds: "S3 has x=1 and S2 denied S5 because of its log and S3 denied S5 because of its log and nobody leads",
        en: "so S5 can’t win",
        zh: "选不上",
      },
    ],
  },
  disk: {
    words: [
      { holds: "c1 was told x=1 and not S3 logged x=1", en: "so it is committed", zh: "它已提交" },
      { holds: "c1 was told x=1 and nobody logged x=1", en: "S2’s disk erased", zh: "S2 的磁盘被清空" },
    ],
  },
  deaf: {
    rightChoice: 2,
    words: [
      { holds: "S1 lost its quorum and the leader has x=1", en: "S1 stepped down on its own", zh: "S1 主动退位" },
    ],
  },
};
