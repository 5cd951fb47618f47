package flow

import (
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// breaks returns the available breaks in list order: the two generic kinds, then one for each
// reason in the plan.
func (m Model) breaks() []queue.Break {
	all := []queue.Break{{What: queue.Rest}, {What: queue.BackOffice}}
	for _, r := range m.office.Plan.BreakReasons {
		b := queue.Break{What: queue.Rest, Why: r.ID}
		if r.Work {
			b.What = queue.BackOffice
		}
		all = append(all, b)
	}
	return all
}

// currentBreak returns the desk's current break, if any.
func (m Model) currentBreak() (queue.Break, bool) {
	if m.office == nil {
		return queue.Break{}, false
	}
	d, _ := m.office.Desk(m.seat.desk)
	return d.Break, d.OnBreak()
}

func (m Model) onBreak() bool {
	_, on := m.currentBreak()
	return on
}

// mayBreak also holds during a visit, which the break then finishes.
func (m Model) mayBreak() (phrase.Text, bool) {
	if t, busy := m.hand(); busy && m.visiting(t) {
		return m.allows(Finish)
	}
	return m.mayLeave()
}

// toggleBreak ends the current break, or asks which break to start.
func (m Model) toggleBreak() (Model, []Intent) {
	if _, on := m.currentBreak(); on {
		return m.send(queue.EndBreak{Desk: m.seat.desk})
	}
	return m.askAbout(breaking, "")
}

func (m Model) breaksShown() []Choice {
	var all []Choice
	for _, b := range m.breaks() {
		c := Choice{ID: string(b.What), Glyph: "pause", Text: phrase.T("desk.break." + string(b.What)), Detail: phrase.T("desk.break.closed")}
		if b.Why != "" {
			c.ID = "why " + string(b.Why) // cannot collide with a kind
			c.Text, c.Detail = phrase.Words(m.breakReason(b)), c.Text
		}
		all = append(all, c)
	}
	return all
}

// breakReason returns the localised name of a break's reason.
func (m Model) breakReason(b queue.Break) string {
	r, _ := m.office.Plan.BreakReason(b.Why)
	return r.Name.In(m.lang)
}

// beginRest starts the selected break, with the typed text as a remark. It finishes a visit first.
func (m Model) beginRest() (Model, []Intent) {
	all := m.breaks()
	if m.ask.at >= len(all) {
		return m, nil
	}
	b := all[m.ask.at]
	begin := queue.BeginBreak{
		Desk: m.seat.desk, What: b.What, Why: b.Why, Reason: cut(m.ask.typed, longestName), Until: m.lastsUntil(),
	}
	if _, busy := m.hand(); !busy {
		return m.send(begin)
	}
	if why, ok := m.mayBreak(); !ok {
		return m.explain(why), nil
	}
	m.ask = ask{} // answered, so it leaves no draft
	return m.send(finishServing(m), begin)
}

// restShown returns the Hand panel of a desk on a break.
func (m Model) restShown(b queue.Break) Hand {
	h := Hand{Rests: true, State: phrase.T("desk.on_break."+string(b.What), "Time", m.clock(b.Since))}
	if b.Until > m.now {
		h.State = phrase.T("desk.on_break_until."+string(b.What), "Time", m.clock(b.Until))
	}
	said := slices.DeleteFunc([]string{m.breakReason(b), b.Reason}, func(s string) bool { return s == "" })
	if len(said) > 0 {
		h.Service = phrase.Words(strings.Join(said, ", "))
	}
	return h
}

// overstays reports whether the break has passed its announced end.
func (m Model) overstays() bool {
	b, on := m.currentBreak()
	return on && b.Until != 0 && b.Until <= m.now
}

// restHint returns a hint on how to end the break, noting if it is overdue.
func (m Model) restHint(b queue.Break) phrase.Text {
	if m.overstays() {
		return phrase.T("desk.hint.break_over", "Key", Shortcut(Next), "Time", m.clock(b.Until))
	}
	return phrase.T("desk.hint.next_break", "Key", Shortcut(Next))
}

// breakItem returns the Break button, labelled to start or end a break.
func (m Model) breakItem() screen.Item {
	it := m.item(Break)
	if _, on := m.currentBreak(); on {
		it.Label = phrase.T("desk.do.break_end")
	}
	return it
}
