package mit

// The course does not prescribe where a student's Raft keeps its log, commit index and vote, so this file finds those
// fields by elimination. That happens in the survey, a calm early run:
//
//  1. listCandidates collects every field of a fitting type and name, likeliest first.
//  2. Each time a server is observed, eliminate drops the candidates that contradict the evidence: the indexes that
//     Start has returned (its promises), the entries on applyCh and the messages. For example, a field that holds 0
//     just after the server has voted for server 2 is not the vote.
//  3. summarize reports the likeliest survivors as the guess. Later runs read only those fields.
//
// A candidate is a path such as rf.commitIndex, with +1 if the solution counts from 0. A candidate for the log is a
// logLayout, which adds the index of the slice's first element (the offset) and perhaps a field for the last index.
// The user can also name fields, in sim.Settings.Fields.

import (
	"encoding/json"
	"reflect"
	"slices"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

// guess names the fields that hold a server's state. It is used to draw the cluster and to explain a failure, but never
// to decide whether a run has failed. An empty name means that no field fits.
type guess struct {
	Log    string `json:"log"`
	Offset string `json:"offset"`
	Last   string `json:"last"`
	Commit string `json:"commit"`
	Vote   string `json:"vote"`
	// IsOffsetUnsure is set if the log could be read only until the first snapshot.
	IsOffsetUnsure bool `json:"is_offset_unsure"`
	// HasIndexes is set if the indexes in messages agree with the log.
	HasIndexes bool `json:"has_indexes"`
	// Rejected says what is wrong with a field that the user has named: missing, type, ahead or behind.
	Rejected map[string]string `json:"rejected,omitempty"`
}

// guesser narrows down the candidates during the survey. In later runs, it has at most one of each kind.
type guesser struct {
	guess
	isSurvey      bool
	hasCandidates bool
	// isContradicted is set once this run shows that the log is read wrongly.
	isContradicted bool
	// hasReadCompacted is set once the remaining layouts have fitted a log with a snapshot and later entries.
	hasReadCompacted bool
	// misplaced counts, for each server, the readings in which an entry was not where Start had promised it.
	misplaced map[int]int
	// The likeliest candidates come first.
	logs           []logLayout
	commits, votes []*path
}

// newGuesser starts a survey, unless the settings already hold an earlier survey's guess.
func newGuesser() *guesser {
	g := &guesser{misplaced: map[int]int{}}
	g.isSurvey = sim.Settings.Guess == nil
	if g.isSurvey {
		g.HasIndexes = true
		g.Rejected = map[string]string{}
		return g
	}

	if err := json.Unmarshal(sim.Settings.Guess, &g.guess); err != nil {
		panic(err)
	}
	if g.Log != "" {
		g.logs = []logLayout{{entries: parsePath(g.Log), offset: parsePath(g.Offset), last: parsePath(g.Last)}}
	}
	g.commits = parsePaths(g.Commit)
	g.votes = parsePaths(g.Vote)
	return g
}

func parsePaths(texts ...string) (parsed []*path) {
	for _, text := range texts {
		if text != "" {
			parsed = append(parsed, parsePath(text))
		}
	}
	return parsed
}

// read returns a server's log and commit index according to the likeliest candidates. Without a candidate, the log is
// nil and the commit index is the last applied index. It also uses the evidence to narrow down or contradict the guess.
func (g *guesser) read(known evidence) (*host.Log, int) {
	if g.isSurvey {
		g.eliminate(known)
	}
	commit := known.applied
	if len(g.logs) == 0 {
		return nil, commit
	}

	log, fitsPromises := g.logs[0].read(known.raft, known.savedSnapshot)
	if !fitsPromises {
		g.misplaced[known.server]++
	}
	// Before the first snapshot, the guess is certain, so a misplaced entry is the solution's fault.
	if hasTakenSnapshot() && (!fitsPromises || g.IsOffsetUnsure) {
		g.isContradicted = true
	}
	if len(g.commits) > 0 {
		commit = max(g.commits[0].intIn(known.raft), 0)
	}
	return log, commit
}

// eliminate drops the candidates that contradict one observation.
func (g *guesser) eliminate(known evidence) {
	if !g.hasCandidates {
		g.hasCandidates = true
		g.listCandidates(known.raft)
	}
	isLeaderWithEntries := known.applied > 0 && known.started > 0
	if isLeaderWithEntries && !hasTakenSnapshot() {
		g.checkUserFields(known.raft)
	}

	fitting := slices.DeleteFunc(slices.Clone(g.logs), func(l logLayout) bool { return !known.allows(l) })
	hasLostEntries := len(fitting) == 0 && g.hasReadCompacted && slices.ContainsFunc(g.logs, known.keepsPromises)
	if hasLostEntries {
		// The solution has lost entries that it had applied, which says nothing about the layout.
		return
	}
	g.narrowLogs(fitting, known)

	if hasJustVoted := known.newVote >= 0; hasJustVoted {
		g.votes = slices.DeleteFunc(g.votes, func(vote *path) bool { return vote.intIn(known.raft) != known.newVote })
	}
	if len(g.logs) > 0 && !g.IsOffsetUnsure {
		g.checkIndexes(known)
	}
}

// narrowLogs keeps only the fitting layouts. If none fits after a snapshot, the solution stores its offset in a way
// that no layout describes. The remaining layouts can still read a log without a snapshot, so all of them are kept.
func (g *guesser) narrowLogs(fitting []logLayout, known evidence) {
	if len(fitting) == 0 && hasTakenSnapshot() {
		g.IsOffsetUnsure = true
	}
	if g.IsOffsetUnsure {
		return
	}
	g.logs = fitting
	if known.savedSnapshot > 0 && known.applied > known.savedSnapshot {
		g.hasReadCompacted = true
	}
}

// checkIndexes compares the candidates for the commit index, and the indexes in requests, with the end of the log.
func (g *guesser) checkIndexes(known evidence) {
	var lastIndexes []int
	for _, layout := range g.logs {
		log, _ := layout.read(known.raft, known.savedSnapshot)
		lastIndexes = append(lastIndexes, lastIndex(log))
	}

	// Until the offset is known, assume the longest reading of the log.
	g.narrowCommits(known, slices.Max(lastIndexes))
	for _, request := range known.sent {
		g.HasIndexes = g.HasIndexes && request.agreesWith(lastIndexes, g.indexShift())
	}
}

// narrowCommits drops the fields that cannot be the commit index of a log that ends at logEnd. If the user has named
// such a field, it records why.
func (g *guesser) narrowCommits(known evidence, logEnd int) {
	remaining := g.commits[:0]
	for _, field := range g.commits {
		problem := known.commitProblem(field, logEnd)
		isNamedByUser := field.text == sim.Settings.Fields["commit"]
		if isNamedByUser && g.Rejected["commit"] == "" {
			g.Rejected["commit"] = problem
		}
		if problem == "" {
			remaining = append(remaining, field)
		}
	}
	g.commits = remaining
}

// checkUserFields rejects each field that the user has named if it is missing or has the wrong type. The server must
// have entries, or a valid path such as log[0].Index could seem to be missing.
func (g *guesser) checkUserFields(raft reflect.Value) {
	for key, chosen := range sim.Settings.Fields {
		chosenPath := parsePath(chosen)
		isConstantOffset := key == "offset" && chosenPath != nil && len(chosenPath.names) == 0
		fits := isInt
		if key == "log" {
			fits = isLog
		}
		if field := chosenPath.fieldIn(raft); !field.IsValid() {
			g.Rejected[key] = "missing"
		} else if !fits(field.Type()) && !isConstantOffset {
			g.Rejected[key] = "type"
		}
	}
}

// indexShift is 1 for a solution that counts its entries from 0.
func (g *guesser) indexShift() int {
	if len(g.commits) == 0 {
		return 0
	}
	return g.commits[0].offset
}

// summarize reports whether this run has contradicted the guess. After a survey, it also reports the new guess.
func (g *guesser) summarize(summary *host.Summary) {
	summary.IsGuessWrong = g.isContradicted
	if !g.isSurvey {
		return
	}
	// Every candidate fits an empty log, so trust the survivors only if index 2 has been applied.
	if len(g.logs) > 0 && host.CommandAt(2) != nil {
		g.Log = g.logs[0].entries.String()
		g.Offset = g.logs[0].offset.String()
		g.Last = g.logs[0].last.String()
		if len(g.commits) > 0 {
			g.Commit = g.commits[0].text
		}
	}
	if len(g.votes) > 0 {
		g.Vote = g.votes[0].text
	}
	g.HasIndexes = g.HasIndexes && g.Log != "" && g.Commit != ""
	summary.Guess, _ = json.Marshal(g.guess)
}
