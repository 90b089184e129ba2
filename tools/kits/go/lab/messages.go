// Reads a solution's messages, for the checks.

//go:build go1.27

package lab

import (
	"fmt"
	"reflect"
	"strings"

	"whitewater/ww"
)

// otherNames has the words by which a field is recognized if it lacks the name from the paper.
var otherNames = map[string]string{
	"Term":              "^(leader|candidate|cur|current|follower|reply|entry|log)term$",
	"LastLogIndex":      "last.*(index|idx)",
	"LastLogTerm":       "last.*term",
	"VoteGranted":       "vote|grant|success",
	"PrevLogIndex":      "pre.*(index|idx)",
	"PrevLogTerm":       "pre.*term",
	"Entries":           "entries|entry|logs?$",
	"LeaderCommit":      "commit",
	"Success":           "succ|accept|^ok$",
	"LastIncludedIndex": "(last|snap).*(index|idx)",
}

type typeAndName struct {
	reflect.Type
	name string
}

// positions remembers where each field is within its struct. Nil means that it is missing.
var positions = map[typeAndName][]int{}

// positionOf looks for a field. If two have a similar name, neither is taken, because a wrong guess
// would cause false alarms.
func positionOf(message reflect.Type, name string) (position []int) {
	if exact, ok := message.FieldByName(name); ok {
		return exact.Index
	}
	for _, candidate := range reflect.VisibleFields(message) {
		words, ok := otherNames[name]
		if ok && candidate.IsExported() && hasInName(candidate.Name, words) {
			if position != nil {
				return nil
			}
			position = candidate.Index
		}
	}
	return position
}

// kindOf returns the kind of request that a method's name stands for.
func kindOf(method string) ww.MessageKind {
	switch name := strings.ToLower(method); {
	case strings.Contains(name, "prevote"):
		return ww.PreVote
	case strings.Contains(name, "vote"):
		return ww.RequestVote
	case strings.Contains(name, "snapshot"):
		return ww.InstallSnapshot
	case strings.Contains(name, "append"):
		return ww.AppendEntries
	}
	return ww.OtherMessage
}

// fields reads the fields of a solution's request, reply, entry, or ApplyMsg by their names.
type fields struct {
	reflect.Value
	missing []string // the fields that were looked for and not found, for warnOf
}

func fieldsOf(message any) *fields {
	value := reflect.ValueOf(message)
	for value.Kind() == reflect.Pointer {
		value = value.Elem()
	}
	return &fields{Value: value}
}

// named returns a field, or the zero Value if there is none.
func (f *fields) named(name string) reflect.Value {
	if f.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	key := typeAndName{f.Type(), name}
	position, ok := positions[key]
	if !ok {
		position = positionOf(f.Type(), name)
		positions[key] = position
	}
	if position == nil {
		return reflect.Value{}
	}
	return f.FieldByIndex(position)
}

// required returns a field, and panics if there is none.
func (f *fields) required(name string) reflect.Value {
	if !f.named(name).IsValid() {
		panic(fmt.Sprintf("lab: %v has no field %s", f.Type(), name))
	}
	return f.named(name)
}

func (f *fields) ofKind(name string, kind reflect.Kind) reflect.Value {
	field := f.named(name)
	if field.Kind() != kind {
		f.missing = append(f.missing, fmt.Sprint("the ", kind, " ", name))
	}
	return field
}

// integer returns a field, or 0 if it is missing.
func (f *fields) integer(name string) int {
	if field := f.named(name); field.CanUint() {
		return int(field.Uint())
	} else if field.CanInt() {
		return int(field.Int())
	}
	f.missing = append(f.missing, "the integer "+name)
	return 0
}

// number returns an integer field. It returns 0 if the field is negative or missing.
func (f *fields) number(name string) uint64 { return uint64(max(0, f.integer(name))) }

func (f *fields) answer(name string) ww.Answer {
	if field := f.ofKind(name, reflect.Bool); field.Kind() == reflect.Bool {
		return ww.AcceptedIf(field.Bool())
	}
	return ww.NotTold
}

// warnOf warns of the fields that a message lacks. The type follows the semicolon, because a
// summary merges warnings whose text after the semicolon is the same.
func (s *server) warnOf(f *fields) {
	if len(f.missing) > 0 && f.IsValid() {
		s.AddWarning(fmt.Sprintf("checks are lost, because a message lacks %s; for %v, use the "+
			"names of the Raft paper and the course", strings.Join(f.missing, " and "), f.Type()))
	}
}

// describeRequest fills in the fields that Whitewater's checks read. isClear is false if the
// request lacks fields without which it is unknown what a successful reply acknowledges.
func (s *server) describeRequest(method string,
	request *fields) (message ww.Message, isClear bool) {
	defer s.warnOf(request)
	message.Term = request.number("Term")
	index := func(name string) uint64 {
		return uint64(max(0, request.integer(name)+s.indexShift))
	}
	message.Kind = kindOf(method)
	if flag := request.named("PreVote"); flag.Kind() == reflect.Bool && flag.Bool() {
		message.Kind = ww.PreVote
	}
	switch message.Kind {
	case ww.RequestVote:
		message.Index, message.LastTerm = index("LastLogIndex"), request.number("LastLogTerm")
	case ww.InstallSnapshot:
		message.Index = index("LastIncludedIndex")
	case ww.AppendEntries:
		message.CommitIndex = index("LeaderCommit")
		missingBefore := len(request.missing)
		prevIndex := request.integer("PrevLogIndex") + s.indexShift
		prevTerm := request.number("PrevLogTerm")
		entries := request.ofKind("Entries", reflect.Slice)
		if len(request.missing) > missingBefore {
			return message, false
		}
		// A solution that sends its dummy entry, too, has a PrevLogIndex of -1.
		message.PrevIndex, message.PrevTerm = uint64(max(0, prevIndex)), prevTerm
		message.Index = uint64(max(0, prevIndex+entries.Len()))
		message.LastTerm = message.PrevTerm
		if entries.Len() > 0 {
			last := fieldsOf(entries.Index(entries.Len() - 1).Interface())
			message.LastTerm = last.number("Term")
			s.warnOf(last)
		}
	case ww.OtherMessage:
		request.missing = append(request.missing, "a known method in place of "+method)
	}
	return message, message.Term != 0
}

// describeReply fills in the fields that Whitewater's checks read, as far as the reply has them.
func (s *server) describeReply(request ww.Message, reply *fields) ww.Message {
	if request.Kind == ww.OtherMessage {
		return ww.Message{}
	}
	defer s.warnOf(reply)
	replyKind := request.Kind + 1 // the kind of each reply follows that of its request
	message := ww.Message{Kind: replyKind, Term: reply.number("Term")}
	if request.Kind == ww.AppendEntries {
		message.Answer = reply.answer("Success")
	} else if request.Kind != ww.InstallSnapshot {
		message.Answer = reply.answer("VoteGranted")
	}
	if message.Answer != ww.Accepted {
		return message
	}
	message.Term = request.Term // many solutions reply with the term that they had before
	hasEntries := request.Index > request.PrevIndex
	if request.Kind == ww.AppendEntries &&
		(hasEntries || s.disk.saved.holds(request.PrevIndex, request.PrevTerm)) {
		message.Index = request.Index
	}
	return message
}
