// Runs a solution whose fields a trial has recognized.

//go:build go1.27

package lab

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"regexp"
	"strings"
	"time"

	"whitewater/sim"
)

// prefix tells the builder where the solution's own output ends.
const prefix = "\nlab: "

// Recognize runs the student's Raft that Make creates, and doesn't return.
//
// `whitewater-go lab` builds its program twice. The first has an empty result, and only makes a
// trial. Its arguments are the file for the result, and words such as votedFor=FIELD. The second
// has that result, and serves Whitewater.
func Recognize[E, P, M, Made any](Make func([]*E, int, *P, chan M) Made, result string) {
	needStandIns[E, P]()
	if result == "" {
		named := parseWords(os.Args[2:])
		t := &trial{wantedParts: cmp.Or(named[parts], "ABCD")}
		if !sim.Rehearse(time.Hour, func() { startTrial(t, Make); t.run() }) {
			exit(prefix + "A trial on three servers never ended. Look for a deadlock.")
		}
		conclude(t, os.Args[1], named)
		return
	}
	r := &reader{}
	if err := json.Unmarshal([]byte(result), &r.layout); err != nil {
		exit(err.Error())
	}
	run(Make, Solution[any]{r.ElectionTimeout, r.Parts == "ABCD", r.status}, r.layout)
}

// parseWords returns the value after each name, for words such as votedFor=FIELD and parts=AB.
func parseWords(words []string) map[string]string {
	form := regexp.MustCompile("^((" + strings.Join(variables, "|") + ")=.+|parts=A(B(CD?)?)?)$")
	named := map[string]string{}
	for _, word := range words {
		if !form.MatchString(word) {
			exit(fmt.Sprintf("%sExpected a word such as parts=ABC or VARIABLE=FIELD, but found "+
				"%q. The variables are %s.", prefix, word, strings.Join(variables, ", ")))
		}
		name, value, _ := strings.Cut(word, "=")
		named[name] = value
	}
	return named
}

// conclude writes the layout to a file, and tells the user about it.
func conclude(t *trial, file string, named map[string]string) {
	if len(t.samples) == 0 {
		exit(prefix + "In a trial without faults, no leader was elected. Finish part A first.")
	}
	recognized, questions := t.recognize(named)
	if len(questions) > 0 {
		exit(prefix + strings.Join(questions, prefix))
	}
	var pairs []string
	for _, variable := range variables {
		if name := recognized.Fields[variable]; name != "" {
			pairs = append(pairs, variable+"="+name)
		}
	}
	fmt.Fprintln(os.Stderr, prefix+"recognized", strings.Join(pairs, " "))
	recognized.NextPartFails = len(recognized.Parts) < len(t.wantedParts)
	result, err := json.Marshal(recognized)
	if err == nil {
		err = os.WriteFile(file, result, 0o600)
	}
	if err != nil {
		exit(err.Error())
	}
}

// A reader takes the status from the fields that a layout names.
type reader struct {
	layout
	fields                  map[string]field // by variable; nil until the first call
	entryTerm, entryCommand field
}

func (r *reader) findFields(raft reflect.Type) {
	r.fields = map[string]field{}
	candidates := fieldsIn(raft)
	for variable, name := range r.Fields {
		r.fields[variable] = fieldNamed(candidates, name)
	}
	r.entryTerm, r.entryCommand, _ = r.fields[logEntries].partsOfEntry()
}

// status reads the state of Figure 2 from the fields that the trial has recognized. It converts the
// solution's indexes so that they count all entries from 1, and leaves out its dummy entries.
func (r *reader) status(raft any) (s Status) {
	object := reflect.ValueOf(raft)
	if r.fields == nil {
		r.findFields(object.Type())
	}
	read := func(variable string) int { return r.fields[variable].number(object, s.Term) }
	s.Term = max(0, read(currentTerm))
	s.VotedFor, s.IsLeader = read(votedFor), read(role) == r.Leader
	// A trial shows no candidate. Any other role with a vote counts as one, so "dead" doesn't.
	s.IsCandidate = !s.IsLeader && read(role) != r.Follower && s.VotedFor >= 0
	if r.Parts == "A" {
		return s
	}
	s.CommitIndex = read(commitIndex) + r.IndexShift
	dummies := r.Dummies
	if index := read(lastIncludedIndex) + r.SnapshotShift; r.Parts == "ABCD" && index > 0 {
		s.SnapshotIndex, s.SnapshotTerm = index, read(lastIncludedTerm)
		dummies = r.DummiesAfterSnapshot
	}
	if r.IsCommitRelative {
		s.CommitIndex += s.SnapshotIndex
	}
	log := r.fields[logEntries].in(object)
	s.Log = Log{max(0, read(logEntries)-dummies), func(position int) (int, any) {
		entry := log.Index(dummies + position)
		// The field may be private, and then reflection gives only a string, not the interface.
		if command := r.entryCommand.in(entry).Elem(); command.Kind() == reflect.String {
			return r.entryTerm.number(entry, 0), command.String()
		}
		return r.entryTerm.number(entry, 0), nil
	}}
	return s
}
