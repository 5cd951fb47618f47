package content

import (
	"image"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// previewPane adds the preview to a page. An item is pictured once for each shape of screen that
// shows it. A shape is an orientation together with a layout.
type previewPane struct {
	*pageBuilder

	office  *officeView
	route   *route
	preview *previewer
	thumbs  *thumbnailer
}

func sameShape(a, b signage.Screen) bool {
	return a.Panel.Portrait() == b.Panel.Portrait() && a.Settings.Layout == b.Settings.Layout
}

// shapes returns one of an item's screens for each shape: the chosen screen, or else the first.
// Each stands for the other screens too, and so shows every variant that is published.
func (pv *previewer) shapes(item signage.Item) (all []signage.Screen) {
	screens := pv.office.screensFor(item)
	variants := publishedVariants(item, screens)
	for _, screen := range screens {
		screen.Settings.Variants = variants
		if i := slices.IndexFunc(all, func(other signage.Screen) bool { return sameShape(screen, other) }); i < 0 {
			all = append(all, screen)
		} else if screen.ID == pv.screen {
			all[i] = screen
		}
	}
	return all
}

// counterpart returns the slide in among that best matches a slide of another screen. Screens
// divide an item into pages differently. Within the same variant, the slide with the same picture
// wins, or else the last slide whose page number is not higher.
func counterpart(to signage.Slide, among []signage.Slide) signage.Slide {
	isPicturePage := to.Content.Kind != signage.Notice && to.Content.Kind.TakesPictures() && len(to.Content.Media) > 0
	best := among[0]
	for _, s := range among {
		if s.Variant != to.Variant {
			continue
		}
		isKnownByPicture := s.Content.Kind.HasPages() || isPicturePage
		if isKnownByPicture && slices.Equal(s.Content.Media, to.Content.Media) {
			return s
		}
		if s.Page <= to.Page {
			best = s
		}
	}
	return best
}

// orBlank returns drawn or, while that is nil, a blank image with the screen's proportions.
func orBlank(drawn image.Image, screen signage.Screen) image.Image {
	const scale = 24 // the blank needs only the screen's proportions
	width, height := screen.Zone()
	if drawn == nil {
		return image.NewAlpha(image.Rect(0, 0, max(1, width/scale), max(1, height/scale)))
	}
	return drawn
}

// previewColumn adds an item's warnings and its pictures.
func (pb *previewPane) previewColumn(item signage.Item) {
	for _, text := range pb.preview.warnings(item) {
		pb.Warning(text)
	}

	pb.pictures(item)
	if pb.route.current() == pageList || pb.route.current() == pageEdit {
		pb.widthKey()
	}
}

// pictures adds an item's chosen page on each shape of screen, then all its pages, and the choice
// of a screen if several have the same shape.
func (pb *previewPane) pictures(item signage.Item) {
	pages := pb.preview.allPages(item)
	hasPages := len(pages.Slides) > 1

	enlarged := pb.shapePictures(item)
	if (hasPages || pb.route.current() == pageList) && !pb.preview.isWide {
		enlarged.Size = page.SmallThumbs
	}
	if hasPages {
		pb.pageThumbs(item, pages, pb.preview.shownAmong(item, pages.Slides))
	}

	if screens := pb.office.screensFor(item); len(screens) > len(pb.preview.shapes(item)) {
		pb.Select("screen", "editor.preview_on", pb.preview.screenOptions(screens)).HalfWidth = true
	}
}

// widthKey lets a key widen the preview's column, and narrow it again.
func (pb *previewPane) widthKey() {
	const narrowShare = 0.36
	label := phrase.T("editor.begin.widen")
	if pb.preview.isWide {
		pb.Page.LeftShare = narrowShare
		label = phrase.T("editor.begin.narrow")
	}

	toggle := pb.Button("preview_width", label, func() {
		pb.preview.isWide = !pb.preview.isWide
		if pb.preview.isWide {
			pb.route.nav.Inform(phrase.T("editor.begin.widened", "Key", widenKey))
		} else {
			pb.route.nav.ClearNotice()
		}
	})
	pb.Page.Keys = append(pb.Page.Keys, builder.WithKey(toggle, widenKey))
}

// shapePictures adds an item's picture on each shape of screen.
func (pb *previewPane) shapePictures(item signage.Item) *page.Block {
	shapes := pb.preview.shapes(item)
	drawn := pb.preview.drawn
	b := page.Block{Kind: page.Photos, ID: "preview", Text: titleOf(item.Edition())}
	if pb.office.withMarks(item).IsCancelled(item.Edition()) { // a screen reader cannot see the band
		b.Text = pb.office.sentences(phrase.T("calloff.status"), b.Text)
	}
	if media := item.Edition().Content.Media; len(media) > 0 {
		b.Text = pb.office.sentences(b.Text, phrase.Literal(media[0].Description.In(signage.Variant(pb.office.env.Lang))))
	}

	for i, screen := range shapes {
		row := page.Row{ID: string(screen.ID), Image: drawn.Others[screen.ID]}
		if i == 0 {
			row.Image = drawn.Image
		}
		row.Image = orBlank(row.Image, screen)
		if len(shapes) > 1 {
			row.Text = phrase.Literal(pb.office.screenName(screen))
			row.Warn = slices.ContainsFunc(drawn.Problems, func(p LegibilityProblem) bool { return p.Screen == screen.ID })
		}
		b.Rows = append(b.Rows, row)
	}
	return pb.Add(b)
}
