package framed

import (
	"cmp"
	"fmt"
	"reflect"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/surface"
)

// Window draws pages with a Frame on a surface, and sends the user's input to the flow. The flow is
// the program's logic: it answers each input with a new page, some time later.
//
// At most one of the pop-up and the search is normally open, and it then has the keyboard.
// Otherwise the focus stays where it is until the flow shows another page or names another block.
type Window struct {
	*surface.Surface
	send     func(any)
	isPanel  bool      // it only lends its controls to a Panel
	flowPage page.Page // as the flow has sent it
	page     page.Page // as it is drawn; see applyFilter
	version  int       // counts the pages shown; a control's state is out of date if it holds an older number

	// An action is any input other than typing or selecting. Sending one sets hasSentAction, and
	// the next Show moves that flag to followsAction.
	hasSentAction bool
	followsAction bool // the current page is the flow's answer to an action
	hasPressed    bool // a button was pressed since the last page

	announcer    announcer
	translations map[translationKey]string // the cache of localize

	tables      map[string]*table // these outlive their pages; see tableOf
	popup       *popup            // nil unless a pop-up is open
	search      *search           // nil unless the search is open
	refusal     refusal
	choosingKey string          // the key of the control that has just chosen something; it keeps the focus if another page follows
	dismissed   page.StatusLine // the notice that the user has closed

	visiblePictures, reportedPictures []string // the pictures of this drawing, and the last list sent to the flow

	lastDiary *diaryGrid // the diary drawn last, or nil
}

type (
	rect   = surface.Rect
	target = surface.Target
	colour = surface.Colour
)

// area returns the rectangle with the given corner, width and height.
func area(x, y, w, h float32) rect { return rect{X: x, Y: y, W: w, H: h} }

// Sizes, in units of the surface. The few units that the drawing code adds to them here and there
// allow for borders, or align things optically.
const (
	rowHeight   = 32 // rows, buttons and fields
	margin      = 24 // around the page
	pad         = 16 // within a card
	gap         = 12 // between blocks
	smallGap    = 8  // between buttons
	radius      = 6  // of a control's corners
	smallRadius = 4  // of the parts within a control
	cardRadius  = 8
	signInWidth = 540
	iconRoom    = surface.IconSide + smallGap // an icon and the gap after it
)

// ruleFade is how far the faint lines of lists and charts fade towards the card's colour.
const ruleFade = 0.35

// The proportions of a screen, for thumbnails and previews.
const aspectWidth, aspectHeight = 16, 9

// The text styles.
var (
	titleStyle  = surface.TextStyle{Size: 22, Bold: true}
	figureStyle = surface.TextStyle{Size: 26, Bold: true}
	leadStyle   = surface.TextStyle{Size: 16, Bold: true}
	bodyStyle   = surface.TextStyle{Size: 14}
	strongStyle = surface.TextStyle{Size: 14, Bold: true}
	labelStyle  = surface.TextStyle{Size: 13, Bold: true}
	smallStyle  = surface.TextStyle{Size: 13}
	tinyStyle   = surface.TextStyle{Size: 12}
)

// New returns a window that passes user input to send.
func New(send func(any)) *Window {
	w := &Window{translations: map[translationKey]string{}, tables: map[string]*table{}}

	// Before passing a message on, note what kind of input it is. The announcer counts inputs to
	// learn which changes of the page may be answers that a screen reader should speak.
	w.send = func(msg any) {
		switch msg.(type) {
		case page.Typed, page.PicturesVisible: // neither counts as an input or an action
		case page.Picked, page.PickedDay, page.Stepped: // selecting is an input, but not an action
			w.announcer.inputs++
		default:
			w.announcer.inputs++
			w.hasSentAction = true
		}
		send(msg)
	}
	w.Surface = surface.New(w.draw, w.onShortcut)
	return w
}

// Show draws a page, which must have a Frame.
func (w *Window) Show(p page.Page) {
	const defaultZoom = 100 // per cent

	previous := w.flowPage
	choosingKey := w.choosingKey // it applies to this one page only
	w.choosingKey = ""

	// An unchanged page is not drawn again, unless it answers an action or the search has to open or close.
	isSearchInStep := (w.search != nil) == p.Frame.Search.IsOpen()
	if !w.hasSentAction && isSearchInStep && reflect.DeepEqual(p, previous) {
		return
	}

	w.flowPage = p
	w.page = p
	w.version++
	w.followsAction = w.hasSentAction
	w.hasSentAction = false
	if w.hasPressed {
		w.hasPressed = false
		w.announcer.presses++
	}
	w.SetTheme(p.Contrast, cmp.Or(p.Frame.Zoom, defaultZoom))

	// Discard the state that does not carry over to this page.
	if previous.Frame != nil && hasPersonLeft(previous.Frame, p.Frame) {
		clear(w.tables) // the next person must not find the last person's filters
	}

	// A notice that the user has closed stays closed only while the flow repeats it unchanged and
	// no action has been sent.
	if w.followsAction || !reflect.DeepEqual(p.Line, w.dismissed) {
		w.dismissed = page.StatusLine{}
	}
	pageChanged := previous.Frame == nil || pageKey(previous) != pageKey(p)
	if pageChanged && choosingKey == "" {
		w.closePopup()
	}
	if pageChanged {
		w.refusal = refusal{}
	}
	if pageChanged || w.search != nil {
		w.revealSelection()
	}
	foundID := w.syncSearch()

	// Decide where the focus goes. Focus and Restart take candidates, and focus the first that
	// exists; an empty choosingKey matches nothing. Restart is the form for a new page.
	switch {
	case w.search != nil || w.popup != nil: // these keep it
	case foundID != "": // the search has just closed, and has led to this block
		w.Restart(append(stopsOf(p, foundID), firstStops(p)...)...)
	case pageChanged:
		w.Restart(append([]string{choosingKey}, firstStops(p)...)...)
	case p.Focus != previous.Focus && p.Focus != "" && choosingKey == "":
		w.Focus(namedStops(p)...)
	}
	w.Draw()
}

// hasPersonLeft reports whether the account has changed, or the user has been signed out, which
// removes the sidebar.
func hasPersonLeft(before, now *page.Frame) bool {
	hasLostSidebar := len(before.NavItems) > 0 && len(now.NavItems) == 0
	return before.Account.Literal != now.Account.Literal || hasLostSidebar
}

// pageKey returns a key that identifies a page. It includes the section, since two sections may use
// the same page name.
func pageKey(p page.Page) string { return sectionOf(p) + " " + p.Name }

// sectionOf returns the ID of the selected sidebar entry, or "" if there is none.
func sectionOf(p page.Page) string {
	for _, e := range p.Frame.NavItems {
		if e.On {
			return e.ID
		}
	}
	return ""
}

// draw draws the whole window. Later parts lie above earlier ones.
func (w *Window) draw(r rect) {
	const spareHeightParts = 3 // one of which goes above the sign-in form

	w.applyFilter()
	if w.popup != nil {
		w.popup.draw = nil // its owner sets it again, if the owner is still on the page
	}

	// Each part that is given &r cuts its own area off r.
	w.sidebar(&r)
	whole := r
	bar := w.bar(r.W)
	status, barArea := w.footerAreas(&r, bar.minHeight)

	p := w.page

	// A page without a sidebar, a right column and a bar is taken for a sign-in form. The form gets
	// a square with the side signInWidth, and a third of the spare height goes above that square.
	isSignIn := len(p.Frame.NavItems)+len(p.Right) == 0 && p.Bar.Empty()
	if isSignIn {
		r = r.Inset(max(0, float32(int(r.W-signInWidth)/2)), 0)
		r.CutTop(max(0, float32(int(r.H-signInWidth)/spareHeightParts)))
	}

	var noticeArea rect
	var pageEnd float32
	w.Group(whole, target{Key: pageKey(w.page), Label: w.localize(w.page.Title), Hint: w.localize(w.page.Subtitle)}, func() {
		w.header(&r)
		w.tabs(&r)
		noticeArea, pageEnd = w.body(r)
		bar.draw(barArea)
	})

	w.status(status)
	w.emergencyEdge(whole)
	w.notice(noticeArea, pageEnd)
	w.drawPopup()
	w.drawSearch()
	w.drawRefusal()
	w.reportVisiblePictures()
}

// translationKey is a comparable form of a phrase.Text in one language.
type translationKey struct {
	lang, key, with string
	n               int
}

// maxTranslations is the number of cached texts at which the cache is emptied.
const maxTranslations = 5000

// localize translates a text. It caches the result, because each move of the pointer may redraw the window.
func (w *Window) localize(t phrase.Text) string {
	if t.Literal != "" || t.Key == "" {
		return t.Literal
	}
	key := translationKey{lang: w.page.Lang, key: t.Key, n: t.N}
	if len(t.With) > 0 {
		key.with = fmt.Sprintf("%q", t.With)
	}

	text, known := w.translations[key]
	if !known {
		if len(w.translations) >= maxTranslations {
			clear(w.translations)
		}
		text = i18n.Localize(key.lang, t)

		w.translations[key] = text
	}
	return text
}

func (w *Window) localizeAll(texts []phrase.Text) (all []string) {
	for _, t := range texts {
		all = append(all, w.localize(t))
	}
	return all
}

func (w *Window) localizeKey(key string) string { return w.localize(phrase.T(key)) }

// stateOf returns the state of a control, which starts as a zero T and lasts as long as every
// drawing asks for its key.
func (w *Window) stateOf[T any](key string) *T {
	return w.Surface.Retain("state "+key, func() *T { return new(T) })
}

// card draws the background of a card.
func (w *Window) card(r rect) { w.Box(r, w.Card, w.Rule, cardRadius) }

// focusRing draws the focus ring around r, if s asks for it.
func (w *Window) focusRing(r rect, s surface.State) {
	if s.HasFocusRing {
		const reach = 3
		w.Outline(r.Inset(-reach, -reach), w.FocusRing, radius+reach)
	}
}

// widest returns the width of the widest text.
func (w *Window) widest(texts []string, t surface.TextStyle) (width float32) {
	for _, text := range texts {
		width = max(width, w.Width(text, t))
	}
	return width
}
