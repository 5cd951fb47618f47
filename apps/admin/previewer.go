package main

import (
	"context"
	"image"
	"time"

	"golang.org/x/image/draw"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/screens"
	"okienko/internal/signage/media"
	"okienko/internal/signage/slide"
	"okienko/internal/window/apploop"
	"okienko/office/signage"
)

// previewer draws previews away from the toolkit's thread. Of the requests that arrive while it
// draws, only the last is drawn.
type previewer struct {
	fetch    func(context.Context, signage.File) ([]byte, error)
	asked    chan content.Draw
	pictures map[signage.File]image.Image // of the last preview, which the next one mostly repeats
}

const (
	previewSide  = 1100 // pixels; no column is wider
	fetchTimeout = 10 * time.Second
)

func newPreviewer(fetch func(context.Context, signage.File) ([]byte, error)) *previewer {
	return &previewer{fetch: fetch, asked: make(chan content.Draw, 1)}
}

// ask replaces the waiting request. Only one goroutine may call it.
func (p *previewer) ask(d content.Draw) { apploop.Replace(p.asked, d) }

func (p *previewer) run(ctx context.Context, tell func(content.Drawn)) {
	for {
		select {
		case <-ctx.Done():
			return
		case d := <-p.asked:
			tell(p.draw(ctx, d))
		}
	}
}

func (p *previewer) draw(ctx context.Context, d content.Draw) content.Drawn {
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()
	look := slide.Look{Plan: d.Plan, Screen: d.Screen, Zone: d.Zone, Now: d.Now, Picture: p.loader(ctx)}
	drawn := content.Drawn{Tag: d.Tag}
	var picture image.Image
	var err error
	if d.Slide == nil {
		picture, err = look.Picture(d.Plain)
	} else {
		picture, err = slide.Draw(*d.Slide, look)
	}
	if err == nil {
		drawn.Image = reduced(picture)
	}
	for _, h := range d.Checks {
		look.Screen = h.Screen
		for _, problem := range slide.Check(h.Slides, look) {
			drawn.Problems = append(drawn.Problems, content.Problem{Screen: h.Screen.ID, Text: problem.Text})
		}
	}
	return drawn
}

// drawAlert does not wait its turn behind previews, which may be fetching pictures.
func drawAlert(d screens.Draw) screens.Drawn {
	look := slide.Look{Plan: d.Plan, Screen: d.Screen, Zone: d.Zone, Now: d.Alert.From}
	drawn := screens.Drawn{Image: reduced(slide.Alert(d.Alert, look)), Caution: slide.CheckAlert(d.Alert, look)}
	checked := map[signage.Panel]bool{d.Screen.Panel: true}
	for _, look.Screen = range d.Others {
		if panel := look.Screen.Panel; drawn.Caution.Empty() && !checked[panel] {
			drawn.Caution, checked[panel] = slide.CheckAlert(d.Alert, look), true
		}
	}
	return drawn
}

// loader returns the source of one preview's pictures. It forgets those that the preview does not use.
func (p *previewer) loader(ctx context.Context) func(signage.File) (image.Image, error) {
	last := p.pictures
	p.pictures = map[signage.File]image.Image{}
	return func(f signage.File) (image.Image, error) {
		for _, known := range []map[signage.File]image.Image{p.pictures, last} {
			if picture := known[f]; picture != nil {
				p.pictures[f] = picture
				return picture, nil
			}
		}
		data, err := p.fetch(ctx, f)
		if err != nil {
			return nil, err
		}
		picture, err := media.DecodePicture(data)
		if err == nil {
			p.pictures[f] = picture
		}
		return picture, err
	}
}

// reduced scales a picture down to previewSide, so that the toolkit's thread need not.
func reduced(m image.Image) image.Image {
	size := m.Bounds().Size()
	longer := max(size.X, size.Y)
	if longer <= previewSide {
		return m
	}
	small := image.NewRGBA(image.Rect(0, 0, max(1, size.X*previewSide/longer), max(1, size.Y*previewSide/longer)))
	draw.BiLinear.Scale(small, small.Rect, m, m.Bounds(), draw.Src, nil)
	return small
}
