package device

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"testing"
	"time"

	"okienko/sounds"
)

// childTask makes the test binary play instead of testing. The library opens a
// device once per process, so each test of the real one has its own process.
const childTask = "OKIENKO_TEST_SOUND"

func TestMain(m *testing.M) {
	if task := os.Getenv(childTask); task != "" {
		child(task)
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// child opens the device and plays the chime, then again for each byte of input but "?", and as a stream
// for "~". It prints one result per line and runs until its input is closed, so that the sound can drain.
func child(task string) {
	var p *Player
	chime := sounds.Chime()
	report("open", func() (err error) { p, err = Open(context.Background()); return err })
	if task == "again" {
		report("again", func() error { _, err := Open(context.Background()); return err })
	}
	for input := make([]byte, 1); ; {
		switch input[0] {
		case '?':
		case '~':
			report("play", func() error { return p.Stream(context.Background(), bytes.NewReader(chime.Bytes())) })
		default:
			report("play", func() error { return p.Play(context.Background(), chime) })
		}
		state := p.State()
		fmt.Printf("state on=%v,%s 0\n", state.On, state.Reason)
		if _, err := io.ReadFull(os.Stdin, input); err != nil {
			return
		}
	}
}

// report runs do and prints its outcome and duration in milliseconds.
func report(what string, do func() error) {
	from := time.Now()
	err := do()
	fmt.Println(what, outcome(err), time.Since(from).Milliseconds())
}

func outcome(err error) string {
	var off *Error
	switch {
	case err == nil:
		return "ok"
	case errors.As(err, &off):
		return string(off.Reason)
	default:
		return "error"
	}
}
