// The stand-in for the course's labrpc.

package lab

import (
	"context"
	"fmt"
	"reflect"
	"strings"

	"whitewater/internal/codec"
	"whitewater/ww"
)

// End is the connection to one peer.
type End struct {
	server *server
	to     uint64
}

func (e *End) connect(s *server, to uint64) { e.server, e.to = s, to }

// callTimeout is long, so that a reply can arrive in a later term, as it can in the course.
const callTimeout = 4 // in election timeouts

// Call calls a method such as "Raft.RequestVote" on the peer, and returns false if no reply came.
func (e *End) Call(method string, arguments, reply any) bool {
	method = method[strings.LastIndex(method, ".")+1:]
	request, _ := e.server.describeRequest(method, fieldsOf(arguments))
	request.Data = append(codec.LikeGob.Encode(method), codec.LikeGob.Encode(arguments)...)
	timeout := callTimeout * e.server.ElectionTimeoutMin
	answer, err := e.server.Call(context.Background(), e.to, request, timeout)
	if err == nil {
		codec.LikeGob.Decode(answer.Data, reply)
	}
	return err == nil
}

func (s *server) Handle(_ uint64, request ww.Message) (ww.Message, bool) {
	var name string
	data := codec.LikeGob.Decode(request.Data, &name)
	method := reflect.ValueOf(s.raft).MethodByName(name)
	if !method.IsValid() || method.Type().NumIn() != 2 {
		s.Fail("it called " + name + ", which is no method with arguments and a reply")
		return request, false
	}
	arguments, reply := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	codec.LikeGob.Decode(data, arguments.Interface())
	// Describe the request before the call, because the handler may change its arguments.
	asked, isClear := s.describeRequest(name, fieldsOf(arguments.Interface()))
	method.Call([]reflect.Value{arguments.Elem(), reply})
	answer := s.describeReply(asked, fieldsOf(reply.Interface()))
	if !isClear && answer.Answer == ww.Accepted {
		answer.Answer = ww.NotTold
	}
	answer.Data = codec.LikeGob.Encode(reply.Interface())
	return answer, true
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
	return f.FieldByName(name)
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

// number returns an integer field. It returns 0 if the field is negative or missing.
func (f *fields) number(name string) uint64 {
	if field := f.named(name); field.CanUint() {
		return field.Uint()
	} else if !field.CanInt() {
		f.missing = append(f.missing, "the integer "+name)
	} else if field.Int() > 0 {
		return uint64(field.Int())
	}
	return 0
}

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
func (s *server) describeRequest(method string, f *fields) (m ww.Message, isClear bool) {
	defer s.warnOf(f)
	m.Term = f.number("Term")
	switch flag := f.named("PreVote"); {
	case strings.Contains(method, "PreVote") || flag.Kind() == reflect.Bool && flag.Bool():
		m.Kind = ww.PreVote
	case method == "RequestVote":
		m.Kind = ww.RequestVote
		m.Index, m.LastTerm = f.number("LastLogIndex"), f.number("LastLogTerm")
	case method == "InstallSnapshot":
		m.Kind, m.Index = ww.InstallSnapshot, f.number("LastIncludedIndex")
	case strings.HasPrefix(method, "AppendEntr"):
		m.Kind, m.CommitIndex = ww.AppendEntries, f.number("LeaderCommit")
		lacked := len(f.missing)
		prevIndex, prevTerm := f.number("PrevLogIndex"), f.number("PrevLogTerm")
		entries := f.ofKind("Entries", reflect.Slice)
		if len(f.missing) > lacked {
			return m, false
		}
		m.PrevIndex, m.PrevTerm = prevIndex, prevTerm
		m.Index, m.LastTerm = m.PrevIndex+uint64(entries.Len()), m.PrevTerm
		if entries.Len() > 0 {
			last := fieldsOf(entries.Index(entries.Len() - 1).Interface())
			m.LastTerm = last.number("Term")
			s.warnOf(last)
		}
	default:
		f.missing = append(f.missing, "a known method in place of "+method)
	}
	return m, m.Term != 0
}

// describeReply fills in the fields that Whitewater's checks read, as far as the reply has them.
func (s *server) describeReply(request ww.Message, f *fields) ww.Message {
	if request.Kind == ww.OtherMessage {
		return ww.Message{}
	}
	defer s.warnOf(f)
	m := ww.Message{Kind: request.Kind + 1, Term: f.number("Term")}
	if request.Kind == ww.AppendEntries {
		m.Answer = f.answer("Success")
	} else if request.Kind != ww.InstallSnapshot {
		m.Answer = f.answer("VoteGranted")
	}
	if m.Answer != ww.Accepted {
		return m
	}
	m.Term = request.Term // many solutions reply with the term that they had before
	hasEntries := request.Index > request.PrevIndex
	if request.Kind == ww.AppendEntries &&
		(hasEntries || s.disk.saved.holds(request.PrevIndex, request.PrevTerm)) {
		m.Index = request.Index
	}
	return m
}
