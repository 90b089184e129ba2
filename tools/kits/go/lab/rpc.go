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
	to   int // a position in peers
	send func(to int, call rpc) bool
}

// An rpc is one call of a method such as "RequestVote".
type rpc struct {
	method           string
	arguments, reply any
	handle           func() // calls the method; only the receiver has it
}

// Call calls a method such as "Raft.RequestVote" on the peer, and returns false if no reply came.
func (e *End) Call(method string, arguments, reply any) bool {
	method = method[strings.LastIndex(method, ".")+1:]
	// Some solutions pass &reply although reply is a pointer. The course fills in its target.
	if inner := reflect.Indirect(reflect.ValueOf(reply)); inner.Kind() == reflect.Pointer &&
		!inner.IsNil() {
		reply = inner.Interface()
	}
	return e.send(e.to, rpc{method: method, arguments: arguments, reply: reply})
}

// hasEnd is the course's ClientEnd, once the build has embedded End in it.
type hasEnd interface{ end() *End }

func (e *End) end() *End { return e }

func makePeers[E any](count int, send func(to int, call rpc) bool) []*E {
	peers := make([]*E, count)
	for i := range peers {
		peers[i] = new(E)
		*any(peers[i]).(hasEnd).end() = End{i, send}
	}
	return peers
}

// receive decodes the arguments of a call.
func receive(raft solutionRaft, name string, data []byte) (rpc, error) {
	method := reflect.ValueOf(raft).MethodByName(name)
	if !method.IsValid() || method.Type().NumIn() != 2 {
		return rpc{}, fmt.Errorf(
			"it called %s, which is no method with arguments and a reply", name)
	}
	arguments, reply := reflect.New(method.Type().In(0)), reflect.New(method.Type().In(1).Elem())
	codec.LikeGob.Decode(data, arguments.Interface())
	handle := func() { method.Call([]reflect.Value{arguments.Elem(), reply}) }
	return rpc{name, arguments.Interface(), reply.Interface(), handle}, nil
}

// callTimeout is long, so that a reply can arrive in a later term, as it can in the course.
const callTimeout = 4 // in election timeouts

func (s *server) send(to int, call rpc) bool {
	s.disk.saveForSolution()
	request, _ := s.describeRequest(call.method, fieldsOf(call.arguments))
	request.Data = codec.LikeGob.Encode(call.method)
	request.Data = append(request.Data, codec.LikeGob.Encode(call.arguments)...)
	timeout := callTimeout * s.ElectionTimeoutMin
	answer, err := s.Call(context.Background(), uint64(to+1), request, timeout)
	if err == nil {
		codec.LikeGob.Decode(answer.Data, call.reply)
	}
	return err == nil
}

// Handle calls the solution's method for a request, and tells the checks what the reply promises.
func (s *server) Handle(_ uint64, request ww.Message) (ww.Message, bool) {
	var name string
	data := codec.LikeGob.Decode(request.Data, &name)
	call, err := receive(s.raft, name, data)
	if err != nil {
		s.Fail(err.Error())
		return request, false
	}
	// Describe the request before the call, because the handler may change its arguments.
	described, isClear := s.describeRequest(name, fieldsOf(call.arguments))
	call.handle()
	s.disk.saveForSolution()
	answer := s.describeReply(described, fieldsOf(call.reply))
	if !isClear && answer.Answer == ww.Accepted {
		answer.Answer = ww.NotTold
	}
	answer.Data = codec.LikeGob.Encode(call.reply)
	return answer, true
}
