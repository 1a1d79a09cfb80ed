// The experiments' texts, in English and Chinese. `*stars*` mark bold text.

/** @param {number} value */
export const count = (value) => value.toLocaleString("en");

/** A time with its unit: whole milliseconds as in `cargo xtask figure16`, or seconds. */
export function time(/** @type {number} */ ms) {
  /** @type {(value: number, maximumFractionDigits: number) => string} */
  const rounded = (value, maximumFractionDigits) => value.toLocaleString("en", { maximumFractionDigits, roundingMode: "halfEven" });
  return ms < 9_999.5 ? `${rounded(ms, ms < 10 ? 1 : 0)}\u00a0ms` : `${rounded(ms / 1_000, 1)}\u00a0s`;
}

/** Writes per second, rounded to the trials' precision. */
export const rate = (/** @type {number} */ value) => count(Number(value.toFixed(value < 10 ? 1 : 0)));

/** @typedef {(...values: string[]) => string} Template */

/** @type {(template: Template) => Template} */
const text = (template) => template;

/** @type {(number: string, noun: string) => string} */
const plural = (number, noun) => `${number} ${noun}${number === "1" ? "" : "s"}`;

export const en = {
  lang: "en",
  controls: {
    timeoutMin: "Min. timeout",
    timeoutMax: "Max. timeout",
    latency: "Latency",
    servers: "Servers",
    crashes: "Crashes",
    clients: "Clients",
    clientsLose: "Clients lose messages too",
  },
  run: "Run",
  reload: "Reload",
  stop: "Stop",
  clear: "Clear",
  watch: "Watch it",
  close: "Close",
  table: "Table",
  progress: "Progress",
  starting: "Running…",
  stopped: "Stopped. ",
  failed: text((reason) => `The experiment could not run. ${reason}`),
  keys: "Use the left and right arrows to select a trial, up and down to select a run, and Enter to watch the trial.",
  comma: ", ",
  percent: text((number) => `${number}%`),
  servers: text((number) => `${number} servers`),
  latency: text((time) => `latency ${time}`),
  downtime: {
    title: "How long is a cluster without a leader?",
    invitation: "Choose the election timeouts and press *Run*. The simulation crashes the cluster’s leader over and over.",
    hint: "Each point on your curve will be a crash that you can watch.",
    caption: "Time without a leader",
    x: "Time since the crash (log scale)",
    y: "Trials with a new leader by then",
    ours: "simulated here",
    published: "real servers (figure 16), by Diego Ongaro, ",
    median: text((time) => `median ${time}`),
    over: text((time) => `over ${time}`),
    result: text((crashes, median, p99, longest) =>
      `In half of ${crashes} crashes, a new leader was elected within *${median}*; in 99%, within *${p99}*. The longest wait was *${longest}*.`),
    some: text((crashes, failed, wait, median) => `In ${failed} of ${crashes} crashes, there was *no leader after ${wait}*. The median was *${median}*.`),
    none: text((crashes, wait) => `*No leader after ${wait}* in ${crashes} of ${crashes} crashes.`),
    noRandomness: " Without randomness, the servers time out together and split the vote every time.",
    tooShort: " Servers time out again before an election can finish.",
    comparison: text((median) => ` Published median: ${median}.`),
    elected: text((nth, time, terms) => `Crash ${nth}: a new leader after *${time}* and ${plural(terms, "term")}.`),
    notElected: text((nth, time, terms) => `Crash ${nth}: *no leader* after ${time} and ${plural(terms, "term")}.`),
    watching: "As in the paper, the followers’ logs differ in length, so not all of them can win. The cut links keep the old leader from repairing those logs.",
    columns: ["Cluster", "Crashes", "Median", "99%", "Longest", "Published median"],
  },
  throughput: {
    title: "How many writes get through when messages are lost?",
    invitation: "Choose a cluster and press *Run*. Its clients write as fast as they get replies while the network loses more and more messages.",
    hint: "Each dot will be a cluster that you can watch.",
    caption: "Mean writes per second",
    x: "Messages lost",
    y: "Writes per second",
    mean: "mean",
    dot: "one cluster, for 10\u00a0s",
    clients: text((number) => plural(number, "client")),
    serversLose: "between servers",
    clientsLose: "clients too",
    lossless: text((rate) => `With no loss, *${rate} writes per second* get through.`),
    result: text((lossless, loss, rate) => `With no loss, *${lossless} writes per second* get through; at ${loss} loss, *${rate}* do.`),
    halved: text((loss) => ` At *${loss}* loss, throughput drops below half.`),
    point: text((loss, rate, terms) => `One cluster at ${loss} loss: *${rate} writes per second*, ${terms === "0" ? "no election" : plural(terms, "new term")}.`),
    watching: "The replay starts when the loss begins.",
  },
};

/** @type {typeof en} */
export const zh = {
  lang: "zh-CN",
  controls: {
    timeoutMin: "选举超时下限",
    timeoutMax: "选举超时上限",
    latency: "网络延迟",
    servers: "节点数",
    crashes: "宕机次数",
    clients: "客户端数",
    clientsLose: "客户端的消息也会丢",
  },
  run: "运行",
  reload: "重新加载",
  stop: "停止",
  clear: "清空",
  watch: "看回放",
  close: "关闭",
  table: "数据表",
  progress: "进度",
  starting: "正在运行…",
  stopped: "已停止。",
  failed: (reason) => `实验没能运行：${reason}`,
  keys: "左右键选择一次试验，上下键切换曲线，回车键回放这次试验。",
  comma: "，",
  percent: (number) => `${number}%`,
  servers: (number) => `${number} 个节点`,
  latency: (time) => `延迟 ${time}`,
  downtime: {
    title: "Leader 宕机后，集群多久没有 Leader？",
    invitation: "选好选举超时，点*运行*。模拟集群的 Leader 会一次次宕机，看看多久能选出新的。",
    hint: "跑出的曲线上，每个点都是一次宕机，可以回放。",
    caption: "没有 Leader 的时长",
    x: "宕机后经过的时间（对数刻度）",
    y: "已选出新 Leader 的比例",
    ours: "本页模拟",
    published: "论文图 16 的实测，作者 Diego Ongaro，",
    median: (time) => `中位数 ${time}`,
    over: (time) => `超过 ${time}`,
    result: (crashes, median, p99, longest) => `${crashes} 次宕机中，一半在 *${median}* 内选出了新 Leader，99% 不超过 *${p99}*，最久的一次等了 *${longest}*。`,
    some: (crashes, failed, wait, median) => `${crashes} 次宕机中，有 ${failed} 次*等了 ${wait} 仍没有 Leader*。中位数：*${median}*。`,
    none: (crashes, wait) => `${crashes} 次宕机，每次都*等了 ${wait} 仍没有 Leader*。`,
    noRandomness: "没有随机性，各节点总是同时超时，每一轮都瓜分选票。",
    tooShort: "一轮选举还没完成，节点就又超时了。",
    comparison: (median) => `论文的中位数是 ${median}。`,
    elected: (nth, time, terms) => `第 ${nth} 次宕机：历经 ${terms} 个任期，*${time}* 后选出新 Leader。`,
    notElected: (nth, time, terms) => `第 ${nth} 次宕机：历经 ${terms} 个任期，${time} 后*仍没有 Leader*。`,
    watching: "和论文一样，各 Follower 的日志长短不一，所以不是谁都能当选。切断的链路让旧 Leader 无法补齐它们的日志。",
    columns: ["集群", "宕机次数", "中位数", "99%", "最长", "论文的中位数"],
  },
  throughput: {
    title: "网络丢消息时，每秒还能写入多少次？",
    invitation: "选好集群，点*运行*。客户端一收到响应就接着写，网络的丢包率则逐步升高。",
    hint: "跑出的每个点都是一个集群，可以回放。",
    caption: "平均每秒写入次数",
    x: "丢包率",
    y: "每秒写入次数",
    mean: "平均值",
    dot: "一个集群运行 10\u00a0s",
    clients: (number) => `${number} 个客户端`,
    serversLose: "仅节点间丢包",
    clientsLose: "客户端也丢包",
    lossless: (rate) => `不丢包时，*每秒写入 ${rate} 次*。`,
    result: (lossless, loss, rate) => `不丢包时，*每秒写入 ${lossless} 次*；丢包 ${loss} 时为 *${rate} 次*。`,
    halved: (loss) => `丢包率到 *${loss}* 时，只剩不到一半。`,
    point: (loss, rate, terms) => `其中一个集群，丢包 ${loss}：*每秒写入 ${rate} 次*，${terms === "0" ? "没有发生选举" : `经历了 ${terms} 个新任期`}。`,
    watching: "回放从开始丢包的那一刻起。",
  },
};
