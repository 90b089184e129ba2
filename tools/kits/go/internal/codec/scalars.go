// Numbers and strings.

package codec

import (
	"encoding/binary"
	"reflect"
	"unsafe"
)

const (
	checkTheType = "; does the target have the type that Encode got?"
	endsEarly    = "sim.Decode: the data ends early" + checkTheType
)

func readNumber(in []byte) (number uint64, rest []byte) {
	number, size := binary.Uvarint(in)
	if size <= 0 {
		panic(endsEarly)
	}
	return number, in[size:]
}

func readSigned(in []byte) (number int64, rest []byte) {
	number, size := binary.Varint(in)
	if size <= 0 {
		panic(endsEarly)
	}
	return number, in[size:]
}

func split(in []byte, size uint64) (first, rest []byte) {
	if size > uint64(len(in)) {
		panic(endsEarly)
	}
	return in[:size], in[size:]
}

func appendText[T string | []byte](out []byte, text T) []byte {
	return append(binary.AppendUvarint(out, uint64(len(text))), text...)
}

func readText(in []byte) (text, rest []byte) {
	size, in := readNumber(in)
	return split(in, size)
}

func encodeString(out []byte, value unsafe.Pointer, _ cycleCheck) []byte {
	return appendText(out, *(*string)(value))
}

func decodeString(in []byte, value unsafe.Pointer) []byte {
	text, in := readText(in)
	*(*string)(value) = string(text)
	return in
}

// forNumber returns functions that encode the bits of a bool, an integer, or a float as a varint.
// Signed integers of 64 bits use zigzag encoding, because -1 would otherwise take ten bytes.
func forNumber(t reflect.Type) (encoder, decoder) {
	switch {
	case t.Size() == 1:
		return encodeBits[uint8], decodeBits[uint8]
	case t.Size() == 2:
		return encodeBits[uint16], decodeBits[uint16]
	case t.Size() == 4:
		return encodeBits[uint32], decodeBits[uint32]
	case reflect.Zero(t).CanInt():
		return encodeSigned, decodeSigned
	default:
		return encodeBits[uint64], decodeBits[uint64]
	}
}

type bits interface {
	uint8 | uint16 | uint32 | uint64
}

func encodeBits[T bits](out []byte, value unsafe.Pointer, _ cycleCheck) []byte {
	return binary.AppendUvarint(out, uint64(*(*T)(value)))
}

func decodeBits[T bits](in []byte, value unsafe.Pointer) []byte {
	number, in := readNumber(in)
	*(*T)(value) = T(number)
	return in
}

func encodeSigned(out []byte, value unsafe.Pointer, _ cycleCheck) []byte {
	return binary.AppendVarint(out, *(*int64)(value))
}

func decodeSigned(in []byte, value unsafe.Pointer) []byte {
	*(*int64)(value), in = readSigned(in)
	return in
}
