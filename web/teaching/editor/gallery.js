// The scripts of the manual's gallery, as starting points for a figure.

import election from "../../../docs/gallery/election.raft";
import learner from "../../../docs/gallery/learner.raft";
import lock from "../../../docs/gallery/lock.raft";
import lostWrite from "../../../docs/gallery/lost-write.raft";
import partition from "../../../docs/gallery/partition.raft";
import preVote from "../../../docs/gallery/pre-vote.raft";
import read from "../../../docs/gallery/read.raft";
import repair from "../../../docs/gallery/repair.raft";
import replace from "../../../docs/gallery/replace.raft";
import rollingUpgrade from "../../../docs/gallery/rolling-upgrade.raft";
import slowFollower from "../../../docs/gallery/slow-follower.raft";
import snapshot from "../../../docs/gallery/snapshot.raft";
import splitVote from "../../../docs/gallery/split-vote.raft";
import write from "../../../docs/gallery/write.raft";
import zone from "../../../docs/gallery/zone.raft";

const SCRIPTS = [
  write,
  election,
  splitVote,
  read,
  lock,
  partition,
  lostWrite,
  slowFollower,
  repair,
  snapshot,
  learner,
  replace,
  rollingUpgrade,
  preVote,
  zone,
];

/**
 * The scripts in one language. A new figure starts with the first.
 * @param {boolean} isChinese
 */
export function galleryScripts(isChinese) {
  const otherLanguage = isChinese ? /^ *(title|say):.*\n/gm : /^ *(标题|说):.*\n/gm;
  return SCRIPTS.map((script) => script.replaceAll("\r", "").replace(otherLanguage, ""));
}
