package printer

import (
	"context"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"go.bug.st/serial"
)

// A ticket is 55 kB of dots: 5 seconds at the usual speed and 14 at the least.
const usualBaud, leastBaud = 115200, 38400

// openSerial returns the printer at "PORT" or "PORT,BAUD".
func openSerial(target string) (*ESCPOS, error) {
	name, speed, given := strings.Cut(target, ",")
	baud, err := strconv.Atoi(strings.TrimSpace(speed))
	if !given {
		baud, err = usualBaud, nil
	}
	if err != nil || baud < leastBaud {
		return nil, fmt.Errorf("%q is no speed of at least %d; set the printer to %d and write serial:%s,%[3]d", speed, leastBaud, usualBaud, name)
	}
	return newESCPOS(name, func(context.Context) (wire, error) {
		port, err := serial.Open(name, &serial.Mode{BaudRate: baud})
		if err != nil {
			return nil, err
		}
		return &serialLine{Port: port, byteTime: 10 * time.Second / time.Duration(baud)}, nil
	}), nil
}

// serialLine adds deadlines to a serial port.
type serialLine struct {
	serial.Port
	byteTime        time.Duration
	readBy, writeBy time.Time
}

func (l *serialLine) SetReadDeadline(t time.Time) error  { l.readBy = t; return nil }
func (l *serialLine) SetWriteDeadline(t time.Time) error { l.writeBy = t; return nil }

func (l *serialLine) Read(b []byte) (int, error) {
	if err := l.SetReadTimeout(max(0, time.Until(l.readBy))); err != nil {
		return 0, err
	}
	n, err := l.Port.Read(b)
	if n == 0 && err == nil {
		err = os.ErrDeadlineExceeded
	}
	return n, err
}

// Write returns when the bytes have left, so that a status query does not wait behind them. Their
// time on the line is added to the deadline.
func (l *serialLine) Write(b []byte) (int, error) {
	done := make(chan error, 1)
	go func() {
		var err error
		for rest, n := b, 0; err == nil && len(rest) > 0; rest = rest[max(0, n):] {
			n, err = l.Port.Write(rest)
		}
		if err == nil {
			err = l.Drain()
		}
		done <- err
	}()
	select {
	case err := <-done:
		return len(b), err
	case <-time.After(time.Until(l.writeBy) + time.Duration(len(b))*l.byteTime):
		_ = l.ResetOutputBuffer()
		return 0, os.ErrDeadlineExceeded
	}
}
