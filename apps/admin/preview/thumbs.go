package preview

import (
	"cmp"
	"context"
	"image"
	"slices"
	"time"

	"okienko/apps/admin/flow/content"
	"okienko/internal/signage/slide"
	"okienko/office/plan"
	"okienko/office/signage"
)

// ThumbRenderer draws thumbnails, one at a time.
type ThumbRenderer struct {
	pictures pictureCache
	requests chan []content.ThumbSpec
}

const (
	thumbLayoutSide  = 768             // in pixels; a slide is laid out in proportion to its screen, so a smaller one looks the same
	picturesLifetime = 3 * time.Second // how long an idle renderer caches pictures: longer than a pause in typing
)

// NewThumbRenderer returns a renderer that gets its pictures from fetch.
func NewThumbRenderer(fetch Fetch) *ThumbRenderer {
	return &ThumbRenderer{
		pictures: pictureCache{fetch: fetch, side: thumbLayoutSide},
		requests: make(chan []content.ThumbSpec, 1),
	}
}

// Request replaces what is still to be drawn. Only one goroutine may call it.
func (t *ThumbRenderer) Request(d content.DrawThumbs) { replace(t.requests, slices.Clone(d.Specs)) }

// Run draws the requested thumbnails and passes each to onDrawn, until ctx is done.
func (t *ThumbRenderer) Run(ctx context.Context, onDrawn func(content.ThumbDrawn)) {
	var idle <-chan time.Time
	var lastTag int // a request still lists the thumbnail that was being drawn when it was made, so that one is skipped
	for {
		select {
		case <-ctx.Done():
			return
		case <-idle:
			t.pictures.byFile = nil
		case specs := <-t.requests:
			for _, spec := range specs {
				hasNewerRequest := len(t.requests) > 0
				if spec.Tag != lastTag && !hasNewerRequest && ctx.Err() == nil {
					lastTag = spec.Tag
					onDrawn(t.Draw(ctx, spec))
				}
			}
			idle = time.After(picturesLifetime)
		}
	}
}

// Draw draws one thumbnail. It must not be called during Run.
func (t *ThumbRenderer) Draw(ctx context.Context, s content.ThumbSpec) (drawn content.ThumbDrawn) {
	defer recoverDrawing()
	ctx, cancel := context.WithTimeout(ctx, fetchTimeout)
	defer cancel()

	drawn.Tag = s.Tag
	if picture, err := drawThumb(s, t.pictures.loader(ctx)); err == nil {
		drawn.Image = ScaleDown(picture, s.Side)
	}
	return drawn
}

// drawThumb draws a plain picture, a slide, or the first slide of an item or a sample.
func drawThumb(spec content.ThumbSpec, load loader) (image.Image, error) {
	switch {
	case spec.Slide != nil:
		return drawSmall(*spec.Slide, spec, load)
	case spec.Sample != "":
		spec.Item.Draft, spec.Now, load = sample(spec.Sample, cmp.Or(spec.Plan, &plan.Plan{}), spec.Now, spec.Zone, load)
	case spec.Item.Edition() == nil:
		return load(spec.File)
	}

	var state signage.State
	if spec.Source.ID != "" {
		state.Sources = []signage.Source{spec.Source}
	}
	first := state.Slides(spec.Item, signage.Query{Screen: spec.Screen, At: spec.Now, Zone: spec.Zone, Pager: slide.Pages})[0]
	return drawSmall(first, spec, load)
}

// drawSmall draws a slide that was made for the real screen, on a smaller copy of that screen.
func drawSmall(shown signage.Slide, spec content.ThumbSpec, load loader) (image.Image, error) {
	panel := &spec.Screen.Panel
	if longer := max(panel.Width, panel.Height); longer > thumbLayoutSide {
		panel.Width, panel.Height = panel.Width*thumbLayoutSide/longer, panel.Height*thumbLayoutSide/longer
		shown.TypeSize *= thumbLayoutSide / float64(longer)
	}
	return slide.Draw(shown, slide.Params{Days: spec.Days, Screen: spec.Screen, Zone: spec.Zone, Now: spec.Now, Picture: load})
}
