// Tells from a trial which fields hold the variables of Figure 2.

package lab

import (
	"fmt"
	"regexp"
	"slices"
	"sort"
	"strings"
	"time"
)

// The variables that Whitewater reads. Users type these names.
const (
	currentTerm       = "currentTerm"
	role              = "role"
	votedFor          = "votedFor"
	logEntries        = "log"
	commitIndex       = "commitIndex"
	lastIncludedIndex = "lastIncludedIndex"
	lastIncludedTerm  = "lastIncludedTerm"
)

// parts is the word by which a user fixes the parts to test.
const parts = "parts"

var variables = []string{
	currentTerm, role, votedFor, logEntries, commitIndex, lastIncludedIndex, lastIncludedTerm}

// layout says how to read a solution.
type layout struct {
	Parts           string // those that are finished: "A", "AB", "ABC", or "ABCD"
	NextPartFails   bool   // the user wants more parts tested than these
	ElectionTimeout time.Duration
	Fields          map[string]string // by variable

	Leader, Follower              int  // the values of the role
	Dummies, DummiesAfterSnapshot int  // in front of the log
	IndexShift                    int  // 1 if the solution counts its entries from 0
	SnapshotShift                 int  // -1 if the field has the first index after the snapshot
	IsCommitRelative              bool // commitIndex counts from the snapshot
}

// A recognizer fills in a layout.
type recognizer struct {
	*trial
	layout
	named     map[string]string // the fields that the user has named, by variable
	questions []string
}

// recognize returns the layout, or else what the user has to tell.
func (t *trial) recognize(named map[string]string) (layout, []string) {
	r := recognizer{trial: t, named: named}
	r.layout = layout{Parts: "A", ElectionTimeout: t.electionTimeout(), Fields: map[string]string{}}
	r.recognizeElections()
	// The samples with a snapshot are the last ones.
	hasSnapshot := func(i int) bool { return t.samples[i].hasSnapshot }
	beforeSnapshot := sort.Search(len(t.samples), hasSnapshot)
	if t.commands > 0 {
		r.Parts = "AB"
		r.recognizeLog(t.samples[:beforeSnapshot])
		if len(t.servers[0].disk.state) > 0 && t.tries("C") {
			r.Parts = "ABC"
		}
	}
	if r.Parts == "ABC" && beforeSnapshot < len(t.samples) && len(r.questions) == 0 {
		r.Parts = "ABCD"
		r.recognizeSnapshots(t.samples[beforeSnapshot:])
	}
	return r.layout, r.questions
}

// electionTimeout returns one of the shorter timeouts, rounded up.
func (t *trial) electionTimeout() time.Duration {
	timeouts := append(t.timeouts, time.Second)
	slices.Sort(timeouts)
	return timeouts[len(timeouts)/8].Truncate(10*time.Millisecond) + 10*time.Millisecond
}

// recognizeElections finds the fields for the term, the vote, and the role, by comparing them with
// what GetState has said. The trial's leader must have voted for itself.
func (r *recognizer) recognizeElections() {
	r.choose(currentTerm, "term|epoch", r.samples, func(f field, s sample) bool {
		return s.values[f.name] == s.term
	})
	r.choose(votedFor, "vot", r.samples, func(f field, s sample) bool {
		return !s.isLeader || s.values[f.name] == s.leader
	})
	first := r.samples[0].leader
	leader, follower := r.samples[first], r.samples[(first+1)%len(r.servers)]
	const words = "role|stat|leader|ident|mode|type"
	name := r.choose(role, words, r.samples, func(f field, s sample) bool {
		return (s.values[f.name] == leader.values[f.name]) == s.isLeader
	})
	r.Leader, r.Follower = leader.values[name], follower.values[name]
}

// recognizeLog finds the fields for the log and the commit index. It also learns how many dummy
// entries a new log has, and whether the solution counts its entries from 0.
func (r *recognizer) recognizeLog(samples []sample) {
	log := r.choose(logEntries, "", samples, func(f field, s sample) bool {
		_, _, isLog := f.partsOfEntry()
		return isLog && s.values[f.name] >= s.commands
	})
	if _, _, isLog := fieldNamed(r.fields, log).partsOfEntry(); log != "" && !isLog {
		r.questions = append(r.questions, log+" is no slice of structs with a term and a command. "+
			"The guide says what to do then.")
	}
	r.Dummies = r.fresh.values[log]
	// At the end of a round, the whole log is committed.
	lag := func(name string, s sample) int { return s.values[log] - r.Dummies - s.values[name] }
	commit := r.choose(commitIndex, "commit", samples, func(f field, s sample) bool {
		return lag(f.name, s) == 0 || lag(f.name, s) == 1
	})
	if lag(commit, samples[samples[0].leader]) == 1 {
		r.IndexShift = 1
	}
}

// recognizeSnapshots finds the fields for the snapshot's index and term. They are those that the
// snapshot has changed to the commit index and the term that the leader had just before.
func (r *recognizer) recognizeSnapshots(samples []sample) {
	commit, first := r.Fields[commitIndex], samples[0]
	shift := func(name string, s sample) int {
		return r.snapshot.values[commit] + r.IndexShift - s.values[name]
	}
	hasChanged := func(f field) bool { return first.values[f.name] != r.snapshot.values[f.name] }
	index := r.choose(lastIncludedIndex, "", samples, func(f field, s sample) bool {
		offset := shift(f.name, s)
		return hasChanged(f) && offset == shift(f.name, first) &&
			(offset == r.IndexShift || offset == r.IndexShift-1)
	})
	r.choose(lastIncludedTerm, "term|epoch", samples, func(f field, s sample) bool {
		return hasChanged(f) && s.values[f.name] == r.snapshot.term
	})
	// The first sample has no entry after the snapshot.
	r.SnapshotShift = shift(index, first)
	r.DummiesAfterSnapshot = first.values[r.Fields[logEntries]]
	r.IsCommitRelative = first.values[commit] < r.snapshot.values[commit]
}

// choose notes and returns the field that holds a variable, or else notes a question. Unless the
// user has named a field, it takes the one that fits most samples, among those with one of the
// words in their name.
//
// A solution may have bugs, so nine tenths of the samples are enough. And a field with the name
// from the paper is right even if it doesn't fit, as when a new leader erases its votedFor.
func (r *recognizer) choose(variable, words string, samples []sample,
	fits func(field, sample) bool) string {
	best, bestCount := "", len(samples)*9/10
	named, isNamed := r.named[variable]
	usualName := `(^|\.)` + strings.Replace(variable, votedFor, "voted?(for|to)?", 1) + "$"
	for _, candidate := range r.fields {
		fitting := 0
		for _, observed := range samples {
			if fits(candidate, observed) {
				fitting++
			}
		}
		if !isNamed && fitting > bestCount && hasInName(candidate.name, words) {
			best, bestCount = candidate.name, fitting
		} else if candidate.name == named ||
			!isNamed && best == "" && hasInName(candidate.name, usualName) {
			best = candidate.name
		}
	}
	if best == "" && isNamed {
		r.questions = append(r.questions, fmt.Sprintf("%s=%s names no field of your Raft. "+
			"Correct it in the line `build` of whitewater.toml.", variable, named))
	} else if best == "" {
		r.questions = append(r.questions, fmt.Sprintf("Which field of your Raft holds %s? Add "+
			"%[1]s=FIELD or %[1]s=OUTER.INNER to the line `build` of whitewater.toml, "+
			"before the closing quote.", variable))
	}
	r.Fields[variable] = best
	return best
}

// hasInName returns true if a name contains one of the words, which are a regular expression.
func hasInName(name, words string) bool {
	return regexp.MustCompile("(?i)" + words).MatchString(name)
}
