// Tests the codec for MIT's lab. Package sim tests the exact one.

package codec

import (
	"math/big"
	"reflect"
	"testing"
)

func TestLikeGobLeavesOutWhatGobLeavesOut(t *testing.T) {
	type message struct {
		Term    *big.Int
		private int
		Entries []int
		Done    chan int
		Call    func()
	}
	sent := message{big.NewInt(7), 2, []int{}, make(chan int), func() {}}
	var got message
	LikeGob.Decode(LikeGob.Encode(sent), &got)
	if !reflect.DeepEqual(got, message{Term: sent.Term}) {
		t.Errorf("got %+v", got)
	}
}
