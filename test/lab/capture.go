package lab

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"image"
	"os"
	"time"
)

// capture is a screen capture with cached OCR results, since polling reads the same screen
// repeatedly.
type capture struct {
	memory  []byte // raw Xvfb framebuffer
	picture *image.RGBA
	words   []word // nil until read
	primary []word // those on the main action's button
}

// answersIn is how long a busy window may take to react to input.
const answersIn = 2 * time.Second

// settledFor is longer than a window takes to draw.
const settledFor = 100 * time.Millisecond

// look captures the screen. After input it waits for the window to react, so that callers do not
// press again too early. It returns the previous capture if nothing has changed.
func (d *Display) look(ctx context.Context) (*capture, error) {
	memory, err := os.ReadFile(d.memory)
	for err == nil && d.seen != nil && bytes.Equal(memory, d.seen.memory) {
		if time.Since(d.acted) > answersIn {
			return d.seen, nil
		}
		memory, err = d.after(ctx, settledFor)
	}
	// Wait for the redraw to finish, but no longer than a second.
	for range time.Second / settledFor {
		before := memory
		if memory, err = d.after(ctx, settledFor); err != nil {
			return nil, err
		}
		if bytes.Equal(before, memory) {
			break
		}
	}
	picture, err := fromDump(memory)
	if err != nil {
		return nil, fmt.Errorf("look at the screen %s: %w", d.name, err)
	}
	if !d.acted.IsZero() {
		d.acted, d.responded = time.Time{}, time.Now()
	}
	d.seen = &capture{memory: memory, picture: picture}
	return d.seen, nil
}

// after waits for t and returns the framebuffer.
func (d *Display) after(ctx context.Context, t time.Duration) ([]byte, error) {
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(t):
		return os.ReadFile(d.memory)
	}
}

// fromDump decodes an X window dump, Xvfb's framebuffer format: a header, a palette, and four
// bytes per pixel.
func fromDump(dump []byte) (*image.RGBA, error) {
	const numbers = 25
	if len(dump) < 4*numbers {
		return nil, fmt.Errorf("%d bytes are no window dump", len(dump))
	}
	var header [numbers]int
	for n := range header {
		header[n] = int(binary.BigEndian.Uint32(dump[4*n:]))
	}
	size, wide, high, bits, row, colours := header[0], header[4], header[5], header[11], header[12], header[19]
	start := size + 12*colours
	if bits != 32 || row < 4*wide || len(dump) < start+row*high {
		return nil, fmt.Errorf("a window dump of %dx%d points of %d bits in %d bytes cannot be read", wide, high, bits, len(dump))
	}
	picture := image.NewRGBA(image.Rect(0, 0, wide, high))
	for y := range high {
		from, to := dump[start+y*row:], picture.Pix[y*picture.Stride:]
		for x := 0; x < 4*wide; x += 4 {
			to[x], to[x+1], to[x+2], to[x+3] = from[x+2], from[x+1], from[x], 255
		}
	}
	return picture, nil
}
