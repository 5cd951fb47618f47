package journal

import (
	"encoding/binary"
	"hash/crc32"
)

// Frames start at sector boundaries, so that writing one never touches an earlier one, and scanning
// can resume after a damaged one.
const (
	sectorSize = 512
	headerSize = 48
	magic      = 0x6f6b6a31 // "okj1"
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// frame is one flushed write. It contains an operation, and records how far the store had got at
// that time. Its layout, in big-endian order, is:
//
//	offset  size  content
//	0       4     magic
//	4       4     checksum of everything from offset 8 to the end of the body
//	8       4     length of the body
//	12      4     zero
//	16      8     number
//	24      8     owner
//	32      8     moved
//	40      8     movedBefore
//	48            body, then zeros up to the next sector
type frame struct {
	number      uint64 // consecutive across both files
	owner       uint64 // see ownerNumber
	moved       uint64 // the log store held the content of all frames up to this number
	movedBefore uint64 // the value of moved before the store's last transaction, which a power cut may undo
	body        []byte // an encoded operation
}

// append appends the encoded frame to b.
func (f frame) append(b []byte) []byte {
	start := len(b)
	b = binary.BigEndian.AppendUint32(b, magic)
	b = append(b, 0, 0, 0, 0) // checksum, filled in below
	b = binary.BigEndian.AppendUint32(b, uint32(len(f.body)))
	b = append(b, 0, 0, 0, 0)
	for _, n := range []uint64{f.number, f.owner, f.moved, f.movedBefore} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	b = append(b, f.body...)

	binary.BigEndian.PutUint32(b[start+4:], crc32.Checksum(b[start+8:], castagnoli))
	return append(b, make([]byte, padding(len(b)-start))...)
}

// padding returns the number of bytes from offset n to the next sector boundary.
func padding(n int) int { return (sectorSize - n%sectorSize) % sectorSize }

// decodeFrame returns the frame at the start of b and its size with padding, or false if there is
// no intact frame. The body aliases b.
func decodeFrame(b []byte) (f frame, size int, ok bool) {
	if len(b) < headerSize || binary.BigEndian.Uint32(b) != magic {
		return f, 0, false
	}

	length := uint64(binary.BigEndian.Uint32(b[8:]))
	if length > uint64(len(b)-headerSize) {
		return f, 0, false
	}

	end := headerSize + int(length)
	if crc32.Checksum(b[8:end], castagnoli) != binary.BigEndian.Uint32(b[4:]) {
		return f, 0, false
	}

	field := func(i int) uint64 { return binary.BigEndian.Uint64(b[16+8*i:]) }
	f = frame{
		number:      field(0),
		owner:       field(1),
		moved:       field(2),
		movedBefore: field(3),
		body:        b[headerSize:end],
	}
	return f, min(end+padding(end), len(b)), true
}

// placedFrame is a frame and the file offset of its end.
type placedFrame struct {
	frame
	end int64
}

// scan returns every intact frame in a file, including leftovers from its previous use.
func scan(b []byte) []placedFrame {
	var found []placedFrame
	for at := 0; at < len(b); {
		f, size, ok := decodeFrame(b[at:])
		if !ok {
			at += sectorSize
			continue
		}
		at += size
		found = append(found, placedFrame{f, int64(at)})
	}
	return found
}
