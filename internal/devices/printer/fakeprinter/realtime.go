package fakeprinter

import "bytes"

// Bits of the answers to DLE EOT: those always set, and the fault flags.
const (
	fixed       = 0x12
	offlineBit  = 0x08
	coverBit    = 0x04
	stoppedBit  = 0x20
	cutterBit   = 0x08
	hotBit      = 0x40
	anErrorBit  = 0x40
	nearEndBits = 0x0c
	endedBits   = 0x60
)

// forget is DLE DC4 8, which clears the buffer.
const forget = "\x10\x14\x08\x01\x03\x14\x01\x06\x02\x08"

// forgot is the answer to forget.
const forgot = "\x37\x25\x00"

// listener scans all input for real-time commands, including image data, as real printers do
// before parsing.
type listener struct{ last []byte }

// hear consumes a byte. It returns the number of the status query that the byte completes, or 0,
// and whether it completes a forget command.
func (l *listener) hear(b byte) (question byte, clear bool) {
	l.last = append(l.last, b)
	l.last = l.last[max(0, len(l.last)-len(forget)):]
	if bytes.HasSuffix(l.last, []byte{0x10, 0x04, b}) && b >= 1 && b <= 4 {
		question = b
	}
	return question, string(l.last) == forget
}

// answer returns the reply to a status query.
func (s Status) answer(question byte) byte {
	b := byte(fixed)
	set := func(on bool, bits byte) {
		if on {
			b |= bits
		}
	}
	switch question {
	case 1:
		set(!s.prints(), offlineBit)
	case 2:
		set(s.CoverOpen, coverBit)
		set(s.PaperOut, stoppedBit)
		set(s.Fault || s.Hot, anErrorBit)
	case 3:
		set(s.Fault, cutterBit)
		set(s.Hot, hotBit)
	case 4:
		set(s.PaperLow || s.PaperOut, nearEndBits)
		set(s.PaperOut, endedBits)
	}
	return b
}
