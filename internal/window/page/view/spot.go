package view

import (
	"image"

	"fyne.io/fyne/v2"

	"okienko/internal/ui/page"
	"okienko/widgets"
)

type spot struct {
	*widgets.Spot
	id string
}

// spot builds a picture with a point to place on it.
func (v *View) spot(b page.Block) *piece {
	s := take(&v.pool.allSpots, &v.pool.spots, func() *spot {
		s := &spot{}
		s.Spot = widgets.NewSpot(func(at image.Point) { v.send(page.Pointed{ID: s.id, Point: at}) })
		s.Keys, s.Reached = v.Key, func() { v.reveal(s.Spot) }
		return s
	})
	s.id = b.ID
	s.Set(v.say(b.Text), b.Image, b.Point)
	return &piece{
		kind: b.Kind, objects: []fyne.CanvasObject{s.Spot}, focus: s.Spot,
		place: func(x, y, width, height float32) {
			size := b.Image.Bounds().Size()
			scale := min(width/float32(size.X), height/float32(size.Y))
			place(s.Spot, x, y, scale*float32(size.X), scale*float32(size.Y))
		},
	}
}
