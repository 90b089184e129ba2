// The segments of streams, and the messages that carry them.

package tcp

import (
	"encoding/binary"
	"fmt"
	"net/netip"
	"strings"
)

// The flags of a segment
const (
	flagSYN   = 1 << iota // opens a stream
	flagFIN               // closes a stream, and takes up the position after the data
	flagRST               // aborts a stream
	flagProbe             // the sender wants an answer at once
	flagGap               // the sender has missed the data at `received`
)

// A segment has data for one stream, and the state of its sender. Positions count from 0.
type segment struct {
	flags uint64
	// The IDs of the two ends, which do the job of TCP's initial sequence numbers. No ID is used
	// twice, so a late copy of a request can't get into a new stream. A dialer begins with to = 0.
	from, to       uint64
	source, target netip.AddrPort

	position uint64 // the offset in the stream of the first byte of data
	sent     uint64 // the end of all that the sender has sent
	received uint64 // the end of what the sender has received without a gap
	limit    uint64 // the end of the sender's receive window
	data     []byte
}

func (g *segment) has(flags uint64) bool { return g.flags&flags != 0 }

// resetReply returns the RST with which a machine answers a segment for an unknown stream.
func (g *segment) resetReply() segment {
	return segment{flags: flagRST, from: g.to, to: g.from, source: g.target, target: g.source}
}

// encode joins segments into one message. Of their addresses, it sends only the ports, because the
// receiver knows both machines.
func encode(segments []segment) []byte {
	const usualHeader = 32
	size := 0
	for i := range segments {
		size += usualHeader + len(segments[i].data)
	}
	message := make([]byte, 0, size)
	for _, seg := range segments {
		for _, number := range [...]uint64{seg.flags, seg.from, seg.to, seg.position, seg.sent,
			seg.received, seg.limit, uint64(seg.source.Port()),
			uint64(seg.target.Port()), uint64(len(seg.data))} {
			message = binary.AppendUvarint(message, number)
		}
		message = append(message, seg.data...)
	}
	return message
}

// decode returns the first segment, which shares its data with the message. REQUIRES: the message
// comes from encode; the network changes no bytes.
func decode(message []byte, from, to uint64) (g segment, rest []byte) {
	var source, target, size uint64
	for _, field := range [...]*uint64{&g.flags, &g.from, &g.to, &g.position, &g.sent, &g.received,
		&g.limit, &source, &target, &size} {
		number, length := binary.Uvarint(message)
		*field, message = number, message[length:]
	}
	g.source = netip.AddrPortFrom(addressOf(from), uint16(source))
	g.target = netip.AddrPortFrom(addressOf(to), uint16(target))
	g.data = message[:size]
	return g, message[size:]
}

// describe returns a text such as "tcp 32768>2380 57 bytes, 2380>32771 close".
func describe(message []byte) string {
	const mostParts = 3
	var parts []string
	for len(message) > 0 {
		var g segment
		if g, message = decode(message, 0, 0); g.label() != "" {
			parts = append(parts, fmt.Sprint(g.source.Port(), ">", g.target.Port(), " ", g.label()))
		}
	}
	if len(parts) == 0 {
		return "tcp ack"
	} else if len(parts) > mostParts {
		parts = append(parts[:mostParts], fmt.Sprintf("and %d more", len(parts)-mostParts))
	}
	return "tcp " + strings.Join(parts, ", ")
}

// label describes the segment for a trace, such as "57 bytes". It returns "" for a bare ACK.
func (g *segment) label() (text string) {
	if text = fmt.Sprint(len(g.data), " bytes"); len(g.data) == 1 {
		text = "1 byte"
	}
	switch {
	case g.has(flagRST):
		return "reset"
	case g.has(flagSYN) && g.to == 0:
		text = "connect"
	case g.has(flagSYN):
		text = "accept"
	case g.has(flagFIN) && len(g.data) > 0:
		text += " and close"
	case g.has(flagFIN):
		text = "close"
	case len(g.data) > 0:
	case g.has(flagProbe):
		return "probe"
	case g.has(flagGap):
		return "gap"
	default:
		return ""
	}
	if g.has(flagProbe) {
		text += " again"
	}
	return text
}
