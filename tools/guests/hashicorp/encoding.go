// Encodes the library's structs for the network and the disk.

package main

import (
	"bytes"

	"github.com/hashicorp/go-msgpack/codec"

	"whitewater/sim"
)

// mixesVersions is the same for all servers of a run. Two versions may have other fields, so they
// use MessagePack, as the library's NetworkTransport does. sim.Encode is faster.
var mixesVersions bool

var messagePack codec.MsgpackHandle

func encode(value any) []byte {
	if !mixesVersions {
		return sim.Encode(value)
	}
	var data []byte
	check(codec.NewEncoderBytes(&data, &messagePack).Encode(value))
	return data
}

// decode returns the bytes that follow the value. It fails if a field has another type in the other
// version.
func decode(data []byte, target any) (rest []byte, err error) {
	if !mixesVersions {
		return sim.Decode(data, target), nil
	}
	unread := bytes.NewBuffer(data)
	err = codec.NewDecoder(unread, &messagePack).Decode(target)
	return unread.Bytes(), err
}
