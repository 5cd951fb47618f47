package now

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// The shortcut keys for common actions. Undo can share a key with cancelling, because no page
// offers both.
const (
	firstKey  = "F2"
	secondKey = "F7"
	thirdKey  = "F11"
	undoKey   = thirdKey
)

// everywherePage shows all departments at once.
func (m Model) everywherePage() page.Page {
	p := page.Page{Title: phrase.T("frame.now")}
	switch {
	case m.office == nil:
		p.Left = []page.Block{{Kind: page.Body, Text: phrase.T("admin.connecting")}}
		return p
	case len(m.office.Queue.Plan.Departments) == 0:
		p.Left = []page.Block{{Kind: page.Body, Text: phrase.T("now.no_plan")}}
		return p
	}
	p.Under = m.summary()
	watch := page.Block{Kind: page.Watch, ID: departmentsID, Options: []phrase.Text{
		phrase.T("now.head.light"), phrase.T("now.head.department"), phrase.T("now.head.waiting"), phrase.T("now.head.longest"),
		phrase.T("now.head.desks"), phrase.T("now.head.wait"), phrase.T("now.head.who"),
	}}
	for _, v := range m.views() {
		watch.Watched = append(watch.Watched, m.watched(v))
	}
	p.Left = []page.Block{watch}
	message := page.Primary(messageID, phrase.T("now.do_message"), "message")
	message.Value = firstKey
	hours, day := page.Button(hoursID, phrase.T("now.do_hours"), "clock"), page.Button(dayID, phrase.T("now.do_close"), "door")
	hours.Value = secondKey
	what := buttonActions[dayID].of(m)
	noDay, noHours, noMessage := m.forbiddenAll(what), m.forbiddenAll(rescheduling), m.forbiddenAll(telling)
	hours.Off = !m.office.Queue.Day.Open || !noHours.Empty()
	if day.Off = !noDay.Empty(); what == opening {
		day.Label, day.Glyph = phrase.T("now.do_open"), "door"
	}
	message.Off = !noMessage.Empty()
	message.Primary = !message.Off
	p.Buttons = append([]screen.Item{day, hours}, append(m.undoButton(), message)...)
	p.Line = m.lineOr(noDay, noHours, noMessage)
	return p
}

// summary describes the office in one line.
func (m Model) summary() phrase.Text {
	s := &m.office.Queue
	n := s.CountWaiting()
	if !s.Day.Open {
		return phrase.T("now.under_closed")
	}
	if m.now >= s.Day.Closes {
		return phrase.Plural("now.under_after", n, "Time", m.closing(s.Day.Closes))
	}
	return phrase.Plural("now.under", n, "Time", m.closing(s.Day.Closes))
}

// watched returns a department's row in the overview.
func (m Model) watched(v view) page.Watched {
	w := page.Watched{
		ID: string(v.ID), Light: v.light, Word: v.sign(), Name: m.short(v.Department), Under: m.under(v), Count: len(v.waiting),
		Late: v.late, Open: phrase.T("now.desks", "Open", itoa(v.open), "All", itoa(v.desks)), Who: m.who(v),
	}
	if v.favoured > 0 {
		w.Kinds = append(w.Kinds, phrase.T("now.favoured", "Number", itoa(v.favoured)))
	}
	if v.booked > 0 {
		w.Kinds = append(w.Kinds, phrase.T("now.booked", "Number", itoa(v.booked)))
	}
	if len(v.waiting) > 0 {
		w.Longest = m.minutes(v.waiting[0].Reference)
	}
	if w.Wait = v.issuance.notice(); w.Wait.Empty() && v.foretold && v.served { // a forecast needs an open desk
		w.Wait = phrase.Wait(v.wait.From, v.wait.To)
	}
	return w
}

// under returns a department's subtitle: the number of stopped services, or else its ticket
// letters.
func (m Model) under(v view) phrase.Text {
	if v.stopped > 0 {
		return phrase.T("now.stopped", "Number", itoa(v.stopped))
	}
	var letters []string
	for _, s := range m.office.Queue.Plan.Services {
		if s.Department == v.ID && !strings.Contains(strings.Join(letters, " ")+" ", s.Series+" ") {
			letters = append(letters, s.Series)
		}
	}
	return phrase.Words(strings.Join(letters, " · "))
}

// who lists the clerks at a department's desks, with what each is doing and since when.
func (m Model) who(v view) (list []phrase.Text) {
	s := &m.office.Queue
	for _, place := range s.Plan.Desks {
		if desk, _ := s.Desk(place.ID); place.Department == v.ID && desk.Taken() {
			key, pairs := m.work(desk)
			list = append(list, phrase.T("now.who."+key, append(pairs, "Desk", itoa(place.Number), "Clerk", desk.Clerk)...))
		}
	}
	return list
}

// work returns the activity at an occupied desk, as a catalogue key suffix and its arguments.
func (m Model) work(d queue.Desk) (key string, pairs []string) {
	t, busy := m.office.Queue.InHand(d.ID)
	switch {
	case !d.There():
		return "silent", []string{"Time", m.clock(d.Silent)}
	case busy && !m.office.Queue.Unanswered(t, m.now):
		return "serving", []string{"Number", t.Number(), "Time", m.clock(m.now.Add(-m.office.Queue.VisitTime(t, m.now)))}
	case busy:
		return "called", []string{"Number", t.Number(), "Time", m.clock(t.CalledAt)}
	case d.OnBreak() && d.Break.What == queue.BackOffice:
		return "back_office", []string{"Time", m.clock(d.Break.Since)}
	case d.OnBreak():
		return "break", []string{"Time", m.clock(d.Break.Since)}
	}
	return "free", nil
}
