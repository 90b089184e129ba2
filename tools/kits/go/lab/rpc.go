// The stand-in for the course's labrpc.

package lab

import (
	"context"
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

// A late reply must be able to arrive in a later term, as it can in the course.
const patience = 4 // election timeouts

// Call calls a method such as "Raft.RequestVote" on the peer, and returns false if no reply came.
func (e *End) Call(method string, arguments, reply any) bool {
	method = method[strings.LastIndex(method, ".")+1:]
	request, _ := describeRequest(method, fieldsOf(arguments))
	request.Data = append(codec.LikeGob.Encode(method), codec.LikeGob.Encode(arguments)...)
	timeout := patience * e.server.ElectionTimeoutMin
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
	taken, reply := method.Type().In(0), reflect.New(method.Type().In(1).Elem())
	var arguments reflect.Value
	if taken.Kind() == reflect.Pointer {
		arguments = reflect.New(taken.Elem())
		codec.LikeGob.Decode(data, arguments.Interface())
	} else {
		arguments = reflect.New(taken).Elem()
		codec.LikeGob.Decode(data, arguments.Addr().Interface())
	}
	asked, isClear := describeRequest(name, fieldsOf(arguments.Interface())) // before they change
	method.Call([]reflect.Value{arguments, reply})
	answer := s.describeReply(asked, fieldsOf(reply.Interface()))
	if !isClear && answer.Answer == ww.Accepted {
		answer.Answer = ww.NotTold
	}
	answer.Data = codec.LikeGob.Encode(reply.Interface())
	return answer, true
}

// fields are those of a request or a reply. Only the ones with the names of Figure 2 are read.
type fields struct{ reflect.Value }

func fieldsOf(message any) fields { return fields{reflect.Indirect(reflect.ValueOf(message))} }

func (f fields) named(name string) reflect.Value {
	if f.Kind() != reflect.Struct {
		return reflect.Value{}
	}
	return f.FieldByName(name)
}

// number returns 0 if there is no such field.
func (f fields) number(name string) uint64 {
	if field := f.named(name); field.CanInt() && field.Int() > 0 {
		return uint64(field.Int())
	} else if field.CanUint() {
		return field.Uint()
	}
	return 0
}

func (f fields) answer(name string) ww.Answer {
	if field := f.named(name); field.Kind() == reflect.Bool {
		return ww.AcceptedIf(field.Bool())
	}
	return ww.NotTold
}

// describeRequest returns false if it can't tell what a reply would promise.
func describeRequest(method string, f fields) (m ww.Message, isClear bool) {
	m.Term = f.number("Term")
	switch entries := f.named("Entries"); {
	case strings.Contains(method, "PreVote") || f.answer("PreVote") == ww.Accepted:
		m.Kind = ww.PreVote
	case method == "RequestVote":
		m.Kind = ww.RequestVote
		m.Index, m.LastTerm = f.number("LastLogIndex"), f.number("LastLogTerm")
	case method == "InstallSnapshot":
		m.Kind, m.Index = ww.InstallSnapshot, f.number("LastIncludedIndex")
	case strings.HasPrefix(method, "AppendEntr"):
		m.Kind, m.CommitIndex = ww.AppendEntries, f.number("LeaderCommit")
		if entries.Kind() != reflect.Slice || !f.named("PrevLogIndex").IsValid() ||
			!f.named("PrevLogTerm").IsValid() {
			return m, false
		}
		m.PrevIndex, m.PrevTerm = f.number("PrevLogIndex"), f.number("PrevLogTerm")
		m.Index, m.LastTerm = m.PrevIndex+uint64(entries.Len()), m.PrevTerm
		if entries.Len() > 0 {
			m.LastTerm = fieldsOf(entries.Index(entries.Len() - 1).Interface()).number("Term")
		}
	}
	return m, m.Term != 0
}

// describeReply leaves out what it can't know, and then Whitewater names the checks that it skips.
func (s *server) describeReply(request ww.Message, f fields) ww.Message {
	if request.Kind == ww.OtherMessage {
		return ww.Message{}
	}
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
