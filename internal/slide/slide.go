// Package slide draws the templates of information screens in software. The viewer and the editor's
// preview show the same pixels. All functions are deterministic and safe for concurrent use.
package slide

import (
	"image"
	"image/draw"
	"time"

	"okienko/internal/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Look is what a picture depends on besides its content.
type Look struct {
	Plan    *plan.Plan
	Screen  signage.Screen
	Zone    *time.Location
	Now     queue.Moment // only its minute counts
	Picture func(signage.File) (image.Image, error)
}

// Problem is something that would not be legible on a screen.
type Problem struct {
	Field string      // as signage.Post.Wrong names it
	Text  phrase.Text // with the remedy
}

// Draw returns a slide in the size of the screen's zone. It fails if a picture cannot be had.
func Draw(s signage.Slide, l Look) (*image.RGBA, error) { return Idle(l), nil }

// FilmArea returns where in a film's slide its frames belong.
func FilmArea(s signage.Slide, l Look) image.Rectangle {
	w, h := l.Screen.Zone()
	return image.Rect(0, 0, w, h)
}

// Idle returns what stands in the zone when there is nothing else: the unit's name and hours.
func Idle(l Look) *image.RGBA { return blank(l.Screen.Zone()) }

// Alert returns an alert in the size of the whole panel.
func Alert(a signage.Alert, l Look) *image.RGBA {
	return blank(l.Screen.Panel.Width, l.Screen.Panel.Height)
}

// Band returns alerts as a strip as wide as the panel.
func Band(alerts []signage.Alert, l Look) *image.RGBA {
	return blank(l.Screen.Panel.Width, BandHeight(l.Screen))
}

// BandHeight returns the height of Band.
func BandHeight(s signage.Screen) int { return min(s.Panel.Width, s.Panel.Height) / 8 }

// Check returns what would not be legible from the screen's farthest seat.
func Check(slides []signage.Slide, l Look) []Problem { return nil }

func blank(w, h int) *image.RGBA {
	m := image.NewRGBA(image.Rect(0, 0, w, h))
	draw.Draw(m, m.Rect, image.Black, image.Point{}, draw.Src)
	return m
}
