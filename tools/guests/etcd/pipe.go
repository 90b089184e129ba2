// The protocol of tools/docs/adapters.md: frames and their fields.
package main

import (
	"bufio"
	"bytes"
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
	value := (*f)[:size:size]
	*f = (*f)[size:]
	return value
}

// A list is sent with its length. Each of its elements can have several fields.
type list []fields
type fields []interface{}

func encode(values ...interface{}) []byte {
	return fields(values).appendTo(nil)
}

func (values fields) appendTo(data []byte) []byte {
	number := binary.LittleEndian.AppendUint64
	for _, field := range values {
		switch value := field.(type) {
		case uint64:
			data = number(data, value)
		case int:
			data = number(data, uint64(value))
		case []byte:
			data = append(number(data, uint64(len(value))), value...)
		case string:
			data = append(number(data, uint64(len(value))), value...)
		case list:
			data = number(data, uint64(len(value)))
			for _, element := range value {
				data = element.appendTo(data)
			}
		default:
			panic("a field of an unknown type")
		}
	}
	return data
}

func writeFrame(letter byte, values ...interface{}) {
	data := fields(values).appendTo([]byte{letter})
	output.Write(binary.LittleEndian.AppendUint32(nil, uint32(len(data))))
	output.Write(data)
}

// trace adds each line that is written to it to the trace of the run.
type trace struct{}

func (trace) Write(line []byte) (int, error) {
	writeFrame('N', bytes.TrimSpace(line))
	return len(line), nil
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
