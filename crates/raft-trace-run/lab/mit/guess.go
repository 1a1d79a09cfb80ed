package mit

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

// guesser finds the fields during the survey, a calm run. It starts with every field of a fitting type, and drops those
// that contradict Start, applyCh or the messages. In later runs it only reads the fields that are left.
type guesser struct {
	guess
	isSurvey, hasCandidates, isContradicted bool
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
	if g.isSurvey = sim.Settings.Guess == nil; g.isSurvey {
		g.HasIndexes, g.Rejected = true, map[string]string{}
		return g
	}
	if err := json.Unmarshal(sim.Settings.Guess, &g.guess); err != nil {
		panic(err)
	}
	if g.Log != "" {
		g.logs = []logLayout{{parsePath(g.Log), parsePath(g.Offset), parsePath(g.Last)}}
	}
	g.commits, g.votes = paths(g.Commit), paths(g.Vote)
	return g
}

func paths(texts ...string) (parsed []*path) {
	for _, text := range texts {
		if text != "" {
			parsed = append(parsed, parsePath(text))
		}
	}
	return parsed
}

// candidates puts the user's choice for a role before the given ones.
func candidates(role string, guessed []string) []string {
	if chosen, exists := sim.Settings.Fields[role]; exists {
		return append([]string{chosen}, guessed...)
	}
	return guessed
}

func pathsOf(fields []field, endings ...string) (texts []string) {
	for _, found := range fields {
		for _, ending := range endings {
			texts = append(texts, found.path+ending)
		}
	}
	return texts
}

func (g *guesser) listCandidates(raft reflect.Value) {
	fields := fieldsOf(raft.Type())
	for _, log := range candidates("log", pathsOf(matching(fields, isLog, `log|entr`, ``), "")) {
		list := parsePath(log).in(raft)
		if !list.IsValid() || !isLog(list.Type()) {
			continue
		}
		offsets := []string{"0", "1"}
		if index := entryLayoutOf(list.Type()).index; index != nil {
			offsets = append(offsets, log+"[0]."+index.text, log+"[0]."+index.text+"+1")
		}
		likely := matching(fields, isInt, `offset|base|first|start`, `(snap|include|compact|trim).*(index|idx)`, `index|idx`)
		offsets = append(append(offsets, pathsOf(likely, "", "+1")...), "")
		lasts := append(pathsOf(matching(fields, isInt, `^last(log)?(index|idx)$`), ""), "")
		for _, offset := range candidates("offset", offsets) {
			for _, last := range lasts {
				g.logs = append(g.logs, logLayout{parsePath(log), parsePath(offset), parsePath(last)})
			}
		}
	}
	commits := matching(fields, isInt, `^(last)?commit(t?ed)?(index|idx)?$`, `commit`)
	g.commits = paths(candidates("commit", pathsOf(commits, "", "+1"))...)
	g.votes = paths(pathsOf(matching(fields, isInt, `^voted?(for|to)`, `^vote$`), "")...)
}

// evidence is what is known about a server without any guess.
type evidence struct {
	server                 int
	raft                   reflect.Value
	applied, savedSnapshot int
	// started is the highest index that Start has promised in the server's current term as the leader.
	started int
	// sent holds the requests since the last observation, and newVote is the vote that it has cast since then, or -1.
	sent    []sentRequest
	newVote int
}

// read returns the log, or nil, and the commit index.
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
	if len(snapshotIndexes) > 0 && (!fitsPromises || g.IsOffsetUnsure) {
		g.isContradicted = true
	}
	if len(g.commits) > 0 {
		commit = max(g.commits[0].number(known.raft), 0)
	}
	return log, commit
}

func (g *guesser) eliminate(known evidence) {
	if !g.hasCandidates {
		g.hasCandidates = true
		g.listCandidates(known.raft)
	}
	if known.applied > 0 && known.started > 0 && len(snapshotIndexes) == 0 {
		g.checkChoices(known.raft)
	}
	fitting := slices.DeleteFunc(slices.Clone(g.logs), func(l logLayout) bool { return !known.allows(l) })
	hasLostEntries := len(fitting) == 0 && g.hasReadCompacted && slices.ContainsFunc(g.logs, known.keepsPromises)
	switch {
	case hasLostEntries:
		// The solution has lost entries that it had applied, which says nothing about the layout.
		return
	case len(fitting) == 0 && len(snapshotIndexes) > 0:
		g.IsOffsetUnsure = true
	case !g.IsOffsetUnsure:
		g.logs = fitting
		g.hasReadCompacted = g.hasReadCompacted || known.savedSnapshot > 0 && known.applied > known.savedSnapshot
	}
	g.votes = slices.DeleteFunc(g.votes, func(vote *path) bool {
		return known.newVote >= 0 && vote.number(known.raft) != known.newVote
	})
	if len(g.logs) == 0 || g.IsOffsetUnsure {
		return
	}
	// Until the offset is known, assume the longest reading of the log.
	var lastIndexes []int
	for _, layout := range g.logs {
		log, _ := layout.read(known.raft, known.savedSnapshot)
		lastIndexes = append(lastIndexes, lastIndex(log))
	}
	g.commits = slices.DeleteFunc(g.commits, func(field *path) bool {
		commit := field.number(known.raft)
		isBehindMessage := slices.ContainsFunc(known.sent, func(r sentRequest) bool {
			return r.commit != nil && *r.commit-1+field.offset > commit
		})
		// Some followers let their commit index fall or run ahead, so only a leader's has to be right.
		problem := ""
		if known.started > 0 && commit > slices.Max(lastIndexes) {
			problem = "ahead"
		} else if known.started > 0 && (commit < known.applied || isBehindMessage) {
			problem = "behind"
		}
		if field.text == sim.Settings.Fields["commit"] && g.Rejected["commit"] == "" {
			g.Rejected["commit"] = problem
		}
		return problem != ""
	})
	for _, request := range known.sent {
		g.HasIndexes = g.HasIndexes && request.agreesWith(lastIndexes, g.shift())
	}
}

// checkChoices validates the user's fields on a leader with entries, so that no path leads through an empty log.
func (g *guesser) checkChoices(raft reflect.Value) {
	for role, chosen := range sim.Settings.Fields {
		path, fits := parsePath(chosen), isInt
		if role == "log" {
			fits = isLog
		}
		if field := path.in(raft); !field.IsValid() {
			g.Rejected[role] = "missing"
		} else if !fits(field.Type()) && (len(path.names) > 0 || role != "offset") {
			g.Rejected[role] = "type"
		}
	}
}

func (known evidence) keepsPromises(layout logLayout) bool {
	_, fitsPromises := layout.read(known.raft, known.savedSnapshot)
	return fitsPromises
}

// allows reports whether a layout yields a log that has what the server has started and applied.
func (known evidence) allows(layout logLayout) bool {
	log, fitsPromises := layout.read(known.raft, known.savedSnapshot)
	isCovered := known.applied <= known.savedSnapshot
	if !fitsPromises || lastIndex(log) < known.applied && !isCovered {
		return false
	}
	// Later, a stale leader may replace its log with a snapshot.
	if len(snapshotIndexes) == 0 && (log.After > 0 || lastIndex(log) < known.started) {
		return false
	}
	slot := known.applied - log.After - 1
	command, _ := host.CommandAt(known.applied).(int)
	return isCovered || slot < 0 || log.Entries[slot][1] == max(command, 0)
}

// shift is 1 for a solution that counts its entries from 0.
func (g *guesser) shift() int {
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
	// Without entries, every candidate would survive.
	if len(g.logs) > 0 && host.CommandAt(2) != nil {
		g.Log, g.Offset, g.Last = g.logs[0].entries.String(), g.logs[0].offset.String(), g.logs[0].last.String()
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
