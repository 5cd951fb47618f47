package view

import (
	"cmp"
	"slices"

	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/widgets"
)

// header shows the desk and clerk, and the buttons that do not belong to a visit.
type header struct {
	title, subtitle, clock *widgets.Paragraph
	reminder               *widgets.Paragraph
	person                 *widgets.Button       // replaces the subtitle at work; Tab skips it, since it has a key
	name, offer            string                // the label of that button, and the words that it adds if there is room
	actions                []*widgets.DeskButton // in the order of headerActions
	languages              languages
}

// headerActions are the buttons from left to right. The call for help keeps the corner.
var headerActions = []action.Action{action.Lock, action.Language, action.OpenDiary, action.Break, action.More, action.CallForHelp}

func newHeader(v *View) *header {
	const titleSize = 19
	soft := widgets.TextStyle{Size: plainTextSize, Colour: widgets.Soft, Lines: 1, Middle: true, Ellipsis: true}
	h := &header{
		title:     widgets.NewParagraph("", widgets.TextStyle{Size: titleSize, Bold: true, Colour: widgets.Foreground, Lines: 1, Middle: true}),
		subtitle:  widgets.NewParagraph("", soft),
		clock:     widgets.NewParagraph("", soft),
		person:    widgets.NewButton(personView(""), v.clickHandler(action.ChangePerson)),
		languages: newLanguages(v),
		reminder:  widgets.NewParagraph("", soft),
	}

	for _, a := range headerActions {
		onClick := v.clickHandler(a)
		// If the screen has a desk's status, this button shows that in place of Break, and sends the status's action.
		if a == action.Break {
			onClick = func() { v.clickHandler(cmp.Or(action.Action(v.screen.StatusButton.ID), a))() }
		}
		h.actions = append(h.actions, v.newButton(onClick))
	}
	return h
}

func (h *header) objects() []fyne.CanvasObject {
	all := []fyne.CanvasObject{h.title, h.subtitle, h.person, h.clock, h.reminder}
	for _, b := range h.buttons() {
		all = append(all, b)
	}
	return all
}

// buttons returns the buttons from left to right.
func (h *header) buttons() []*widgets.DeskButton { return slices.Concat(h.actions, h.languages) }

func (h *header) show(s viewmodel.Screen) {
	h.title.Set(localize(s, s.Title))
	h.showName(s)
	h.clock.Set(s.Clock)
	h.reminder.Set(localize(s, s.Reminder))

	for i, a := range headerActions {
		item, shown := s.Item(string(a))
		view := widgets.ButtonView{Compact: true, Kind: widgets.Quiet, Label: localize(s, item.Label), Size: plainTextSize}
		switch a {
		case action.Language: // elsewhere the menu has it
			view.Icon = widgets.IconGlobe
			view.Label = describe.LanguageName(s.Lang)
			shown = s.Name == viewmodel.Locked || s.Emergency
		case action.Lock: // leaves a sign-in; at work the menu has it
			view.Kind = widgets.Secondary
			shown = shown && s.Name == viewmodel.Locked
		case action.CallForHelp:
			view.Kind = widgets.Danger
			view.Off = item.Off
		default: // never drawn as disabled, since a click tells why the action cannot be done now
			shown = shown && !s.Emergency && !item.Label.Empty()
		}
		if a == action.OpenDiary && item.On { // somebody in the diary is to be phoned
			view.Kind = widgets.Secondary
		}
		if a == action.Break && s.StatusButton.ID != "" {
			view.Kind = widgets.Secondary
			view.Label = capitalize(localize(s, s.StatusButton.Label))
			shown = true
		}
		setVisible(shown, h.actions[i])
		h.actions[i].Set(view)
	}

	h.languages.show(s, s.Name != viewmodel.Working && s.Name != viewmodel.Locked)
}

// placeButtons places the buttons from the right, and returns where the texts must end.
func (h *header) placeButtons(right, y, space float32) float32 {
	for _, b := range slices.Backward(h.buttons()) {
		if b.Visible() {
			itemWidth := b.MinSize().Width
			place(b, right-itemWidth, y, itemWidth, controlHeight)
			right -= itemWidth + space
		}
	}
	return right
}

// showName shows the subtitle. At work it is a button, which is never drawn as disabled, since a
// click during a visit tells what to do first.
func (h *header) showName(s viewmodel.Screen) {
	change, isOffered := s.Item(string(action.ChangePerson))
	isButton := isOffered && !s.Emergency
	setVisible(isButton, h.person)
	setVisible(!isButton, h.subtitle)

	h.name = localize(s, s.Subtitle)
	h.subtitle.Set(h.name)
	h.offer = ""
	if isButton && s.Current.Number == "" && !hasForm(s) {
		h.offer = " · " + localize(s, change.Label)
	}
}

// nameWidth returns the width that the clerk's name needs with its margins, without the offer.
func (h *header) nameWidth() float32 {
	if h.person.Visible() {
		return personView(h.name).MinSize().Width
	}
	return h.subtitle.Width() + slack + 2*gap
}

// placeName places the clerk's name and returns its width. The name is cut to fit into room, and
// the offer is added only if it also leaves space for the reminder.
func (h *header) placeName(x, y, room, reminder float32) float32 {
	if !h.person.Visible() {
		width := min(h.nameWidth(), room)
		place(h.subtitle, x+gap, y, width-2*gap, controlHeight)
		return width
	}

	view := personView(h.name + h.offer)
	if view.MinSize().Width > room-reminder {
		view = personView(h.name)
	}
	for name := []rune(h.name); len(name) > 0 && view.MinSize().Width > room; {
		name = name[:len(name)-1]
		view = personView(string(name) + "…")
	}

	h.person.Set(view)
	width := min(view.MinSize().Width+gap, room)
	place(h.person, x, y, width, controlHeight)
	return width
}

func personView(label string) widgets.ButtonView {
	return widgets.ButtonView{Compact: true, Kind: widgets.Quiet, Label: label, Size: plainTextSize}
}

// slack is added to the width of a text, so that rounding does not cut it.
const slack = 2

// place puts the buttons at the right, and the texts at the left. If the width is short, the
// reminder is hidden and the clerk's name is cut.
func (h *header) place(x, y, width float32) {
	clock := h.clock.Width() + slack
	title := h.title.Width() + slack
	reminder := h.reminder.Width() + slack
	taken := x + title + clock

	right := h.placeButtons(x+width, y, gap)
	if right < taken+h.nameWidth() { // the buttons close up before the clerk's name is cut
		right = h.placeButtons(x+width, y, gap/2)
	}

	// The clerk's name gets what the title and the clock leave. The smaller texts are placed 1
	// lower than the title.
	place(h.title, x, y, title, controlHeight)
	nameWidth := h.placeName(x+title, y+1, right-taken, reminder+2*gap)
	place(h.clock, x+title+nameWidth, y+1, clock, controlHeight)

	reminderX := taken + nameWidth + gap
	setVisible(h.reminder.Width() > 0 && reminderX+reminder <= right, h.reminder)
	place(h.reminder, reminderX, y+1, reminder, controlHeight)
}
