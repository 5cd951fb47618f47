package content

import (
	"cmp"
	"image"
	"reflect"
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// Most pages of the section show a picture of an item as a screen would show it. After each message,
// redraw describes the picture that the page needs, and asks for it if that description has changed.
// An item's editions and pictures can be erased, as when a consent ends, and must then leave the
// preview too.

// previewer keeps the preview in step with the page. Drawing is slow and happens outside Update, so
// the previewer sends a [DrawPreview] whenever the picture would change, and stores the
// [PreviewDrawn] that comes back. Tags, which only rise, tell old results from new.
type previewer struct {
	*preview

	office      *officeView
	out         *outbox
	route       *route
	unsaved     *draftStore
	fileChecker *fileChecker
	monitor     *monitor
	list        *itemList
	sender      *sender
	editor      *editor
}

// preview is the picture of an item on each shape of screen.
type preview struct {
	screen    signage.ScreenID // the screen that the user has chosen
	slide     int              // the index of the slide that the user has chosen
	isWide    bool             // its column has been widened, until another item is shown
	item      signage.ItemID
	turnedFor signage.Ref // the edition for which showWaitingPicture has chosen the slide already
	requested DrawPreview
	firstTag  int // the first request about this subject; earlier pictures show something else
	drawn     PreviewDrawn
	pages     ScreenSlides // all pages of the requested item, for their thumbnails
}

// reset forgets the picture, and any that is on its way.
func (p *preview) reset() {
	*p = preview{requested: DrawPreview{Tag: p.requested.Tag}, firstTag: p.requested.Tag + 1}
}

// previewedItem returns the item that the page shows a picture of.
func (pv *previewer) previewedItem() (signage.Item, bool) {
	switch pv.route.current() {
	case pageEdit, pageRow, pageEnd, pageDescribe, pagePoster:
		return pv.editor.buffer.item(), true
	case pageList:
		c, found := pv.list.selected()
		return c.Item, found
	case pageTheirs, pageReturn:
		return pv.list.item(), true
	case pageEarlier:
		item, _ := pv.sender.earlierEdition(pv.sender.correction)
		return item, true
	case pageUndo:
		item, _ := pv.sender.returningEdition()
		return item, true
	case pageErase:
		item := pv.list.item()
		return withAllConsentFiles(item), item.Edition().Content.Kind.TakesPictures() && isUnderConsent(item)
	}
	return signage.Item{}, false
}

// chosenAmong returns the screen that the user has chosen, or else the first.
func (pv *previewer) chosenAmong(screens []signage.Screen) signage.Screen {
	return screens[max(0, slices.IndexFunc(screens, func(v signage.Screen) bool { return v.ID == pv.screen }))]
}

// redraw asks for a new picture if the page's would differ from the last one asked for.
func (pv *previewer) redraw(item signage.Item) {
	p := pv.preview
	if item.ID != p.item {
		p.slide = 0
		p.turnedFor = signage.Ref{}
		p.isWide = false
	}
	if pv.route.current() == pageList && p.turnedFor != item.Ref() {
		pv.showWaitingPicture(item)
	}
	if pv.route.current() == pageEdit && pv.editor.buffer.Tab == languageTab && pv.route.editedField != "" {
		pv.showVariant() // a translation has slides only once its first letter is typed
	}

	pages := pv.allPages(item)
	pv.requestDraw(item.ID, pv.drawRequest(item, pages.Slides))
	p.pages = pages
}

// requestDraw asks for a picture, unless it is the same as the last request. An empty request only
// has the last picture forgotten.
func (pv *previewer) requestDraw(id signage.ItemID, want DrawPreview) {
	p := pv.preview
	p.pages = ScreenSlides{}
	want.Tag = p.requested.Tag // so that the comparison ignores the tag
	if reflect.DeepEqual(want, p.requested) {
		return
	}

	want.Tag++
	isAnotherSubject := id != p.item || want.File != p.requested.File || want.Screen.ID != p.requested.Screen.ID
	if isAnotherSubject {
		p.item = id
		p.firstTag = want.Tag
		p.drawn = PreviewDrawn{}
	}
	p.requested = want
	pv.out.request(want)
}

// forgetErased drops the preview of what has been erased, even while another page is shown.
func (pv *previewer) forgetErased() {
	p := pv.preview

	// The preview of an item that is open in the editor, or has an unsaved draft, is left alone:
	// the office need not know that item, and dropErased deals with drafts.
	if _, unsaved := pv.unsaved.unsavedBuffer(p.item); p.item == "" || p.item == pv.editor.buffer.Item || unsaved {
		return
	}

	if _, known := pv.office.signage.Item(p.item); !known {
		pv.requestDraw("", DrawPreview{})
		return
	}

	gone := func(f signage.File) bool { return !slices.Contains(pv.editor.filesOf(p.item), f) }
	hasErasedFile := func(s signage.Slide) bool { return slices.ContainsFunc(s.Content.Files(), gone) }
	if p.requested.Slide != nil && hasErasedFile(*p.requested.Slide) || slices.ContainsFunc(p.pages.Slides, hasErasedFile) {
		pv.requestDraw("", DrawPreview{})
	}
}

// drawRequest returns the request for an item's current slide on each shape of screen, and for
// checking all its slides for legibility.
func (pv *previewer) drawRequest(item signage.Item, all []signage.Slide) DrawPreview {
	if media := item.Edition().Content.Media; pv.route.current() == pageRow && pv.editor.buffer.List == "marks" && len(media) > 0 {
		// Marks are placed on the bare map, and not on its slide.
		return DrawPreview{File: media[0].File}
	}

	screens := pv.office.screensFor(item)
	shown := pv.shownAmong(item, all)
	request := DrawPreview{Days: pv.office.days, Zone: pv.office.zone, Now: pv.office.previewTime(item)}
	for i, screen := range pv.shapes(item) {
		slide := counterpart(all[shown], pv.office.slidesOn(item, screen))
		if i == 0 {
			request.Screen = screen
			request.Slide = &slide
		} else {
			request.Others = append(request.Others, ScreenSlides{screen, []signage.Slide{slide}})
		}
	}

	for _, screen := range screens {
		if !slices.ContainsFunc(request.Checks, func(h ScreenSlides) bool { return isEquallyLegible(h.Screen, screen) }) {
			request.Checks = append(request.Checks, ScreenSlides{screen, pv.office.slidesOn(item, screen)})
		}
	}
	return request
}

// onDrawn takes a picture, unless it is of an earlier subject or older than the current picture.
func (pv *previewer) onDrawn(d PreviewDrawn) {
	if d.Tag >= pv.firstTag && d.Tag > pv.drawn.Tag {
		pv.drawn = d
	}
}

// noPicture is a blank 16:9 image that keeps a preview's room until it is drawn.
var noPicture image.Image = image.NewNRGBA(image.Rect(0, 0, 16, 9))

func (pv *previewer) previewImage() image.Image { return cmp.Or(pv.drawn.Image, noPicture) }

func (pv *previewer) screenOptions(screens []signage.Screen) (options []builder.Option) {
	chosen := pv.chosenAmong(screens)
	for _, screen := range screens {
		options = append(options, builder.Option{
			ID: string(screen.ID), Label: phrase.Literal(pv.office.screenName(screen)), Detail: pv.office.screenDetail(screen), On: screen.ID == chosen.ID,
			Choose: func() { pv.screen = screen.ID },
		})
	}
	return options
}
