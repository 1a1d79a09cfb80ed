//! Draws random stories with the kinds of names, keys and values that real systems have.

use raft_core::Random;

/// The keys of one system resemble each other.
const KEYS: &[&[&str]] = &[
    &["stock", "price", "owner", "status"],
    &["balance", "limit", "currency"],
    &["order:1041", "order:1042", "order:2041"],
    &["/config/replicas", "/config/timeout", "/config/region"],
    &[
        "/services/web/enabled",
        "/services/api/enabled",
        "/services/api/exposed",
    ],
    &["feature.checkout.v2", "feature.search.v2", "feature.search.v3"],
    &["session/8f14e45f/owner", "session/8f14e45e/owner"],
    &["余额", "库存", "订单状态", "订单金额"],
    &["x", "y"],
];

const VALUES: &[&[&str]] = &[
    &["100", "200", "70", "-5", "9.99"],
    &["1000001", "1000002", "2000001", "7654321"],
    &["1700000000", "1700000001", "1700100000", "4294967295"],
    &["true", "false"],
    &["pending", "paid", "shipped", "refund"],
    &["node-1", "node-2", "worker-17", "worker-18"],
    &["10.0.0.1", "10.0.0.2", "10.0.1.1:8080"],
    &["已支付", "已发货", "待审核", "北京"],
    &[
        "550e8400-e29b-41d4-a716-446655440000",
        "550e8400-e29b-41d5-a716-446655440000",
        "550e8400-e29c-41d4-a716-446655440000",
    ],
];

const NAMES: &[&str] = &[
    "",
    "db-#",
    "etcd#",
    "consul-server-#",
    "rabbit@host-#",
    "10.0.0.#",
    "北京机房#",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Write {
    pub(super) key: &'static str,
    pub(super) value: &'static str,
}

impl Write {
    pub(super) fn label(self) -> String {
        format!("{}={}", self.key, self.value)
    }

    fn in_script(self) -> String {
        format!("\"{}\"=\"{}\"", self.key, self.value)
    }
}

fn pick<T: Copy>(random: &mut Random, choices: &[T]) -> T {
    choices[random.between(0, choices.len() as u64 - 1) as usize]
}

/// Between two and four different writes. In every other set, they have the same key.
pub(super) fn writes(random: &mut Random) -> Vec<Write> {
    let mut keys = pick(random, KEYS);
    if pick(random, &[true, false]) {
        keys = &keys[..1];
    }
    let values = pick(random, VALUES);
    let mut writes = Vec::new();
    for attempt in 0.. {
        let write = Write {
            key: pick(random, keys),
            value: pick(random, values),
        };
        if !writes.contains(&write) {
            writes.push(write);
        }
        if writes.len() >= 2 && attempt >= 3 {
            break;
        }
    }
    writes
}

/// A script with a caption after each write. Before the last one, the leader may crash, or be cut off with a write
/// that it cannot commit.
pub(super) fn script(random: &mut Random, writes: &[Write]) -> String {
    let servers = pick(random, &[3, 3, 4, 5, 5]);
    let mut lines = vec![format!("version: 2\ntitle: Real data\nservers: {servers}\nleader: S1")];
    let pattern = pick(random, NAMES);
    if !pattern.is_empty() {
        let names: Vec<String> = (1..=servers).map(|id| pattern.replace('#', &id.to_string())).collect();
        lines.push(format!("names: {}", names.join(", ")));
    }

    let [earlier @ .., previous, last] = writes else {
        panic!("a story has two writes");
    };
    let commit = |write: &Write, client: &str| {
        let (label, write) = (write.label(), write.in_script());
        format!("+1 ms: write {write} by {client} to the leader\nwhen {client} was told {write}: say: {label} is done.")
    };
    lines.extend(earlier.iter().map(|write| commit(write, "c1")));
    let election = "when S2 has committed an entry of its term: say: A new leader.";
    lines.extend(match pick(random, &["calm", "crash", "lost write"]) {
        "calm" => vec![commit(previous, "c1"), commit(last, "c1")],
        "crash" => vec![
            commit(previous, "c1"),
            format!("+100 ms: crash S1; time out S2\n{election}"),
            commit(last, "c1"),
        ],
        _ => vec![
            format!(
                "+100 ms: isolate S1; write {} by c1 to S1; time out S2",
                previous.in_script()
            ),
            election.to_owned(),
            commit(last, "c2"),
        ],
    });
    lines.join("\n")
}
