package screens

import (
	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The buttons that many pages have.
const (
	backID = "back"
	nextID = "next"
)

// Keys for a page's actions, as on the other tabs.
const (
	firstKey  = "F2"
	secondKey = "F7"
	thirdKey  = "F11"
)

func back() screen.Item { return page.Back(backID, phrase.T("admin.do_back"), "arrow-left") }

func next() screen.Item { return page.Forward(nextID, phrase.T("screens.do_next"), "arrow-right") }

func keyed(b screen.Item, key string) screen.Item {
	b.Value = key
	return b
}

// tick returns a button that is on or off.
func tick(id string, label phrase.Text, on bool) screen.Item {
	b := page.Button(id, label, "square")
	if b.On = on; on {
		b.Glyph = "square-check"
	}
	return b
}

func choice(id, label string, chosen int, options ...phrase.Text) page.Block {
	return page.Block{Kind: page.Choice, ID: id, Text: phrase.T(label), Chosen: chosen, Options: options}
}

func each[T, U any](list []T, f func(T) U) (all []U) {
	for _, v := range list {
		all = append(all, f(v))
	}
	return all
}

func fact(label string, value phrase.Text) page.Row {
	return page.Row{Text: phrase.T(label), End: value}
}

func quiet(t phrase.Text) page.Block { return page.Block{Kind: page.Quiet, Text: t} }

// forbidden returns why the person may not give a command, or nothing.
func (m Model) forbidden(c office.Command) phrase.Text {
	if r := m.win.Forbids(c); r != nil {
		return refusal.Text(r)
	}
	return phrase.Text{}
}

func (m Model) say(t phrase.Text) string { return i18n.Say(m.win.Lang, t) }

func (m Model) today() calendar.Date { return calendar.DateOf(m.win.Now.Time(), m.win.Zone) }

// when returns a time, after its date unless that is today.
func (m Model) when(at queue.Moment) string {
	clock := phrase.Clock(at.Time().In(m.win.Zone))
	if d := calendar.DateOf(at.Time(), m.win.Zone); d != m.today() {
		return calendartext.Date(d) + ", " + clock
	}
	return clock
}

func (m Model) units() []plan.UnitID { return screenform.Units(m.plan) }

func (m Model) unitName(id plan.UnitID) phrase.Text {
	return phrase.Words(screenform.UnitName(m.plan, id, m.win.Lang))
}
