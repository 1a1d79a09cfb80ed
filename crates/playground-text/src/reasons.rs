//! Why it happened. The page shows each sentence after the event or message that it explains: “it” is the server that
//! decided, or that sent the message.

use crate::Text;

crate::texts! {
    reasons;

    /// Joins two sentences.
    both(one: Text, other: Text) = "{one} {other}", "{one}{other}";
    paper(section: &str) = "§{section}", "§{section}";
    dissertation(section: &str) = "dissertation §{section}", "博士论文 §{section}";

    // Elections.

    /// Explains a new election.
    election_timed_out(waited_ms) =
        "No heartbeat in the {waited_ms} ms since its timer started: its election timeout expired.",
        "本轮计时的 {waited_ms} ms 内没有收到心跳：选举超时，于是开始竞选。";
    by_own_clock = "That time was measured by its own clock, which runs at the wrong speed.",
        "这是按它自己的时钟算的，而它的时钟走得不准。";
    /// Explains a candidate that starts another election.
    no_majority(waited_ms) = "It did not win the last election within {waited_ms} ms.",
        "上一轮竞选 {waited_ms} ms 仍未当选，于是重新选举。";
    ballot(granted, denied, missing) = "Votes: {granted} granted, {denied} denied, {missing} unanswered.",
        "当时 {granted} 票赞成，{denied} 票反对，{missing} 票没有回音。";
    own_vote_unsaved = "Its own vote had not reached its disk.", "它投给自己的一票一直没能落盘。";
    /// Explains any timeout.
    made_to_time_out = "The timeout was triggered manually.", "超时由手动触发，不是定时器到期。";
    /// Explains a request that is sent again.
    no_reply = "No reply has arrived: a message may have been lost, or the other server may be down.",
        "没有收到响应：消息可能丢失了，对方也可能宕机了。";
    /// Explains a new term.
    higher_term(from, mine, theirs) = "It was in term {mine} and learned of term {theirs} from {from:name}: the higher term wins.",
        "它原本在任期 {mine}，从 {from:name} 得知了任期 {theirs}：以更高的任期为准。";
    /// Explains a vote.
    vote_free(to) = "It has recorded no other vote in this term (first come, first served), and {to:name}’s log is at least as up-to-date as its own.",
        "它在本任期没有投给别人的记录（先到先得），而且 {to:name} 的日志至少和它自己的一样新。";

    // These explain a denied vote.
    candidate_in_lower_term(to, mine, theirs) =
        "{to:name} asked for a vote in term {theirs}, but this server had already reached term {mine}.",
        "{to:name} 请求的是任期 {theirs} 的选票，而它已经进入任期 {mine}。";
    term_has_begun(to, mine, theirs) =
        "{to:name} asked about starting term {theirs}, but this server has already reached term {mine}.",
        "{to:name} 想开启任期 {theirs}，可它已经进入任期 {mine} 了。";
    voted_for_another(candidate) = "It has already voted for {candidate:name}: one vote per term, first come, first served.",
        "它已经投票给 {candidate:name}：每个任期只有一票，先到先得。";
    voted_for_itself = "It has already voted for itself: one vote per term, first come, first served.",
        "它已经投票给自己：每个任期只有一票，先到先得。";
    log_behind(to, mine: Text, theirs: Text) =
        "Its own log is more up-to-date: it {mine}, while {to:name} reported a log that {theirs}.",
        "它自己的日志更新一些：它的日志{mine}，而 {to:name} 在请求中报告的日志{theirs}。";

    /// Explains a new leader.
    majority_voted(votes, voters) = "{votes} of {voters} {voters|voter|voters} chose it, which is a majority.",
        "{voters} 个投票成员中有 {votes} 个投票给它，已过半。";
    both_majorities_voted = "A majority of the old voters and a majority of the new ones chose it.",
        "新旧配置中都有过半成员投票给它。";
    vote_restarts_timer(why: Text) = "{why} Voting resets its election timer.", "{why}投票会重置它的选举定时器。";
    /// Explains a timer that is reset although the leader is gone.
    late_heartbeat(from) = "An earlier heartbeat from {from:name} has only now reached it. Each heartbeat resets the timer.",
        "{from:name} 此前发出的心跳这时才送到。每收到一次心跳，都要重新计时。";
    entries_restart_timer(ms) = "The message reset its election timer to {ms} ms.", "这条消息也重置了它的选举定时器：{ms} ms。";
    /// Explains why a candidate gives up.
    another_won(leader, term) = "{leader:name} has won the election for term {term}.", "{leader:name} 已赢得任期 {term} 的选举。";
    leader_heard(leader, term) = "It heard from {leader:name}, the leader of term {term}.",
        "它收到了任期 {term} 的 Leader {leader:name} 发来的消息。";
    /// Explains a pre-vote request.
    checks_before_election(waited_ms) =
        "No heartbeat in the {waited_ms} ms since its timer started: it checks whether it could win before \
         incrementing its term.",
        "本轮计时的 {waited_ms} ms 内没有收到心跳：先确认自己能否当选，再增加任期。";
    attempt_failed = "Its last attempt to become leader did not succeed in time, so it starts over.",
        "上一轮直到超时也没能当选，于是从头再来。";
    /// Explains an election after a pre-vote.
    majority_would_vote(votes, voters) =
        "{votes} of {voters} {voters|voter|voters} would choose it. That is a majority, so it starts the election.",
        "{voters} 个投票成员中有 {votes} 个同意，已过半：正式竞选。";
    both_majorities_would_vote =
        "A majority of the old voters and a majority of the new ones would choose it, so it starts the election.",
        "新旧配置中都有过半成员同意：正式竞选。";
    /// Explains a pre-vote.
    no_leader_heard(to) =
        "It knows of no working leader either, and {to:name}’s log is at least as up-to-date as its own.",
        "它也不知道有正常工作的 Leader，而且 {to:name} 的日志至少和它自己的一样新。";
    /// Explains a denied vote.
    has_leader = "It believes that there is a leader, so it sees no need for an election.", "它认为 Leader 仍在工作，不需要选举。";
    /// Explains a denied vote.
    heard_leader(ms) = "It heard from a leader {ms} ms ago, so it sees no need for an election.", "它在 {ms} ms 前收到过 Leader 的消息，因此认为不需要选举。";
    may_owe_lease = "It has just started, so it waits until any lease that it may have supported has expired.",
        "它刚刚启动，要等此前可能承认过的租约到期，才肯投票。";
    /// Explains the first stage of a two-stage election.
    heartbeat_timed_out(waited_ms) =
        "No heartbeat in the {waited_ms} ms since its timer started: its heartbeat timeout expired. While it waits, \
         it can still vote for another server.",
        "本轮计时的 {waited_ms} ms 内没有收到心跳：心跳超时，任期加一。随机等待期间，它的选票仍可投给其他节点。";
    /// Explains the second stage.
    wait_ended = "Its random wait has ended, and it has not heard from a leader.", "随机等待结束，仍没有收到 Leader 的心跳。";
    /// Explains the second stage if the server has voted in between.
    wait_ended_after_vote(candidate) = "Its random wait has ended; it has already voted for {candidate:name} in this term.",
        "随机等待结束；它在本任期已经投票给 {candidate:name}。";
    /// Explains an election after a TimeoutNow.
    leader_transfers(from) = "{from:name} is transferring leadership to it, so it does not have to wait for a timeout.",
        "{from:name} 把领导权移交给它，不必等待超时。";
    /// Explains a leader that steps down.
    quorum_lost = "It has not heard from a majority for a full election timeout, so the others may have elected a new leader.",
        "它在整个选举超时内都没有收到过半节点的响应：其他节点可能已选出新的 Leader。";
    /// Explains a leader that steps down.
    removed(index) = "The configuration in entry {index} is committed, and this server is not a voter in it.",
        "条目 {index} 中的配置已提交，它不再是投票成员。";
    /// Explains why a removed server starts no more elections.
    removal_reported(from, index) = "{from:name} reports that a configuration without this server is committed (as of entry {index}). A removed server no longer starts elections.",
        "{from:name} 知道一份截至条目 {index} 已提交的配置，其中没有它。被移除的节点不再发起选举。";
    /// Explains why a server with a slow disk starts no election.
    disk_is_busy = "It is still writing its latest term and vote to disk, so it cannot save a vote in a new term yet.",
        "磁盘还没写完上一次的任期和选票，新任期的选票也存不下来。";

    // Replication.

    /// Explains a leader's new entry.
    client_wrote(index) = "The leader appends the client’s write to its own log as entry {index} and then replicates it.",
        "Leader 先把客户端的写入追加到自己的日志（条目 {index}），再复制给其他节点。";
    /// Explains a leader's new entry that repeats an earlier one.
    client_repeated(first) = "The client retried its request, so this duplicates entry {first}; the write takes effect at most once.",
        "客户端重发了请求，所以它与条目 {first} 重复：这条写入至多生效一次。";
    request_repeated(first) =
        "The same request arrived again, so this duplicates entry {first}; the write takes effect at most once.",
        "同一个请求再次送达，所以它与条目 {first} 重复：这条写入至多生效一次。";
    /// Explains a leader's first entry.
    new_leader = "A new leader starts its term with a no-op. Committing the no-op also commits all earlier entries.",
        "新 Leader 先追加一个本任期的空条目（no-op）：它提交时，之前任期的条目随之提交。";
    /// Explains entries that a follower appends.
    previous_matches(from, index, term) = "Its log matches {from:name}’s up to that point: both have entry {index} from term {term}.",
        "双方都有任期 {term} 的条目 {index}，所以此前的日志与 {from:name} 一致。";
    /// Explains appended entries if the logs may differ further back.
    has_previous(from, index, term) = "{from:name}’s message starts after entry {index} from term {term}, and this server has that entry.",
        "{from:name} 发来的内容接在任期 {term} 的条目 {index} 之后，而它有这个条目。";
    /// Explains the first entries that a follower appends.
    from_first_entry(from) = "{from:name} sent its log starting at the first entry, so there is nothing earlier that could differ.",
        "{from:name} 从第一个条目开始发送，前面没有可能不一致的内容。";
    /// Explains entries that a follower replaces.
    conflict(from) = "The old entries conflicted with {from:name}’s log: same index, different term.",
        "它们与 {from:name} 的日志冲突：索引相同，任期不同。";
    committed_as_retry(why: Text, writes: Vec<Text>) =
        "{why} These entries were never committed, but the {writes|retry|retries} of {writes} {writes|was|were}.",
        "{why}被删除的条目从未提交，但 {writes} 已通过重试提交。";
    never_committed(why: Text) = "{why} They were never committed, so it is safe to delete them.", "{why}被删除的条目从未提交，所以可以丢弃。";

    // These explain rejected entries.
    arrived_late(from, term) = "The message was late: {from:name} has moved on to term {term}.",
        "这是一条迟到的消息，{from:name} 已进入任期 {term}。";
    leader_in_lower_term(from, mine, theirs) = "{from:name} sent the message in term {theirs}, but this server had already reached term {mine}.",
        "{from:name} 的消息发自任期 {theirs}，而它已经进入任期 {mine}。";
    previous_missing(previous_index, last) = "The leader’s message starts after entry {previous_index}, but the follower’s log ends with entry {last}.",
        "发来的内容应接在条目 {previous_index} 之后，而它的日志只到条目 {last}。";
    log_empty(previous_index) = "The leader’s message starts after entry {previous_index}, but the follower’s log is empty.", "发来的内容应接在条目 {previous_index} 之后，而它的日志是空的。";
    previous_differs(previous_index, previous_term, mine) =
        "The leader’s message starts after entry {previous_index} from term {previous_term}, but the follower’s entry {previous_index} is from term {mine}.",
        "发来的内容应接在任期 {previous_term} 的条目 {previous_index} 之后，而它的条目 {previous_index} 属于任期 {mine}。";

    /// Explains why a leader retries from an earlier index.
    follower_differs(to) = "The consistency check failed, so the leader looks for the last entry it has in common with {to:name}.",
        "一致性检查没有通过：Leader 逐步回退，直到找到与 {to:name} 一致的条目。";
    /// Explains a commit.
    stored_on_majority(index, servers: Vec<Text>, count, of) =
        "Entry {index}, from its current term, is stored on {servers}: {count} of {of} {of|voter|voters}, which is a \
         majority.",
        "本任期的条目 {index} 已在{servers}上落盘：{of} 个投票成员中的 {count} 个，已过半。";
    stored_on_both_majorities(index, old: Vec<Text>, of_old, new: Vec<Text>, of_new) =
        "Entry {index} is stored on a majority of the {of_old} old {of_old|voter|voters} ({old}) and a majority of \
         the {of_new} new {of_new|voter|voters} ({new}).",
        "条目 {index} 在新旧配置中都已过半落盘：旧配置的 {of_old} 个成员中有{old}，新配置的 {of_new} 个成员中有{new}。";
    /// Explains a commit that counts a copy that does not exist.
    counts_missing_copy(index, servers: Vec<Text>) = "It counts {servers}, but entry {index} is not on disk there.",
        "它把{servers}也算在内，可那里的磁盘上并没有条目 {index}。";
    /// Explains a commit if the size of the cluster is unknown.
    replicas(count, needed) = "It counts {count} {count|replica|replicas} and needs {needed}.", "它计入了 {count} 份副本，需要 {needed} 份。";
    /// Explains a commit that has to wait.
    of_earlier_term(entry_term, current_term) = "The entry is stored on a majority but is from term {entry_term}, so this leader can only commit it along with an entry from its current term, {current_term}.",
        "它已在过半节点上落盘，但属于任期 {entry_term}：要等本任期（{current_term}）的条目过半，才能随之提交。";
    waits_for_own_term(entry_term, current_term) = "The entry is from term {entry_term}, so this leader can only commit it along with an entry from its current term, {current_term}.",
        "该条目属于任期 {entry_term}，只能随本任期（{current_term}）的条目一起提交。";
    /// Explains applied entries.
    leader_committed(from, index) = "{from:name} told it that all entries up to {index} are committed.", "{from:name} 通知它：条目 {index} 及之前的条目都已提交。";
    commit_capped(from, commit, index) =
        "{from:name}’s commit index is {commit}, but its message shows only that the logs match up to entry {index}.",
        "{from:name} 已提交到条目 {commit}，但这条消息只能证明双方的日志到条目 {index} 为止一致。";
    /// For when the message is no longer known.
    leader_commit_reaches(from, index) = "{from:name}’s commit index is at least {index}.", "{from:name} 至少已提交到条目 {index}。";
    without_effect(first) = "This entry duplicates entry {first}, so applying it changes nothing.",
        "这个条目与条目 {first} 重复，应用时不再生效。";

    // These explain an ignored message.
    second_leader = "It already recognizes a different leader, and a term must never have two.", "它已认定另一个 Leader：同一任期不该有第二个。";
    deletes_committed(commit_index) = "That would delete committed entries: everything up to entry {commit_index} is committed.",
        "这会删除已提交的条目：条目 {commit_index} 及之前的都已提交。";
    not_a_voter = "It is not a voter, so it cannot become leader.", "它不是投票成员，不能竞选。";
    piece_out_of_order(next_offset) = "That snapshot chunk is out of order: the next one starts at byte {next_offset}.",
        "这一块快照的顺序不对：下一块应从第 {next_offset} 字节开始。";

    for_another_server = "The message is for another server.", "这条消息是发给其他节点的。";
    from_no_member = "The sender is not one of the cluster’s other members.", "发送方不是集群的其他成员。";
    invalid_message = "A correct server would never send this message.", "正常的节点不会发出这样的消息。";
    term_is_over(term) = "The message is from term {term}, which is over.", "这条消息属于任期 {term}，该任期已经结束。";
    stale_message = "The message is outdated.", "这条消息已经过时。";

    // Crashes.

    // These explain a crash.
    log_was_empty = "Its role and its state are lost; its log was empty.", "它的角色和状态机内容丢失；日志本来就是空的。";
    log_lost(had) = "Its log ({had} {had|entry|entries}) was not on disk yet and is lost, along with its role and its state.",
        "日志中的 {had} 个条目都尚未落盘，全部丢失；角色和状态机内容也丢失。";
    log_kept(had) = "Its whole log, up to entry {had}, is on disk; its role and its state are lost.",
        "整份日志（截至条目 {had}）都已落盘，不会丢失；角色和状态机内容丢失。";
    log_partly_kept(kept, had) = "Its log is on disk up to entry {kept} of {had}; the rest is lost, along with its role and its state.",
        "日志写到条目 {had}，只落盘到条目 {kept}，其余丢失；角色和状态机内容也丢失。";

    /// Explains a crash: deleted entries come back.
    deletion_lost(kept, back) = "It had deleted entries, but the deletion was not on disk yet: it keeps {kept} of its entries and gets {back} deleted {back|entry|entries} back. Its role and its state are lost.",
        "条目的删除尚未落盘：{kept} 个条目保留，{back} 个已删除的条目又恢复了；角色和状态机内容丢失。";

    // These explain a crash, besides what happened to the log.
    term_and_vote_lost(term, candidate) = "Term {term} and its vote for {candidate:name} were not on disk yet, so both are lost.",
        "任期 {term} 和投给 {candidate:name} 的选票尚未落盘，也丢失了。";
    term_lost(term) = "Term {term} was not on disk yet and is lost.", "任期 {term} 尚未落盘，也丢失了。";
    snapshot_lost(last) = "Its snapshot up to entry {last} was not on disk yet and is lost.", "截至条目 {last} 的快照尚未落盘，也丢失了。";
    vote_lost(candidate) = "Its vote for {candidate:name} was not on disk yet and is lost.", "投给 {candidate:name} 的选票尚未落盘，也丢失了。";

    /// Explains a restart.
    restarted(term, entries) = "It comes back as a follower with the state on its disk: term {term}, {entries} {entries|entry|entries}.",
        "它重新成为 Follower，从磁盘恢复：任期 {term}，{entries} 个条目。";
    restarted_from_snapshot(term, index, entries) =
        "It comes back as a follower with the state on its disk: term {term}, a snapshot up to entry {index} and \
         {entries} later {entries|entry|entries}.",
        "它重新成为 Follower，从磁盘恢复：任期 {term}，截至条目 {index} 的快照，以及之后的 {entries} 个条目。";

    // Membership changes, leadership transfers and snapshots.

    /// Explains a leader's new entry.
    members_change(index) = "A membership change is replicated like a write: the leader appends it to its own log as entry {index}.",
        "成员变更和写入一样要复制：Leader 先把它追加到自己的日志（条目 {index}）。";
    leaves_joint(index) =
        "The joint configuration is committed, so entry {index} completes the change with the new members alone.",
        "联合配置已经提交，于是追加只含新成员的条目 {index}，完成这次变更。";
    /// Explains a joint configuration.
    joint_consensus(index) = "While the joint configuration in entry {index} is in force, every decision needs a majority of the old voters and a majority of the new ones.",
        "条目 {index} 的联合配置生效期间，每个决定都要旧配置和新配置分别过半同意。";
    /// Explains a configuration that is not joint.
    change_needs_majority(index) = "Like a write, entry {index} needs a majority, and too few voters can reply to the leader. Restart or reconnect them.",
        "和写入一样，条目 {index} 也需要多数派，而能响应 Leader 的投票成员不够。请先重启节点或恢复网络。";
    latest_configuration(index) = "A server uses the latest configuration in its log (here, as of entry {index}), whether or not it is committed.",
        "节点使用日志中最新的配置（截至条目 {index}），不必等到提交。";
    /// Explains a configuration that is not joint.
    configuration_deleted = "The entry that changed the configuration was deleted, so the previous configuration applies again.",
        "变更配置的条目已被删除，之前的配置重新生效。";
    no_configuration = "It has no configuration to use, so it waits for one from a leader.", "它没有可用的配置，只能等 Leader 发来。";

    // These explain a transfer of leadership.
    successor_catches_up(to) =
        "First, {to:name} receives any entries it is missing. Meanwhile, the leader rejects writes.",
        "先让 {to:name} 补齐日志；在此期间 Leader 拒绝写入。";
    successor_has_all(to) = "{to:name} has acknowledged the whole log, so the leader considers it up to date.", "{to:name} 已确认全部日志，Leader 认为无需再补齐。";
    successor_silent(to) = "{to:name} did not take over within an election timeout, so the leader stops waiting.", "{to:name} 没有在一个选举超时内接任：Leader 不再等待。";

    /// Explains a snapshot.
    entries_compacted(to) = "The entries that {to:name} is missing have been compacted into the leader’s snapshot.",
        "{to:name} 缺少的条目已不在 Leader 的日志里，只能改发快照。";
    /// Explains an installed snapshot.
    snapshot_replaced_log = "The snapshot replaces its state and its whole log.", "快照取代它的状态机内容和全部日志。";
    /// Explains an installed snapshot.
    snapshot_kept_entries(kept) = "The snapshot replaces its state and its log up to that point; the {kept} {kept|entry|entries} after the snapshot {kept|matches and is|match and are} kept.",
        "快照取代它的状态机内容和此前的日志；之后的 {kept} 个条目一致，予以保留。";
    /// Explains a snapshot that the server takes itself.
    log_compacted(first_index) = "The snapshot holds the state these entries produced, so the log can start at entry {first_index}.",
        "快照包含这些条目执行后的状态，因此日志可以从条目 {first_index} 开始。";
    /// Explains a snapshot while the log keeps its entries.
    log_not_compacted = "The snapshot holds the state these entries produced. The entries stay in the log in case another server needs them.",
        "快照包含这些条目执行后的状态。条目暂时留在日志中，以备其他节点需要。";

    // Reads and requests.

    /// Explains a leader that confirms its leadership.
    may_be_deposed = "The others may have elected a new leader without its knowledge, so it first checks that it is still the leader.",
        "其他节点可能已选出新的 Leader 而它还不知道，所以要先确认自己仍是 Leader（ReadIndex）。";

    // These explain an answered read.
    leadership_confirmed = "After the request arrived, a majority confirmed that it is still the leader.", "收到请求之后，过半节点确认了它仍是 Leader。";
    sole_voter = "It is the only voter, so it is a majority on its own.",
        "它是唯一的投票成员，自己就构成多数派。";
    lease_valid(left_ms) = "By its own clock, its lease lasts another {left_ms} ms, during which no other leader should be elected.",
        "按它的时钟，租约还剩 {left_ms} ms：在此之前不应有别的 Leader 当选。";
    local_read = "It answered from its own state without asking the others, so the value may be outdated.",
        "它没有向其他节点确认，直接读取自己的状态：可能是旧值。";

    /// Explains a read that waits, or a rejected request.
    nothing_committed_in_term = "It has not committed an entry from its own term yet, so it does not know which entries are committed.",
        "它还没有提交过本任期的条目，因此不清楚哪些条目已提交。";

    // These explain a rejected request.
    not_leader(leader) = "It is not the leader; as far as it knows, {leader:name} is.", "它不是 Leader；据它所知，{leader:name} 是。";
    not_leader_either = "It is not the leader and does not know who is.", "它不是 Leader，也不知道谁是。";
    deposed_during_read = "It stepped down while the read was waiting.", "读请求还在等待，它就退位了。";
    transferring(to) = "It is transferring leadership to {to:name}: try that server shortly.", "它正在把领导权移交给 {to:name}：请稍后向 {to:name} 重试。";
    too_much_uncommitted(bytes) = "{bytes} bytes are already waiting to be committed: try again later.", "已有 {bytes} 字节在等待提交：请稍后再试。";
    leases_off = "Lease reads are switched off.", "没有开启租约读。";
    change_under_way(index) = "The change in entry {index} is not complete yet, and only one change is allowed at a time.", "条目 {index} 的成员变更尚未完成：一次只能做一项变更。";
    already_in_effect = "The change is already in effect.", "变更已经生效。";
    no_voters_left = "There would be no voters left.", "这样就没有投票成员了。";
    only_voters_lead = "Leadership can only be transferred to another voter.", "只有其他投票成员才能接任。";
    successor_is_leaving(to) = "{to:name} will no longer be a voter once the current membership change is complete.",
        "这次成员变更完成后，{to:name} 就不再是投票成员了。";

    // Clients.

    /// Explains a write.
    leader_takes_writes = "The leader handles writes and replies once the entry is committed.", "写入由 Leader 处理，条目提交后才响应。";
    /// Explains a read.
    leader_takes_reads = "The leader replies once it is sure that it is still the leader.", "Leader 确认自己仍是 Leader 之后才响应。";
    /// Explains a read.
    anybody_reads = "Any server can answer a local read, but the value may be outdated.", "本地读可以由任何节点响应，但可能读到旧值。";
    /// Explains a request to the wrong server.
    only_leaders_answer = "A server that is not the leader rejects the request and names the leader if it knows of one.", "不是 Leader 的节点会拒绝请求；如果知道谁是 Leader，就告诉客户端。";
    /// Explains a request that has to wait.
    one_request_at_a_time = "A client makes one request at a time, and this client is still waiting for a reply.",
        "客户端一次只发一个请求，它还在等待上一个请求的响应。";
    /// Explains a redirected client.
    leader_named(from, leader) = "{from:name} named {leader:name} as the leader.", "{from:name} 说 Leader 是 {leader:name}。";
    /// Explains a client that waits.
    no_leader_named(from) = "{from:name} could not complete the request and did not name another leader.", "{from:name} 无法完成请求，也没有指出别的 Leader。";
    successor_named(from, to) = "{from:name} said that it is transferring leadership to {to:name}.",
        "{from:name} 答复说，它正在把领导权移交给 {to:name}。";
    /// Explains why a former leader does not say that a write has failed.
    may_still_commit =
        "It stepped down before it could commit the write and cannot know whether another leader will commit it.",
        "它还没提交这条写入就退位了，无从知道别的 Leader 会不会提交它。";
    /// Explains why a leader sends its log again.
    follower_lost_entries(from, matched) = "{from:name} acknowledged entry {matched} but no longer has it, so it must have lost the data on its disk. The paper assumes that this never happens. Such a server should rejoin with a new ID, because it could vote twice in one term.",
        "{from:name} 确认过条目 {matched}，现在却没有了，说明它的磁盘数据已丢失。论文假定这种情况不会发生。这样的节点可能在同一任期投两次票，应当换一个新编号重新加入。";
    /// Explains a client that tries again.
    no_answer_in_time = "No reply arrived in time.", "没有及时收到响应。";
    told_to_retry(from) = "{from:name} could not complete the request, so the client waited and tried again.",
        "{from:name} 没能完成请求，客户端等了一会儿才重发。";
    executed_once = "The retry uses the same request number, so the write is executed only once.",
        "重试沿用原来的请求编号，所以写入只会执行一次。";
    /// Explains an outdated value.
    server_behind(from) = "When the client asked, {from:name} had not yet applied entries that other servers had already applied.",
        "客户端发出请求时，{from:name} 还没有应用其他节点已应用的条目。";
    /// Explains an answered write.
    committed_and_applied = "The entry is committed, and the leader has applied it to its state machine.", "条目已提交，Leader 也已把它应用到状态机。";
    /// Explains an answered write.
    not_as_expected = "The old value was not what the client expected.", "原来的值与客户端预期的不同。";

    // The network.

    /// Explains a lost message.
    network_loses = "Networks lose messages, so Raft resends them.", "网络会丢失消息：Raft 会重新发送。";
    /// Explains a lost message.
    link_is_cut = "The link is cut, so nothing arrives.", "链路已断开，消息无法送达。";
    link_was_cut = "The link was still cut when the message was sent.", "这条消息发出时，链路还没有恢复。";
    /// Explains a delayed message.
    network_delays = "Networks delay messages. This can slow Raft down but never makes it unsafe.", "网络会延迟消息：这可能拖慢 Raft，但不会破坏安全性。";
    /// Explains a duplicated message.
    network_duplicates = "Networks duplicate messages. In Raft, the second copy does no harm.", "网络会重复投递消息：Raft 重复收到也无妨。";
    /// Explains a delayed or duplicated message while a rule is off.
    network_can_harm = "This happens on real networks. It is guaranteed to be harmless only when all rules are on.", "网络就是这样。只有规则全部开启，才能保证无妨。";
    /// Explains a lost request.
    client_will_retry = "Networks lose messages, so the client will retry.", "网络会丢失消息：客户端会重试。";
    /// Explains a lost request.
    no_more_retries = "It will not retry. A write that has already been sent can still be committed, or be lost.",
        "它不再重试。已经发出的写入仍可能提交，也可能丢失。";
    server_stopped(server) = "{server:name} is stopped, so the client will retry.", "{server:name} 已停机：客户端会重试。";
    server_down(server) = "{server:name} is down, so the client will retry.", "{server:name} 已宕机：客户端会重试。";
    /// Explains a link that was cut.
    cut_one_way = "The link was cut in this direction; messages in flight are lost.", "这个方向的链路已断开，在途消息丢失。";
    /// Explains a partition.
    only_within_groups = "Only servers in the same group can reach each other; messages in flight between groups are lost.",
        "只有同组的节点能互相通信，组与组之间的在途消息丢失。";

    // What was done to servers.

    /// Explains a paused server.
    frozen = "It is frozen but has not crashed: incoming messages queue up, and its clock keeps running.",
        "它停止运行，但没有宕机：收到的消息先积压，时钟照常走。";
    /// Explains a resumed server.
    handles_queued_messages = "It now handles any messages that arrived in the meantime; its timers may have expired.",
        "如有积压的消息，它现在开始处理；其间定时器可能已经到期。";
    /// Explains a new server.
    empty_disk = "Its disk is empty, so it waits for a leader to send it the log.", "它的磁盘是空的，等待 Leader 发来日志。";
    /// Explains a server that was made to time out.
    clock_set_forward = "Its clock was set forward to the moment its timer expires.", "它的定时器被手动置为到期。";
    /// Explains a clock that was set forward.
    timers_run_out_early = "Timers that would have expired in the skipped time expire now.", "其间本该到期的定时器，现在立即到期。";
    /// Explains a clock that was set back.
    timers_run_out_late = "Its timers expire late, and so does its lease. Lease reads are safe only if clocks are never set back.",
        "它的定时器会晚到期，租约也一样。时钟不往回拨，租约读才是安全的。";
    /// Explains a clock that drifts.
    clocks_differ = "No two clocks run at the same speed, and each server’s timers follow its own clock.", "各节点的时钟快慢不一，定时器以自己的时钟为准。";
    /// Explains an erased disk.
    starts_from_nothing = "It forgets its term, its vote and its log. Raft relies on all three.", "任期、选票和日志都没有了，而 Raft 正是依靠它们。";
    /// Explains a failed disk write.
    disk_unknown = "After a failed write, the contents of the disk are unknown, so the server has to stop.",
        "写盘失败后，磁盘上到底有什么已无从知道，节点必须停止运行。";
    /// Explains a disk that stalls.
    disk_holds_replies = "Only what is on disk counts, so its votes and acknowledgments have to wait.", "落盘之后才算数，因此它的投票和确认都要等待。";
    /// Explains a rule that was switched off.
    broken_on_purpose = "This bug is deliberate: see what it does to Raft’s guarantees.", "这是故意制造的缺陷：看看 Raft 的各项保证是否还成立。";

    // Reasons for messages and counted votes, which have no line in the story.

    /// Explains a heartbeat.
    heartbeat_due = "A leader sends heartbeats at regular intervals. Without them, the followers would time out and start an election.",
        "Leader 每隔一个心跳间隔发送一次心跳；否则 Follower 会超时并开始竞选。";
    /// Explains entries or a snapshot chunk that take a heartbeat's place.
    instead_of_heartbeat(to) = "A heartbeat was due, so the leader sends what {to:name} has not acknowledged yet.",
        "到了发心跳的时候，Leader 顺带发出 {to:name} 还没确认的内容。";
    /// Explains a message with entries.
    new_entry = "The leader has a new entry and immediately sends it to its followers.", "Leader 有了新的条目，立即复制给 Follower。";
    /// Explains an acknowledgement.
    log_matches(index) =
        "Its log matches the leader’s up to entry {index}. It acknowledges the entries that are on its disk.",
        "条目 {index} 及之前的条目都与 Leader 一致；其中已落盘的，它才确认。";
    /// Explains what a leader sends after an acknowledgement.
    follower_acknowledged(from, index) = "{from:name} has acknowledged entry {index}, so the leader sends the next entries or the new commit index.",
        "{from:name} 已确认条目 {index}：Leader 接着发送后面的条目，或新的提交索引。";
    /// Explains a message that brings a new commit index.
    entry_committed(index) = "Entry {index} is committed, so the leader tells its followers.", "条目 {index} 已提交，Leader 通知各 Follower。";
    /// Explains entries that are sent again.
    resends_from(to, index) =
        "{to:name} rejected an earlier message, so the leader backs up and sends its log starting at entry {index}.",
        "{to:name} 拒绝了之前的消息：Leader 回退，从条目 {index} 起重新发送。";
    /// Explains a request for a vote.
    is_candidate(term) = "It is a candidate in term {term} and needs votes from a majority.", "它在任期 {term} 竞选，需要过半选票。";
    /// Explains a request for a pre-vote.
    asks_before_election(term) = "Before starting an election in term {term}, it checks whether it could win, to avoid disrupting a working leader.",
        "在任期 {term} 竞选之前，它先确认自己能否当选，以免干扰正常工作的 Leader。";
    /// Explains a counted vote.
    votes_so_far(votes, needed) = "It now has {votes} {votes|vote|votes} and needs {needed} in total.", "已得 {votes} 票，需要 {needed} 票。";
    pre_votes_so_far(votes, needed) = "It now has {votes} {votes|pre-vote|pre-votes} and needs {needed} in total.",
        "预投票已有 {votes} 个同意，需要 {needed} 个。";
    needs_both_majorities = "It needs a majority of the old voters and a majority of the new ones.",
        "它需要新旧配置分别过半同意。";
    answers_ignored(from, why: Text) = "This replies to a message from {from:name} that it ignored. {why}",
        "它没有理会 {from:name} 发来的消息，只作了这个答复。{why}";
    /// Explains a snapshot chunk.
    next_piece = "A snapshot is sent in chunks: once one is acknowledged, the next one follows.", "快照分块发送：一块得到确认后，再发下一块。";
    /// Explains what a leader sends to its successor.
    hands_over(to) = "The leader is transferring leadership to {to:name}: it first sends any missing entries and then tells {to:name} to start an election.",
        "Leader 要把领导权移交给 {to:name}：先补齐它的日志，再让它立即竞选。";
    /// Explains a heartbeat.
    read_waits = "Before answering a read, the leader asks a majority to confirm that it is still the leader.", "响应读请求之前，Leader 要由过半节点确认自己仍是 Leader。";
}
