// Package labrpc has the names that `whitewater-go build` looks for, and no network.
package labrpc

type ClientEnd struct {
	calls int
}

func (e *ClientEnd) Call(method string, arguments, reply interface{}) bool {
	e.calls++
	return false
}
