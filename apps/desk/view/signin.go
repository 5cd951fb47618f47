package view

import (
	"fyne.io/fyne/v2"

	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/signin"
	"okienko/office/plan"
	"okienko/widgets"
)

// signInForm asks for a name and a desk. If the plan lists the staff, the name is chosen from a
// list and followed by a PIN. The lock screen uses the same form.
type signInForm struct {
	name        *widgets.Field
	people      *widgets.QueueList
	who         *widgets.Paragraph
	pad         *pinPad
	start, back *widgets.DeskButton
	hint, desk  *widgets.Paragraph
	desks       *widgets.QueueList
	isUpdating  bool // the text comes from the flow, not from the keyboard
	stage       stage
	hasDesks    bool   // there are desks to choose
	focusedDesk string // the focused desk; "" if the list has no focus
}

// stage is the step of signing in that the form shows. An office without a list of staff has only
// typeName. Any other office goes from chooseName to enterPIN.
type stage int

const (
	noForm     stage = iota
	typeName         // the name is typed
	chooseName       // the name is chosen from a list
	enterPIN         // the person has been chosen
)

func stageOf(s viewmodel.Screen) stage {
	switch f := s.SignIn; {
	case s.Name != viewmodel.SigningIn && s.Name != viewmodel.Locked:
		return noForm
	case !f.ListsStaff: // the person is not chosen from the plan's staff
		return typeName
	case f.Chosen.Empty():
		return chooseName
	}
	return enterPIN
}

func newSignInForm(v *View) *signInForm {
	const (
		nameSize  = 22
		labelSize = 18
	)

	f := &signInForm{
		name:  widgets.NewField("", v.keyHandler(action.SignIn)),
		who:   widgets.NewParagraph("", widgets.TextStyle{Size: nameSize, Bold: true, Colour: widgets.Foreground, Lines: 2, Ellipsis: true}),
		pad:   newPINPad(v),
		start: widgets.NewDeskButton(widgets.ButtonView{}, v.clickHandler(action.SignIn)),
		back:  widgets.NewDeskButton(widgets.ButtonView{}, v.clickHandler(action.Cancel)),
		hint:  widgets.NewParagraph("", widgets.TextStyle{Size: labelSize, Colour: widgets.Soft}),
		desk:  widgets.NewParagraph("", widgets.TextStyle{Size: labelSize, Bold: true, Colour: widgets.Foreground, Lines: 1}),
	}

	f.people = widgets.NewQueueList(func(id string) { v.send(signin.Chose{Person: plan.PersonID(id)}) })
	f.desks = widgets.NewQueueList(func(id string) { v.onDeskChosen(plan.DeskID(id)) })
	f.desks.Moved = v.onDeskMoved
	f.desks.Refused = func(id string) { v.send(flow.BarredDeskClicked{Desk: plan.DeskID(id)}) }

	f.name.OnTyped(func(text string) {
		if !f.isUpdating {
			v.send(flow.NameTyped{Name: text})
		}
	})
	f.name.Focus().(textlimit.Field).LimitText(func(r textlimit.Refused) { v.send(r) })
	f.name.OnKey(v.onKey)
	f.name.OnMove(v.onArrow)

	f.start.KeysOnly, f.back.KeysOnly = true, true
	f.start.Keys, f.start.Types = v.onKey, v.onRune
	f.back.Keys, f.back.Types = v.onKey, v.onRune
	f.desks.Keys, f.desks.Types = v.onKey, v.onRune
	f.people.Keys, f.people.Types = v.onKey, v.onRune
	return f
}

// onDeskChosen selects a desk, or signs in if it is already selected.
func (v *View) onDeskChosen(id plan.DeskID) {
	for _, d := range v.screen.SignIn.Desks {
		if d.Item.ID == string(id) && d.Item.On {
			v.send(flow.ActionPressed{Action: action.SignIn})
			return
		}
	}
	v.send(flow.DeskChosen{Desk: id})
}

// onDeskMoved selects the desk reached with the arrow keys. Merely focusing the list selects
// nothing.
func (v *View) onDeskMoved(id string) {
	isEnteringOrLeaving := v.signIn.focusedDesk == "" || id == ""
	v.signIn.focusedDesk = id
	if isEnteringOrLeaving {
		return
	}
	for _, d := range v.screen.SignIn.Desks {
		if d.Item.ID == id && !d.Item.On && !d.Item.Off {
			v.send(flow.DeskChosen{Desk: plan.DeskID(id)})
		}
	}
}

func (f *signInForm) objects() []fyne.CanvasObject {
	all := append([]fyne.CanvasObject{f.name, f.people, f.who}, f.pad.objects()...)
	return append(all, f.desk, f.desks, f.hint, f.start, f.back)
}

func (f *signInForm) show(s viewmodel.Screen) {
	f.stage = stageOf(s)
	f.hasDesks = len(s.SignIn.Desks) > 0
	setVisible(f.stage == typeName || f.stage == chooseName, f.name)
	setVisible(f.stage == chooseName, f.people)
	setVisible(f.stage == enterPIN, f.who)
	_, offersSignIn := s.Item(string(action.SignIn))
	setVisible(offersSignIn && (f.stage == typeName || f.stage == enterPIN), f.start)
	setVisible(f.stage != noForm && f.hasDesks, f.desk, f.desks)
	setVisible(f.stage != noForm && !s.SignIn.Hint.Empty(), f.hint)
	f.pad.show(s)
	back, offersBack := s.Item(string(action.Cancel))
	setVisible(f.stage != noForm && offersBack, f.back)
	if f.stage == noForm {
		return
	}

	f.name.SetLabel(localize(s, s.SignIn.NameLabel))
	if f.name.Text() != s.SignIn.Name {
		f.isUpdating = true
		f.name.SetText(s.SignIn.Name)
		f.isUpdating = false
	}
	f.people.Set(peopleLines(s))
	f.who.Set(localize(s, s.SignIn.Chosen))
	f.desk.Set(localize(s, s.SignIn.DeskLabel))
	f.hint.Set(localize(s, s.SignIn.Hint))
	f.desks.Set(deskLines(s))

	it, _ := s.Item(string(action.SignIn))
	f.start.Set(widgets.ButtonView{
		// Never disabled: pressing it shows what is missing.
		Kind: widgets.Primary, Icon: widgets.IconArrowRight, Label: localize(s, it.Label), Shortcut: action.Shortcut(action.SignIn),
	})
	const backTextSize = 16
	f.back.Set(widgets.ButtonView{Label: localize(s, back.Label), Shortcut: action.Shortcut(action.Cancel), Size: backTextSize})
}

func peopleLines(s viewmodel.Screen) []widgets.LineView {
	views := make([]widgets.LineView, 0, len(s.SignIn.People))
	for _, p := range s.SignIn.People {
		view := widgets.LineView{ID: p.ID, Sign: widgets.Icon(p.Glyph), Text: localize(s, p.Text), On: p.On}
		if !p.Detail.Empty() {
			view.Icon, view.Detail = widgets.IconInfo, localize(s, p.Detail)
		}
		views = append(views, view)
	}
	return views
}

func deskLines(s viewmodel.Screen) []widgets.LineView {
	views := make([]widgets.LineView, 0, len(s.SignIn.Desks))
	for _, d := range s.SignIn.Desks {
		view := widgets.LineView{
			ID: d.Item.ID, Letter: d.Number, Text: localize(s, d.Item.Label), End: localize(s, d.Room),
			On: d.Item.On, Off: d.Item.Off,
		}
		if !d.TakenBy.Empty() {
			view.Icon, view.Detail = widgets.IconHand, localize(s, d.TakenBy)
		}
		views = append(views, view)
	}
	return views
}

// formShare is the name column's share of the width; pinFormShare applies next to the PIN pad.
const (
	formShare    = 0.4
	pinFormShare = 0.33
)

// nameWidth returns the width of the name column.
func (f *signInForm) nameWidth(width float32) float32 {
	if f.stage == enterPIN {
		return width * pinFormShare
	}
	return width * formShare
}

// place lays out the form, and returns the position for messages, which is below the fields that
// they concern.
func (f *signInForm) place(x, y, width, height float32) (line fyne.Position) {
	const (
		startHeight      = 56
		hintHeight       = 80
		desksLabelHeight = 24 // one line
		desksTop         = 38 // level with the name's field, below its label
	)
	nameWidth := f.nameWidth(width)
	y, height = y+gap, height-gap
	rightX := x + nameWidth + 3*gap
	below := y // the lower end of what has been placed in the name's column
	switch f.stage {
	case enterPIN:
		below = f.placePIN(x, y, nameWidth)
		if f.pad.dots.Visible() {
			f.pad.place(rightX, y, height)
			rightX += padWidth + 3*gap
		}
	case chooseName:
		below = y + f.name.MinSize().Height
		place(f.name, x, y, nameWidth, f.name.MinSize().Height)
		room := height - (below - y) - messageHeight - gap
		placeList(f.people, x, below, nameWidth, room)
		below += room + gap
		if f.back.Visible() {
			place(f.back, rightX, y+desksTop, f.back.MinSize().Width, backButtonHeight)
		}
	default:
		place(f.name, x, y, nameWidth, f.name.MinSize().Height)
		below = y + f.name.MinSize().Height + gap
		place(f.start, x, below, nameWidth, startHeight)

		// The hint leaves hintHeight free below the button, where the messages appear.
		place(f.hint, x, below+startHeight+gap+hintHeight, nameWidth, hintHeight)
		below += startHeight + 2*gap
		if f.back.Visible() {
			place(f.back, rightX, y+desksTop, f.back.MinSize().Width, backButtonHeight)
		}
	}

	place(f.desk, rightX, y, x+width-rightX, desksLabelHeight)
	placeList(f.desks, rightX, y+desksTop, x+width-rightX, height-desksTop)
	return fyne.NewPos(x, below)
}

const (
	messageHeight    = 92 // reserved for a message below the names
	backButtonHeight = 44
)

// placePIN puts the name, the PIN and the buttons one below the other.
func (f *signInForm) placePIN(x, y, width float32) (below float32) {
	itemHeight := f.who.HeightFor(width)
	place(f.who, x, y, width, itemHeight)
	y += itemHeight + gap
	if f.pad.dots.Visible() {
		itemHeight = f.pad.dots.MinSize().Height
		place(f.pad.dots, x, y, width, itemHeight)
		y += itemHeight + gap
	}
	if f.start.Visible() {
		const startHeight = 52
		place(f.start, x, y, width, startHeight)
		y += startHeight + gap
	}
	if f.back.Visible() {
		place(f.back, x, y, width, backButtonHeight)
		y += backButtonHeight + gap
	}
	return y
}
