package flow

import "math"

// A number must be readable from the farthest bench. The smallest text size for that follows from
// the screen's diagonal, its resolution and the distance. If the board's zone beside content is too
// small for that size, the board takes the whole screen while a call is announced.

const (
	// capShare is the typeface's cap height as a fraction of the text size.
	capShare = 0.698
	// legibleShare is the height that subtends 0.7 degrees, as a fraction of the distance.
	legibleShare = 0.01222
	mmPerInch    = 25.4 // millimetres
)

// legibleSize returns the smallest text size readable from the farthest bench, in canvas pixels, or 0
// if the dimensions are unknown.
func (c Config) legibleSize() float32 {
	if c.Diagonal <= 0 {
		return 0
	}
	perMM := math.Hypot(float64(c.Width), float64(c.Height)) / (c.Diagonal * mmPerInch)
	return float32(c.Distance * legibleShare * perMM / capShare)
}

// ZoneTextSize returns the text size that n awaited numbers get at least, in a zone beside content.
// It is an estimate of the view's layout, and a test of the view checks it.
func ZoneTextSize(zone Resized, n int) float32 {
	const (
		sampleWidth    = 768  // a zone of this width...
		sampleTextSize = 180  // ...has room for numbers of this size
		heightShare    = 0.74 // the sum of the numbers' sizes, as a share of the zone's height
	)
	byWidth := zone.Width * sampleTextSize / sampleWidth
	return min(byWidth, zone.Height*heightShare/float32(max(n, 1)))
}

// isLegibleIn reports whether the awaited numbers can be read from the farthest bench in a zone.
func (m Model) isLegibleIn(zone Resized) bool {
	return m.config.legibleSize() <= ZoneTextSize(m.aboveMessage(zone), m.countAwaited())
}

// aboveMessage returns the part of a zone that the staff's message leaves, if there is a message.
func (m Model) aboveMessage(zone Resized) Resized {
	if m.messageText() != "" {
		const shareAboveMessage = 0.88
		zone.Height *= shareAboveMessage
	}
	return zone
}

func (m Model) countAwaited() (n int) {
	for _, c := range m.calls {
		if c.isAwaited(m.now) {
			n++
		}
	}
	return n
}
