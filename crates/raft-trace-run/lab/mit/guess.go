package mit

// The course does not prescribe where a Raft keeps its log, commit index and vote, so this file finds those fields by
// elimination. The survey, a calm early run, begins with every field of a fitting type and name as a candidate. Each
// time a server is observed, the candidates that contradict the evidence are dropped: the indexes that Start has
// promised, the entries on applyCh and the messages. The likeliest survivors become the guess, and later runs only read
// those fields.
//
// A candidate is a path such as rf.commitIndex, with +1 if the solution counts from 0. A candidate for the log is a
// logLayout, which adds the index of the slice's first element (the offset) and perhaps a field for the last index.

import (
	"encoding/json"
	"reflect"
	"slices"

	"rafttrace/lab/host"
	"rafttrace/lab/sim"
)

// guess names the fields that hold a server's state. It is used for the picture and the causes, but never for a
// verdict. An empty name means that no field fits.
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
// nil and the commit index is the last applied index.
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
	if known.applied > 0 && known.started > 0 && !hasTakenSnapshot() {
		g.checkChoices(known.raft)
	}

	fitting := slices.DeleteFunc(slices.Clone(g.logs), func(l logLayout) bool { return !known.allows(l) })
	hasLostEntries := len(fitting) == 0 && g.hasReadCompacted && slices.ContainsFunc(g.logs, known.keepsPromises)
	if hasLostEntries {
		// The solution has lost entries that it had applied, which says nothing about the layout.
		return
	}
	g.narrowLogs(fitting, known)

	if known.newVote >= 0 {
		g.votes = slices.DeleteFunc(g.votes, func(vote *path) bool { return vote.intIn(known.raft) != known.newVote })
	}
	if len(g.logs) > 0 && !g.IsOffsetUnsure {
		g.checkIndexes(known)
	}
}

// narrowLogs keeps only the fitting layouts. If none fits after a snapshot, those that fitted until then stay for good.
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

	g.commits = slices.DeleteFunc(g.commits, func(field *path) bool {
		// Until the offset is known, assume the longest reading of the log.
		problem := known.commitProblem(field, slices.Max(lastIndexes))
		if field.text == sim.Settings.Fields["commit"] && g.Rejected["commit"] == "" {
			g.Rejected["commit"] = problem
		}
		return problem != ""
	})
	for _, request := range known.sent {
		g.HasIndexes = g.HasIndexes && request.agreesWith(lastIndexes, g.indexShift())
	}
}

// checkChoices validates the user's fields on a leader with entries, so that no path leads through an empty log.
func (g *guesser) checkChoices(raft reflect.Value) {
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
