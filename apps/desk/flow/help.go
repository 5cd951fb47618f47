package flow

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/helpcall"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/queue"
)

// help calls for help, accepts a colleague's open call, or asks whether to end a call that this desk raised
// or accepted. It never ends one, since a frightened person presses it again and again.
func (m Model) help() (Model, []Intent) {
	h, ok := m.helpCall()
	switch {
	case !ok:
		return m.sendBeside(queue.CallForHelp{Desk: m.seat.desk})
	case m.concerns(h):
		m.alarmEnd = alarmEnd{h.No, m.now.Add(alarmEndFor)}
		return m, nil
	}
	return m.sendBeside(queue.AcceptHelp{Help: h.No, Desk: m.seat.desk})
}

// concerns reports whether this desk raised or accepted the call.
func (m Model) concerns(h queue.HelpCall) bool { return h.Desk == m.seat.desk || h.By == m.seat.desk }

// helpCall returns the call that the Help key acts on: this desk's own, one that it accepted, or
// else the oldest unaccepted one.
func (m Model) helpCall() (queue.HelpCall, bool) {
	all := m.helpCalls()
	for _, fits := range []func(queue.HelpCall) bool{
		func(h queue.HelpCall) bool { return h.Desk == m.seat.desk },
		m.concerns,
		func(h queue.HelpCall) bool { return !h.Accepted() },
	} {
		if at := slices.IndexFunc(all, fits); at >= 0 {
			return all[at], true
		}
	}
	return queue.HelpCall{}, false
}

// helpItem returns the Help button, labelled with its current effect.
func (m Model) helpItem() screen.Item {
	it := m.item(Help)
	switch h, ok := m.helpCall(); {
	case !ok:
	case m.concerns(h):
		it.Label = phrase.T("desk.do.help_end")
	default:
		it.Label = phrase.T("desk.do.help_accept")
	}
	return it
}

// helpNotices returns the site's calls for help, which precede all other notices.
func (m Model) helpNotices() []Notice {
	var all []Notice
	about, _ := m.helpCall()
	for _, h := range m.helpCalls() {
		n := Notice{Weight: Alarm, Glyph: "warning", Text: m.helpText(h)}
		if h.No == about.No {
			n.Item = m.helpItem()
		}
		all = append(all, n)
	}
	return all
}

// helpText describes a call: who raised it, where, and who is coming. The caller is shown whether
// anybody can see it.
func (m Model) helpText(h queue.HelpCall) phrase.Text {
	by, _ := m.office.Plan.Desk(h.By)
	switch others := m.staffed(); {
	case h.Desk != m.seat.desk:
		return helpcall.Text(&m.office.Plan, h, m.lang)
	case h.ByManager:
		return phrase.T("now.help.comes", "ByClerk", helpcall.Manager(h, m.lang))
	case h.Accepted():
		return phrase.T("desk.help.comes", "ByDesk", decimal(by.Number), "ByClerk", h.ByClerk)
	case others == 0:
		return phrase.T("desk.help.called_alone")
	default:
		return phrase.Plural("desk.help.called", others)
	}
}

// staffed counts the other desks of the building whose windows show a call for help.
func (m Model) staffed() (n int) {
	here := m.siteOf(m.seat.desk)
	for _, d := range m.office.Desks {
		if d.ID != m.seat.desk && d.There() && m.siteOf(d.ID) == here {
			n++
		}
	}
	return n
}

func (m Model) siteOf(id plan.DeskID) plan.SiteID {
	place, _ := m.office.Plan.Desk(id)
	d, _ := m.office.Plan.Department(place.Department)
	return d.Site
}
