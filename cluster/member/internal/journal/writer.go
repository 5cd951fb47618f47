package journal

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
)

// frameWriter appends frames to the active file. When that file is full, it continues at the start
// of the other one. Journal.writeMu guards it.
type frameWriter struct {
	owner  uint64
	size   int64 // the size of each file
	files  [2]file
	last   [2]uint64 // the number of the newest frame in each file
	active int       // the index of the file that is being written
	end    int64     // the offset of the next write
	number uint64    // the number of the last frame written

	// How far the store has got, as frame numbers. A frame is "moved" once the store has its content.
	// A power cut may undo the store's last transaction, so only movedBefore is safe. A file may be
	// overwritten only once that is also on disk, so noted <= movedBefore <= moved.
	moved       uint64 // the store has all frames up to this one
	movedBefore uint64 // the value of moved before the store's last transaction
	noted       uint64 // the value of movedBefore in the last frame on disk

	values       []value // the latest value of each key; see rememberValue
	buffer, body []byte  // reused by encode
	writeErr     error   // set after a failed write, when the disk's content is unknown; fails all later writes
}

// open opens both files, and prepares to write after the last frame of h.
func (w *frameWriter) open(cfg Config, h History) error {
	w.owner = ownerNumber(cfg.Owner)
	w.size = cfg.Size
	w.active = h.file
	w.end = h.end
	w.last = h.newest
	w.number = h.last().number

	w.moved = w.number // Open has just brought everything into the store
	_, w.movedBefore = h.progress()
	w.noted = w.movedBefore

	for i, path := range Files(cfg.Dir) {
		err := lengthen(path, cfg.Size)
		if err == nil {
			w.files[i], err = cfg.open(path)
		}
		if err != nil {
			return fmt.Errorf("open the journal %s: %w", path, errors.Join(err, w.close()))
		}
	}
	return nil
}

func (w *frameWriter) close() error {
	var errs []error
	for _, f := range w.files {
		if f != nil {
			errs = append(errs, f.Close())
		}
	}
	return errors.Join(errs...)
}

// rememberValue records the latest value of a key. Each file begins with all these values, so that
// overwriting the other file loses none.
func (w *frameWriter) rememberValue(v value) {
	i := slices.IndexFunc(w.values, func(known value) bool { return bytes.Equal(known.key, v.key) })
	if i < 0 {
		w.values = append(w.values, v)
		return
	}
	w.values[i] = v
}

// encode encodes an operation as the next frame, in a reused buffer.
func (w *frameWriter) encode(o operation) []byte {
	w.body = o.append(w.body[:0])
	f := frame{
		w.number + 1,
		w.owner,
		w.moved,
		w.movedBefore,
		w.body,
	}
	w.buffer = f.append(w.buffer[:0])
	return w.buffer
}

// fits reports whether a frame and a following note fit into the rest of the file. At the start of
// a file any frame fits, extending the file if needed.
func (w *frameWriter) fits(frame []byte) bool {
	return w.end == 0 || w.end+int64(len(frame)+sectorSize) <= w.size
}

// mayWrite reports whether write can be called for an operation without making room first. That is
// so if the operation fits, if the other file can be overwritten, or if the write will fail anyway.
func (w *frameWriter) mayWrite(o operation) bool {
	return w.writeErr != nil || w.otherIsFree() || w.fits(w.encode(o))
}

// otherIsFree reports whether the inactive file can be overwritten: a frame on disk records that
// the store has all its content, even without the store's last transaction.
func (w *frameWriter) otherIsFree() bool { return w.last[1-w.active] <= w.noted }

// writeNote writes a frame that only records the store's progress.
func (w *frameWriter) writeNote() error { return w.flush(w.encode(operation{kind: opNote})) }

// write appends the frame of an operation and flushes it. If the frame does not fit, write begins to
// overwrite the other file, so the caller must have checked mayWrite.
func (w *frameWriter) write(o operation) error {
	for _, v := range o.values {
		w.rememberValue(v)
	}

	frame := w.encode(o)
	if !w.fits(frame) {
		w.active = 1 - w.active
		w.end = 0
	} else if w.end > 0 {
		return w.flush(frame)
	}

	// This is the start of a file. The values go first, so the operation is encoded again with
	// the next frame number.
	if len(w.values) > 0 {
		if err := w.flush(w.encode(operation{kind: opSet, values: w.values})); err != nil {
			return err
		}
	}
	return w.flush(w.encode(o))
}

// flush writes an encoded frame at the end of the active file, and syncs the file.
func (w *frameWriter) flush(frame []byte) error {
	if w.writeErr != nil {
		return w.writeErr
	}

	_, err := w.files[w.active].WriteAt(frame, w.end)
	if err == nil {
		err = w.files[w.active].Sync()
	}
	if err != nil {
		w.writeErr = err
		return err
	}

	w.number = w.number + 1
	w.noted = w.movedBefore
	w.end += int64(len(frame))
	w.last[w.active] = w.number
	return nil
}

// markMoved records that everything up to frame is in the store.
func (w *frameWriter) markMoved(frame uint64) {
	if frame > w.moved {
		w.movedBefore = w.moved
		w.moved = frame
	}
}
