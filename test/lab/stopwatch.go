package lab

import (
	"bytes"
	"context"
	"fmt"
	"image/color"
	"io"
	"os"
	"os/exec"
	"slices"
	"time"
)

// Stopwatch times a screen's response to input. It starts no program while it runs, and looks at the
// screen about once a millisecond, which is the error of its times.
type Stopwatch struct {
	input  io.Writer // an xdotool that waits for commands
	screen *os.File
	layout dumpLayout
}

// Stopwatch returns a stopwatch that lasts until ctx is done.
func (d *Display) Stopwatch(ctx context.Context) (*Stopwatch, error) {
	if _, err := d.screen.update(); err != nil {
		return nil, err
	}
	layout, err := layoutOf(d.screen.dump)
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, "xdotool", "-")
	cmd.Env = slices.Concat(d.lab.env, d.Env())
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	screen, err := os.Open(d.screen.path)
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		screen.Close()
		return nil, err
	}
	go func() {
		_ = cmd.Wait() // it ends only by being killed
		screen.Close()
	}()
	return &Stopwatch{input, screen, layout}, nil
}

// Hold puts a finger on a point.
func (s *Stopwatch) Hold(x, y int) error { return s.send("mousemove %d %d mousedown 1", x, y) }

// Lift ends a Hold.
func (s *Stopwatch) Lift() error { return s.send("mouseup 1") }

// Key presses a key by its X name.
func (s *Stopwatch) Key(name string) error { return s.send("key --delay 0 %s", name) }

func (s *Stopwatch) send(command string, args ...any) error {
	_, err := fmt.Fprintf(s.input, command+"\n", args...)
	return err
}

// Change is a new state of the screen.
type Change struct {
	After time.Duration // since the input
	rows  []byte
}

// Count returns how many of the sampled pixels have a colour.
func (c Change) Count(of color.NRGBA) (n int) {
	for p := range slices.Chunk(c.rows, 4) {
		if p[0] == of.B && p[1] == of.G && p[2] == of.R {
			n++
		}
	}
	return n
}

// Time calls act and returns the screen's changes, at least one, until it has been still for a while.
func (s *Stopwatch) Time(act func() error, still time.Duration) (changes []Change, err error) {
	before, err := s.sample(nil)
	if err != nil {
		return nil, err
	}
	now, began := slices.Clone(before), time.Now()
	if err := act(); err != nil {
		return nil, err
	}
	for until := answersIn; time.Since(began) < until; time.Sleep(time.Millisecond / 2) {
		if now, err = s.sample(now); err != nil {
			return nil, err
		}
		if after := time.Since(began); !bytes.Equal(now, before) {
			before, until = slices.Clone(now), after+still
			changes = append(changes, Change{after, before})
		}
	}
	if len(changes) == 0 {
		return nil, fmt.Errorf("waited for the screen to respond: %w", errTimeout)
	}
	return changes, nil
}

// sampledEvery is the distance of the rows that are looked at: less than the height of a digit.
const sampledEvery = 12

// sample reads rows of the screen into a buffer, which may be nil.
func (s *Stopwatch) sample(rows []byte) ([]byte, error) {
	l := s.layout
	if rows == nil {
		rows = make([]byte, l.high/sampledEvery*l.row)
	}
	for i := range l.high / sampledEvery {
		if _, err := s.screen.ReadAt(rows[i*l.row:][:l.row], int64(l.start+i*sampledEvery*l.row)); err != nil {
			return nil, err
		}
	}
	return rows, nil
}
