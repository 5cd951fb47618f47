package flow

import (
	"cmp"
	"math"
)

const (
	// capShare is the typeface's cap height as a fraction of the text size.
	capShare = 0.698
	// seen is the height that subtends 0.7 degrees, as a fraction of the distance.
	seen = 0.01222
	inch = 25.4 // millimetres
)

// legible returns the smallest text size readable from the farthest bench, in canvas pixels, or 0
// if the dimensions are unknown.
func (c Config) legible() float32 {
	if c.Diagonal <= 0 {
		return 0
	}
	perMM := math.Hypot(float64(c.Width), float64(c.Height)) / (c.Diagonal * inch)
	return float32(c.Distance * seen * perMM / capShare)
}

// MostTogether is the maximum number of calls announced at once.
const MostTogether = 3

// StackedTextSize gives the minimum text size of n stacked numbers, in 1080ths of the canvas. A test of
// the view checks it.
var StackedTextSize = [MostTogether + 1]float32{1: 320, 2: 180, 3: 125}

// together returns how many calls can be announced at once and stay legible from the farthest
// bench. A hall message reduces the height available.
func (m Model) together() int {
	c := m.config
	if c.Layout.Alone() {
		return 1
	}
	n := MostTogether
	for n > 1 && !m.legibleIn(cmp.Or(c.Area, Resized{c.Width, c.Height}), n) {
		n--
	}
	return n
}

// legibleIn reports whether n stacked numbers in an area can be read from the farthest bench.
func (m Model) legibleIn(area Resized, n int) bool {
	unit := area.Height / 1080
	if area.Height > area.Width {
		unit = min(area.Width/1080, area.Height/1920)
	}
	if m.messageText() != "" {
		unit *= 0.88
	}
	return m.config.legible() <= StackedTextSize[n]*unit
}
