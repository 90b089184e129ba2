// Tests that values survive a message, and that equal values get equal bytes.

package sim

import (
	"bytes"
	"fmt"
	"math"
	"net/url"
	"reflect"
	"strings"
	"testing"
	"time"
)

type tree struct {
	Value    int8
	Children []*tree
}

type embedded struct{ Term uint64 }

type everything struct {
	embedded
	Flag      bool
	Low, High int64
	Ratio     float64
	Text      string
	Data      []byte
	Pair      [2]uint16
	Votes     map[string][]int
	Root      *tree
	Commands  []any
	At        time.Time
	Address   url.URL // its MarshalBinary needs a pointer
}

func expectPanic(t *testing.T, words string, call func()) {
	t.Helper()
	defer func() {
		t.Helper()
		if reason := fmt.Sprint(recover()); !strings.Contains(reason, words) {
			t.Errorf("expected a panic with %q, but got %s", words, reason)
		}
	}()
	call()
}

func TestDecodeReturnsWhatEncodeGot(t *testing.T) {
	sent := everything{embedded{math.MaxUint64}, true, math.MinInt64, math.MaxInt64, -0.5, "ä\x00",
		[]byte{0, 255}, [2]uint16{1, 65535}, map[string][]int{"a": {-1}, "": nil},
		&tree{-128, []*tree{nil, {Value: 1}}}, []any{nil, 7, "put", &tree{Value: 2}, embedded{3}},
		time.Unix(5, 6).UTC(), url.URL{Scheme: "raft", User: url.User("n1"), Host: "cluster"}}
	for _, data := range [][]byte{Encode(sent), Encode(&sent)} {
		var got everything
		if rest := Decode(data, &got); len(rest) > 0 || !reflect.DeepEqual(got, sent) {
			t.Errorf("got %+v and the rest %v, but sent %+v", got, rest, sent)
		}
	}
}

func TestDecodeOverwritesTheTargetAndSharesNoMemory(t *testing.T) {
	got := everything{Flag: true, Text: "old", Root: &tree{}, Commands: []any{1}}
	data := Encode(everything{Data: []byte("new")})
	Decode(data, &got)
	copy(data, make([]byte, len(data)))
	if got.Flag || got.Text != "" || got.Root != nil || got.Commands != nil ||
		string(got.Data) != "new" {
		t.Errorf("got %+v", got)
	}
}

func TestDecodeReturnsTheBytesThatFollow(t *testing.T) {
	var first string
	var second int
	rest := Decode(Decode(append(append(Encode("a"), Encode(-2)...), 9), &first), &second)
	if first != "a" || second != -2 || !bytes.Equal(rest, []byte{9}) {
		t.Errorf("got %q, %d, and %v", first, second, rest)
	}
}

func TestEqualMapsGetEqualBytes(t *testing.T) {
	up, down := map[int]int{}, map[int]int{}
	for i := 0; i < 100; i++ {
		up[i], down[99-i] = i, 99-i
	}
	if !bytes.Equal(Encode(up), Encode(down)) {
		t.Error("the bytes depend on the order of the map")
	}
}

func TestEncodeLeavesOutWhatGobLeavesOut(t *testing.T) {
	type message struct {
		Term    int
		private int
		Done    chan int
		Call    func()
	}
	var got message
	Decode(Encode(message{1, 2, make(chan int), func() {}}), &got)
	if !reflect.DeepEqual(got, message{Term: 1}) {
		t.Errorf("got %+v", got)
	}
}

func TestCodecNamesItsMisuse(t *testing.T) {
	expectPanic(t, "can't hold a chan int", func() { Encode([]chan int{}) })
	data := Encode(everything{Text: "long enough", Commands: []any{"put"}})
	for size := range data {
		expectPanic(t, "the data ends early", func() { Decode(data[:size], new(everything)) })
	}
}
