package appointments

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// diaryName is the name of the diary's page, which tells its input apart from the card's.
const diaryName = "diary"

// diaryPage returns the diary itself, with the desk's keys.
func (m *Model) diaryPage(w part.Env) viewmodel.Card {
	p := m.diary.Page(m.session(w))
	p.Name = diaryName
	if m.isOnlyCard {
		keepOnlyWeek(&p)
	}
	if w.LacksPIN() && !m.diary.HasSidePanel() {
		grid := slices.IndexFunc(p.Left, func(b page.Block) bool { return b.ID == diary.GridID })
		p.Left = slices.Insert(p.Left, grid, w.SignInNote("deskpin.for_diary"))
	}
	m.applyFocus(&p)
	addKeys(w, &p, action.DayBefore, action.DayAfter)
	return viewmodel.Card{Page: p, FocusSeq: m.diary.FocusSeq() + w.FocusSeq}
}

// keepOnlyWeek leaves out the diary's other tasks, for a clerk who has only come to book.
func keepOnlyWeek(p *page.Page) {
	p.Left = slices.DeleteFunc(p.Left, func(b page.Block) bool { return b.Kind == page.Note || b.ID == diary.ScopeID })
	for i, b := range p.Left {
		if b.Kind == page.Toolbar {
			p.Left[i].Items = slices.DeleteFunc(b.Items, func(it screen.Item) bool { return it.ID != diary.EarlierID && it.ID != diary.LaterID })
		}
	}
}

// cardPage returns the card or form beside the diary, with the desk's keys. It returns the zero
// Card if there is none.
func (m *Model) cardPage(w part.Env) viewmodel.Card {
	p, isOpen := m.diary.SidePanel(m.session(w))
	if !isOpen {
		return viewmodel.Card{}
	}

	for i, it := range p.Buttons {
		// As the desk's own action, the button gets a token for a new booking and is guarded against a double press.
		if it.ID == card.AcceptID {
			p.Buttons[i].ID = string(action.Accept)
		}
	}

	if c := m.diary.Card; w.LacksPIN() && !c.IsNew() && !c.ShowsCode() {
		p.Left = slices.Insert(p.Left, 0, w.SignInNote("deskpin.for_card"))
	}

	if m.diary.Card.IsOpen() {
		addKeys(w, &p, action.DayBefore, action.DayAfter, action.OtherTime, action.PeopleCount, action.BookingLanguage, action.Needs, action.PrintSlip)
	}
	if m.diary.Card.IsIdle() {
		m.addCheckIn(w, &p)
	} else if p.Name == m.idleCardName { // the same card is now edited, and keeps its rows so that no field jumps
		p.Left = slices.Concat(m.keylessCheckIn(), p.Left)
	}

	m.applyFocus(&p)
	return viewmodel.Card{Page: p, FocusSeq: m.diary.SidePanelFocusSeq() + w.FocusSeq}
}

// applyFocus sets the page's focus to the control that the clerk has moved to, if the page has it.
func (m *Model) applyFocus(p *page.Page) {
	_, isBlock := p.Block(m.focus)
	if _, isButton := p.Item(m.focus); m.focus != "" && (isBlock || isButton) {
		p.Focus = m.focus
	}
}

// addKeys adds the keys that work now. A disabled action is left out, since it may share its key with one that works.
func addKeys(w part.Env, p *page.Page, actions ...action.Action) {
	for _, a := range actions {
		if it := w.Button(a); !it.Off {
			p.Keys = append(p.Keys, it)
		}
	}
}

// HasKeyboard reports whether the keyboard is in the diary although a card is open.
func (m *Model) HasKeyboard() bool { return m.isShown && m.isBesideCard }
