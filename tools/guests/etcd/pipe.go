// The protocol of tools/docs/adapters.md: frames and their fields.
package main

import (
	"bufio"
	"encoding/binary"
	"io"
	"os"
)

var input, output = bufio.NewReader(os.Stdin), bufio.NewWriter(os.Stdout)

// frame holds the fields of a frame that are still to be read.
type frame []byte

// readFrame returns the letter of the next frame, or 0 if Whitewater has closed the pipe.
func readFrame() (byte, frame) {
	var size [4]byte
	if _, err := io.ReadFull(input, size[:]); err != nil {
		return 0, nil
	}
	data := make([]byte, binary.LittleEndian.Uint32(size[:]))
	if _, err := io.ReadFull(input, data); err != nil {
		return 0, nil
	}
	return data[0], data[1:]
}

// number returns the next field, or 0 if the frame has ended.
func (f *frame) number() uint64 {
	if len(*f) < 8 {
		return 0
	}
	value := binary.LittleEndian.Uint64(*f)
	*f = (*f)[8:]
	return value
}

func (f *frame) bytes() []byte {
	size := f.number()
	value := (*f)[:size]
	*f = (*f)[size:]
	return value
}

// writeFrame encodes fields of type uint64, []byte, string, and []uint64, which is a list.
func writeFrame(letter byte, fields ...interface{}) {
	data := []byte{letter}
	number := func(value uint64) {
		data = binary.LittleEndian.AppendUint64(data, value)
	}
	for _, field := range fields {
		switch value := field.(type) {
		case uint64:
			number(value)
		case []byte:
			number(uint64(len(value)))
			data = append(data, value...)
		case string:
			number(uint64(len(value)))
			data = append(data, value...)
		case []uint64:
			number(uint64(len(value)))
			for _, element := range value {
				number(element)
			}
		default:
			panic("a field of an unknown type")
		}
	}
	binary.Write(output, binary.LittleEndian, uint32(len(data)))
	output.Write(data)
}
