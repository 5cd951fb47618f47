package content

import (
	"cmp"
	"image"
	"reflect"
	"slices"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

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
	case pageEdit, pageRow, pageEnd, pageDescribe:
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

// minute returns the beginning of the current minute.
func (ov *officeView) minute() queue.Moment { return queue.At(ov.now.Time().Truncate(time.Minute)) }

// previewTime returns a moment at which an item is shown: now, or its beginning, or, if it has
// ended, its last change.
func (ov *officeView) previewTime(item signage.Item) queue.Moment {
	if e := item.Edition(); ov.hasEnded(item, e) && item.Changed != 0 {
		return max(e.Schedule.From, item.Changed)
	}
	return max(ov.minute(), item.Edition().Schedule.From)
}

// screensFor returns the screens that show an item, or a default screen if none does.
func (ov *officeView) screensFor(item signage.Item) []signage.Screen {
	if screens := ov.screensOf(item.Edition().Audience); len(screens) > 0 {
		return screens
	}
	return []signage.Screen{defaultScreen(item.Unit)}
}

func defaultScreen(u plan.UnitID) signage.Screen {
	return signage.Screen{Panel: signage.UsualPanel, Settings: signage.Settings{Unit: u, Layout: signage.ContentAlone}}
}

// chosenAmong returns the screen that the user has chosen, or else the first.
func (pv *previewer) chosenAmong(screens []signage.Screen) signage.Screen {
	return screens[max(0, slices.IndexFunc(screens, func(v signage.Screen) bool { return v.ID == pv.screen }))]
}

func (ov *officeView) slidesOn(item signage.Item, screen signage.Screen) []signage.Slide {
	return ov.signage.Slides(ov.withMarks(item), ov.queryOn(screen, ov.previewTime(item)))
}

// withMarks returns an item with its cancellations. An item that is made of an [EditBuffer] has no
// revision, and gets the cancellations of the stored item.
func (ov *officeView) withMarks(item signage.Item) signage.Item {
	if item.Revision == 0 {
		stored, _ := ov.signage.Item(item.ID)
		item.Cancelled = stored.Cancelled
	}
	return item
}

func (ov *officeView) queryOn(screen signage.Screen, at queue.Moment) signage.Query {
	return signage.Query{Screen: screen, At: at, Zone: ov.zone, Holidays: ov.days.Holidays(), Days: ov.days, Pager: ov.templates.Pages}
}

// slides returns an item's slides on the shape of screen that needs the most, and the index of the
// slide to show.
func (pv *previewer) slides(item signage.Item) (all []signage.Slide, shown int) {
	all = pv.allPages(item).Slides
	return all, pv.shownAmong(item, all)
}

// shownAmong returns the index of the slide to show, of all an item's slides.
func (pv *previewer) shownAmong(item signage.Item, all []signage.Slide) int {
	// While a row of a list is open, and each row has a slide, the preview shows that row's slide.
	shown := pv.slide
	slidePerRow := []signage.Kind{signage.News, signage.Warnings}
	if pv.route.current() == pageRow && (pv.editor.buffer.List == mediaList || slices.Contains(slidePerRow, item.Edition().Content.Kind)) {
		shown = pv.editor.buffer.Row
	}

	// On these pages, shown is so far the index of a picture. Slides with descriptions may come
	// between the pictures, so the picture's slide is looked up by its file.
	c := &item.Edition().Content
	countsPictures := pv.route.current() == pageRow || pv.route.current() == pageErase
	if countsPictures && c.Kind.TakesPictures() && shown < len(c.Media) {
		shown = slideWithFile(all, c.Media[shown].File)
	}
	return min(shown, len(all)-1)
}

// slideWithFile returns the index of the first slide that shows a file, or zero.
func slideWithFile(all []signage.Slide, f signage.File) int {
	return max(0, slices.IndexFunc(all, func(s signage.Slide) bool { return slices.Contains(s.Content.Files(), f) }))
}

// showVariant turns the preview to the variant that is being written.
func (pv *previewer) showVariant() {
	wanted := pv.editor.mainVariant()
	if pv.editor.buffer.Tab == languageTab {
		wanted = pv.editor.translation()
	}
	all, shown := pv.slides(pv.editor.buffer.item())
	if all[shown].Variant != wanted {
		pv.slide = max(0, slices.IndexFunc(all, func(s signage.Slide) bool { return s.Variant == wanted }))
	}
}

// showRow turns the preview to a row of a programme.
func (pv *previewer) showRow(a signage.Announcement) {
	all, _ := pv.slides(a.Item)
	pv.slide = slideWith(all, a.Row)
	pv.redraw(a.Item)
}

// showWaitingPicture turns the preview to the first picture that awaits the user, if the words are
// published already.
func (pv *previewer) showWaitingPicture(item signage.Item) {
	files := pv.office.picturesAwaitingUser(item)
	if len(files) == 0 {
		return
	}

	all, _ := pv.slides(item)
	waits := func(s signage.Slide) bool {
		return len(s.Content.Media) > 0 && slices.Contains(files, s.Content.Media[0].File)
	}
	pv.slide = max(0, slices.IndexFunc(all, waits))
	pv.turnedFor = item.Ref()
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

// isEquallyLegible reports whether what is legible on one screen is legible on the other.
func isEquallyLegible(a, b signage.Screen) bool {
	return a.Panel == b.Panel && a.Settings.Layout == b.Settings.Layout && slices.Equal(a.Settings.Variants, b.Settings.Variants)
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

// warnings returns what would keep people from reading an item, each with its remedy.
func (pv *previewer) warnings(item signage.Item) (all []phrase.Text) {
	if d := pv.drawn; pv.fileChecker.lacksFile(item.Edition()) {
		all = append(all, phrase.T("editor.file_lost"))
	} else if d.Tag > 0 && d.Image == nil {
		all = append(all, phrase.T("editor.no_picture"))
	}

	all = append(all, pv.illegible(pv.office.screensFor(item))...)
	if ids := pv.monitor.rivals.above; len(ids) > 0 {
		all = append(all, phrase.T("editor.outranked", "Titles", pv.office.titles(ids)))
	}
	if ids := pv.monitor.rivals.below; len(ids) > 0 {
		all = append(all, phrase.T("editor.hides", "Titles", pv.office.titles(ids)))
	}
	return all
}

// illegible returns each problem of legibility once, with the names of its screens unless all
// screens have it.
func (pv *previewer) illegible(screens []signage.Screen) (all []phrase.Text) {
	problems := pv.drawn.Problems
	for i, p := range problems {
		similar := func(other LegibilityProblem) bool { return reflect.DeepEqual(other.Text, p.Text) }
		if slices.IndexFunc(problems, similar) < i { // it has been said already
			continue
		}

		// Only one of several equally legible screens was checked. Its problem holds for them all.
		affected := slices.DeleteFunc(slices.Clone(screens), func(screen signage.Screen) bool {
			return !slices.ContainsFunc(problems, func(other LegibilityProblem) bool {
				checked, _ := pv.office.signage.Screen(other.Screen)
				return isEquallyLegible(screen, checked) && similar(other)
			})
		})
		if 0 < len(affected) && len(affected) < len(screens) {
			p.Text = phrase.Literal(pv.office.joinFew(builder.Map(affected, pv.office.screenName)) + ": " + pv.office.localize(p.Text))
		}
		all = append(all, p.Text)
	}
	return all
}
