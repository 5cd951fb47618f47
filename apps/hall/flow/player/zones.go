package player

import (
	"image"
	"math"

	"okienko/office/signage"
)

// Beside content, the board has two fifths of the screen, or half while its list is long. A band
// below both takes height. Content is never scaled for either: it is laid out anew, as if for a
// smaller screen, so that its text stays legible.

// cropped returns a screen that is smaller by so many pixels.
func cropped(s signage.Screen, width, height int) signage.Screen {
	// The diagonal shrinks too, so that a pixel keeps its size in millimetres.
	p := &s.Panel
	wholeDiagonal := math.Hypot(float64(p.Width), float64(p.Height))
	p.Width = max(1, p.Width-width)
	p.Height = max(1, p.Height-height)
	p.Diagonal = max(1, int(float64(p.Diagonal)*math.Hypot(float64(p.Width), float64(p.Height))/wholeDiagonal))
	return s
}

// besideWideBoard returns the screen whose zone for content is half of s. It returns s if that has
// no board beside content, or is so nearly square that the board would move to another side.
func besideWideBoard(s signage.Screen) signage.Screen {
	const cropDivisor = 6 // three fifths of the remaining five sixths are a half
	smaller := cropped(s, s.Panel.Width/cropDivisor, 0)
	if s.Panel.Portrait() {
		smaller = cropped(s, 0, s.Panel.Height/cropDivisor)
	}

	if s.Settings.Layout != signage.Beside || smaller.Panel.Portrait() != s.Panel.Portrait() {
		return s
	}
	return smaller
}

// BoardZones returns the usual and the wide size of the board's zone. Both are the screen's size,
// without any band, unless content stands beside the board.
func (m Model) BoardZones() (usual, wide image.Point) {
	s := m.frame.Screen
	s.Panel = m.panel()
	if m.frame.Band.Kind != NoPicture {
		s = cropped(s, 0, m.config.BandHeight(s))
	}
	return boardBeside(s, s.Panel), boardBeside(besideWideBoard(s), s.Panel)
}

// boardBeside returns the size of what the content of s leaves of a whole panel.
func boardBeside(s signage.Screen, whole signage.Panel) image.Point {
	size := image.Pt(whole.Width, whole.Height)
	width, height := s.Zone()
	if width < size.X {
		size.X -= width
	} else if height < size.Y {
		size.Y -= height
	}
	return size
}
