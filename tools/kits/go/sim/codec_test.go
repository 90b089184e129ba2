// Tests that values survive a message, and that equal values get equal bytes.

package sim

import (
	"bytes"
	"fmt"
	"io"
	"math"
	"math/big"
	"net/netip"
	"net/url"
	"reflect"
	"strings"
	"testing"
	"testing/quick"
	"time"
	"unsafe"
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

func copyOf[T any](sent T) (got T) {
	Decode(Encode(sent), &got)
	return got
}

func expectToArrive[T any](t *testing.T, sent T) {
	t.Helper()
	if got := copyOf(sent); !reflect.DeepEqual(got, sent) {
		t.Errorf("got %#v, but sent %#v", got, sent)
	}
}

func TestRandomValuesArrive(t *testing.T) {
	type mixture struct {
		A int8
		B []int16
		C map[int32][]*float32
		D [3]struct{}
		E complex64
		F *complex128
		G [][2]string
		H map[bool][]byte
		I uintptr
	}
	arrives := func(sent mixture) bool { return reflect.DeepEqual(copyOf(sent), sent) }
	if err := quick.Check(arrives, nil); err != nil {
		t.Error(err)
	}
}

func TestPrivateFieldsArrive(t *testing.T) {
	type ballot struct {
		*embedded
		votes map[int]any
		err   error
		done  chan int
	}
	expectToArrive(t, ballot{&embedded{3}, map[int]any{1: ballot{}}, io.EOF, nil})
	expectToArrive(t, big.NewInt(-7))
	expectToArrive(t, []any{big.NewRat(1, 3), *big.NewInt(7)})
	if sent := netip.MustParseAddr("192.0.2.1"); copyOf(sent) != sent {
		t.Errorf("got %v", copyOf(sent))
	}
}

func TestFunctionsAndChannelsAreSkippedAtAnyDepth(t *testing.T) {
	type request struct {
		Call    func()
		done    chan int
		behind  *chan int
		list    []func()
		pair    [2]chan int
		waiters map[int]chan int
		boxed   []any
		term    int
	}
	with := func(call func(), done chan int) request {
		return request{call, done, &done, []func(){call}, [2]chan int{done},
			map[int]chan int{1: done}, []any{call, done, &request{done: done}}, 3}
	}
	sent, without := with(func() {}, make(chan int)), with(nil, nil)
	if got := copyOf(sent); !reflect.DeepEqual(got, without) {
		t.Errorf("got %#v", got)
	}
	sent.boxed = nil
	// Earlier versions gave these bytes to a request whose functions and channels were nil.
	if data := Encode(sent); !bytes.Equal(data, []byte{1, 2, 2, 2, 0, 6}) {
		t.Errorf("got the bytes %v", data)
	}
	target := request{done: make(chan int)}
	if Decode(Encode(sent), &target); target.done == nil || target.done == sent.done {
		t.Error("the target has lost its own channel")
	}
}

func TestNilAndEmptyStayApart(t *testing.T) {
	expectToArrive(t, everything{})
	expectToArrive(t, everything{Data: []byte{}, Votes: map[string][]int{}, Commands: []any{}})
	expectToArrive(t, []any{nil, (*tree)(nil), []int(nil)})
}

func TestTimesArriveWithTheirNeighbors(t *testing.T) {
	type deadline time.Time
	type lease struct {
		time.Time
		Term int
	}
	expectToArrive(t, lease{time.Unix(5, 6).In(time.FixedZone("odd", -61)), 7})
	if sent := deadline(time.Unix(-5, 6)); copyOf(sent) != sent {
		t.Errorf("got %v", copyOf(sent))
	}
}

func TestEncodeNamesACycle(t *testing.T) {
	first := &tree{}
	last := first
	for i := 0; i < 5000; i++ {
		first = &tree{Children: []*tree{first}}
	}
	expectToArrive(t, []*tree{first, first})
	last.Children = first.Children[0].Children
	expectPanic(t, "*sim.tree that contains itself", func() { Encode(first) })

	list, table := []any{1, nil}, map[int]any{}
	list[1] = list[:1]
	expectToArrive(t, list)
	list[1], table[1] = list, table
	expectPanic(t, "[]interface {} that contains itself", func() { Encode(list) })
	expectPanic(t, "map[int]interface {} that contains itself", func() { Encode(table) })
}

func TestEncodeRefusesTwoTypesOfOneName(t *testing.T) {
	outer := tree{}
	type tree struct{ Height int }
	expectPanic(t, "two types named sim.tree", func() { Encode([]any{outer, tree{}}) })
}

func TestCodecNamesItsMisuse(t *testing.T) {
	type request struct{ address unsafe.Pointer }
	somewhere := unsafe.Pointer(t)
	expectPanic(t, "sim.request.address can't hold a unsafe.P",
		func() { Encode(request{somewhere}) })
	expectPanic(t, "can't hold a unsafe.Pointer", func() { Encode([]unsafe.Pointer{somewhere}) })
	expectPanic(t, "can't hold a reflect.", func() { Encode([]any{reflect.TypeOf([]int{})}) })
	expectPanic(t, "a nil *sim.tree", func() { Encode((*tree)(nil)) })
	expectPanic(t, "a sim.tree, points to nothing", func() { Decode(nil, tree{}) })
	expectPanic(t, "holds no interface {}", func() { copyOf[any](0) })
	data := Encode(everything{Text: "long enough", Commands: []any{"put"}})
	for size := range data {
		expectPanic(t, "the data ends early", func() { Decode(data[:size], new(everything)) })
	}
}
