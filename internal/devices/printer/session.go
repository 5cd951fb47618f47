package printer

import (
	"context"
	"errors"
	"net"
	"os"
	"slices"
	"time"

	"okienko/internal/devices/ticket"
	"okienko/internal/status/printerstate"
)

// session is one connection to a printer, for one job or status query.
type session struct {
	conn          wire
	printer       *ESCPOS
	ended         func() error // the Err method of the caller's context
	release       func() bool
	fenced        bool          // the fence was answered
	cools         bool          // the head was too hot at the last query
	forced        bool          // forced transmission is on
	answerTimeout time.Duration // timeout for one answer
}

// newSession returns a session whose connection closes when ctx is done, interrupting any read or write.
func (p *ESCPOS) newSession(ctx context.Context, conn wire) *session {
	release := context.AfterFunc(ctx, func() { conn.Close() })
	return &session{conn: conn, printer: p, ended: ctx.Err, release: release, answerTimeout: answerTime}
}

func (l *session) close() {
	l.release()
	if l.forced {
		setForcedTransmission(l.printer.address, 0)
	}
	l.conn.Close()
	l.printer.turn <- struct{}{}
}

// ready returns an error if the printer cannot print, before any paper is wasted.
func (l *session) ready() error {
	l.forgetOld()
	c, err := l.ask()
	if err != nil {
		return l.failed("ask", conditionOfIOError(err), err)
	}
	if !c.CanPrint() {
		return l.failed("ask", c, nil)
	}
	return nil
}

// deliver prints the ticket. On failure it discards both unsent data and the printer's buffer, so
// that the ticket cannot come out later for someone else.
func (l *session) deliver(r *ticket.Raster) *Error {
	l.dropOnClose(true)
	if err := l.tidy(); err != nil {
		return err
	}
	err := l.send(r)
	if err == nil {
		err = l.finish(drainTime(r.Height))
	}
	if err != nil {
		l.printer.bufferDirty, l.printer.torn = true, true
		l.forgetOld()
		return err
	}
	l.dropOnClose(false)
	return nil
}

// dropOnClose sets whether closing the connection discards unsent data.
func (l *session) dropOnClose(drop bool) {
	if c, ok := l.conn.(*net.TCPConn); ok {
		c.SetLinger(map[bool]int{true: 0, false: -1}[drop])
	}
}

// forgetOld clears a failed ticket from the printer's buffer.
func (l *session) forgetOld() {
	if !l.printer.bufferDirty || l.write(forget, answerTime) != nil || l.printer.Silent {
		return
	}
	for _, want := range forgot {
		if _, err := l.await(func(b byte) bool { return b == want }); err != nil {
			return
		}
	}
	l.printer.bufferDirty, l.fenced = false, false
}

// tidy cuts off the remains of a failed ticket, so that the next one is separate.
func (l *session) tidy() *Error {
	if !l.printer.torn {
		return nil
	}
	rest := slices.Concat(reset, l.printer.Cut)
	if l.printer.bufferDirty { // its buffer could not be cleared
		rest = slices.Concat(filler, rest)
	}
	if err := l.write(rest, bandTime); err != nil {
		return l.failed("send", l.reason(err), err)
	}
	l.printer.bufferDirty, l.printer.torn = false, false
	return nil
}

// send writes the ticket's commands. If the printer stops accepting data, send queries its status,
// because "no paper" helps more than "timeout".
func (l *session) send(r *ticket.Raster) *Error {
	for _, piece := range encode(r, l.printer.Model) {
		if err := l.write(piece, bandTime); err != nil {
			return l.failed("send", l.reason(err), err)
		}
	}
	return nil
}

func (l *session) reason(cause error) Condition {
	if conditionOfIOError(cause) == printerstate.Busy {
		l.force()
		if c, err := l.ask(); err == nil && !c.CanPrint() {
			return c
		}
	}
	return conditionOfIOError(cause)
}

// conditionOfIOError returns the condition for an I/O error. A timeout means Busy: a printer that is off or
// unplugged would not have accepted the connection.
func conditionOfIOError(cause error) Condition {
	if errors.Is(cause, os.ErrDeadlineExceeded) {
		return printerstate.Busy
	}
	return printerstate.NoAnswer
}

// force turns on forced transmission to a busy printer and reports whether this call turned it on.
func (l *session) force() bool {
	if l.forced || l.ended() != nil {
		return false
	}
	l.forced = setForcedTransmission(l.printer.address, 1)
	return l.forced
}

// finish waits for the fence while polling the status. Clones that ignore the fence are assumed to
// have finished after drain.
func (l *session) finish(drain time.Duration) *Error {
	if l.printer.Silent {
		return nil
	}
	if err := l.write(fence, bandTime); err != nil {
		return l.failed("finish", l.reason(err), err)
	}
	l.answerTimeout += drain // the first query queues behind the image
	for end := time.Now().Add(drain); ; l.answerTimeout = answerTime {
		fenced := l.fenced // read first: the final status must follow the fence
		c, err := l.ask()
		if err != nil {
			return l.failed("finish", conditionOfIOError(err), err)
		}
		if !c.CanPrint() {
			return l.failed("finish", c, nil)
		}
		if l.cools {
			end = time.Now().Add(drain)
		}
		if fenced || time.Now().After(end) {
			return nil
		}
		l.pause()
	}
}

// pause waits up to pollTime for the fence's answer.
func (l *session) pause() {
	end := time.Now().Add(pollTime)
	for !l.fenced {
		if _, err := l.read(end); err != nil {
			return
		}
	}
}

// ask sends the four status queries in turn and returns the condition.
func (l *session) ask() (Condition, error) {
	if l.printer.Silent {
		return printerstate.Unknown, nil
	}
	var answers [questions]byte
	for i := range answers {
		if err := l.write(question(byte(i+1)), answerTime); err != nil {
			return printerstate.NoAnswer, err
		}
		b, err := l.await(isAnswer)
		if err != nil {
			return printerstate.NoAnswer, err
		}
		answers[i] = b
	}
	l.cools = coolsDown(answers)
	return conditionFrom(answers), nil
}

// await reads until a byte satisfies isAnswer. On a timeout it tries forced transmission and waits
// once more.
func (l *session) await(isAnswer func(byte) bool) (byte, error) {
	for end := time.Now().Add(l.answerTimeout); ; {
		b, err := l.read(end)
		switch {
		case err == nil && isAnswer(b):
			return b, nil
		case err != nil && (conditionOfIOError(err) != printerstate.Busy || !l.force()):
			return b, err
		case err != nil:
			end = time.Now().Add(l.answerTimeout)
		}
	}
}

// read reads one byte and records whether it answers the fence.
func (l *session) read(end time.Time) (byte, error) {
	var b [1]byte
	if err := l.conn.SetReadDeadline(end); err != nil {
		return 0, err
	}
	if _, err := l.conn.Read(b[:]); err != nil {
		return 0, err
	}
	if isFence(b[0]) {
		l.fenced = true
	}
	return b[0], nil
}

func (l *session) write(data []byte, within time.Duration) error {
	if err := l.conn.SetWriteDeadline(time.Now().Add(within)); err != nil {
		return err
	}
	_, err := l.conn.Write(data)
	return err
}

// failed builds an Error. A context error takes precedence, since the closed connection is then
// only its symptom.
func (l *session) failed(op string, c Condition, cause error) *Error {
	if ended := l.ended(); ended != nil {
		c, cause = printerstate.Unknown, ended
	}
	return newError(l.printer.address, op, c, cause)
}
