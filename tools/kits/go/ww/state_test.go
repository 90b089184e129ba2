// Tests the frames of a server with its own state machine.

package ww

import "testing"

func TestRequestHasItsFieldsInTheOrderOfTheHeader(t *testing.T) {
	data := new(writer).numbers(16).text("x").text("new").text("old").data
	expectEqual(t, Event{Data: data}.Request(),
		Request{Kind: Cas, Key: "x", Value: "new", Expected: "old"})
}
