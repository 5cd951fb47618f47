// Package breaks is the part of the desk that begins and ends a break.
package breaks

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/question"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/office"
	"okienko/office/queue"
)

// Rule returns the rule of the key for a break.
func Rule(a action.Action) part.Rule {
	if a != action.Break {
		return part.Rule{}
	}
	return part.Rule{When: mayBreak, Command: beginBreak, Do: toggle, Adjust: adjustButton}
}

// Prompt returns the prompt of the question which break to begin.
func Prompt(kind question.Kind) part.Prompt {
	if kind != question.Break {
		return part.Prompt{}
	}
	return part.Prompt{Line: line, Choices: choices, Accept: beginSelected, IsValid: isValid}
}

func isValid(w part.Window) bool {
	_, busy := w.CurrentTicket()
	return !busy || w.IsTicketUnchanged()
}

// adjustButton labels the Break button to start or end a break.
func adjustButton(w part.Window, it *screen.Item) {
	if w.IsOnBreak() {
		it.Label = phrase.T("desk.do.break_end")
	}
}

func beginBreak(w part.Window) office.Command { return queue.BeginBreak{Desk: w.Seat.Desk} }

// offered returns the available breaks in list order: the two generic kinds, then one for each
// reason in the plan.
func offered(w part.Window) []queue.Break {
	all := []queue.Break{{What: queue.Rest}, {What: queue.BackOffice}}
	for _, r := range w.Office.Plan.BreakReasons {
		b := queue.Break{What: queue.Rest, Why: r.ID}
		if r.Work {
			b.What = queue.BackOffice
		}
		all = append(all, b)
	}
	return all
}

// mayBreak also holds during a visit, which the break then finishes.
func mayBreak(w part.Window) (phrase.Text, bool) {
	if t, busy := w.CurrentTicket(); busy && w.IsAtDesk(t) {
		return w.Allows(action.Finish)
	}
	return w.MayLeave()
}

// toggle ends the current break, or asks which break to start.
func toggle(w part.Window) []part.Intent {
	if w.IsOnBreak() {
		return w.Send(queue.EndBreak{Desk: w.Seat.Desk})
	}
	w.Ask(question.Break, "")
	w.Question.IsSelected = true // the usual break, or that of a draft
	return nil
}

func choices(w part.Window) []viewmodel.Choice {
	var all []viewmodel.Choice
	for _, b := range offered(w) {
		c := viewmodel.Choice{ID: string(b.What), Glyph: "pause", Text: phrase.T("desk.break." + string(b.What)), Detail: phrase.T("desk.break.closed")}
		if b.Why != "" {
			c.ID = "why " + string(b.Why) // cannot collide with a kind
			c.Text, c.Detail = phrase.Words(reasonName(w, b)), c.Text
		}
		all = append(all, c)
	}
	return all
}

// reasonName returns the localised name of a break's reason.
func reasonName(w part.Window, b queue.Break) string {
	r, _ := w.Office.Plan.BreakReason(b.Why)
	return r.Name.In(w.Lang)
}

// beginSelected starts the selected break, with the typed text as a remark. It finishes a visit first.
func beginSelected(w part.Window) []part.Intent {
	all := offered(w)
	if w.Question.Cursor >= len(all) {
		return nil
	}
	b := all[w.Question.Cursor]
	begin := queue.BeginBreak{
		Desk: w.Seat.Desk, What: b.What, Why: b.Why, Reason: question.Truncate(w.Question.Text, question.MaxNameBytes), Until: w.DurationEnd(),
	}
	if _, busy := w.CurrentTicket(); !busy {
		return w.Send(begin)
	}
	if why, ok := mayBreak(w); !ok {
		w.Explain(why)
		return nil
	}
	w.CloseQuestion() // answered, so it leaves no draft
	return w.Send(queue.FinishServing{Desk: w.Seat.Desk}, begin)
}

func line(w part.Window) viewmodel.Line {
	l := w.SearchLine("desk.ask_break", action.Break)
	l.Items[0].Label = phrase.T("desk.do.break_begin")
	if _, busy := w.CurrentTicket(); busy {
		l.Items[0].Label = phrase.T("desk.do.finish_and_break")
	}
	if w.OffersDurations() {
		l.Items = slices.Insert(l.Items, 0, w.DurationButton())
	}
	return l
}

// Panel returns the Hand panel of a desk on a break.
func Panel(w part.Window, b queue.Break) viewmodel.Hand {
	h := viewmodel.Hand{OnBreak: true, State: phrase.T("desk.on_break."+string(b.What), "Time", w.Clock(b.Since))}
	if b.Until > w.Now {
		h.State = phrase.T("desk.on_break_until."+string(b.What), "Time", w.Clock(b.Until))
	}
	reasons := slices.DeleteFunc([]string{reasonName(w, b), b.Reason}, func(s string) bool { return s == "" })
	if len(reasons) > 0 {
		h.Service = phrase.Words(strings.Join(reasons, ", "))
	}
	return h
}

// IsOverdue reports whether the break has passed its announced end.
func IsOverdue(w part.Window) bool {
	b, on := w.CurrentBreak()
	return on && b.Until != 0 && b.Until <= w.Now
}

// Hint returns a hint on how to end the break, noting if it is overdue.
func Hint(w part.Window, b queue.Break) phrase.Text {
	if IsOverdue(w) {
		return phrase.T("desk.hint.break_over", "Key", action.Shortcut(action.Next), "Time", w.Clock(b.Until))
	}
	return phrase.T("desk.hint.next_break", "Key", action.Shortcut(action.Next))
}

// WithLastClerkNotice adds a warning, after the alarms, for a clerk who is choosing a break while nobody
// else calls those who wait.
func WithLastClerkNotice(w part.Window, notices []viewmodel.Notice) []viewmodel.Notice {
	if w.Question.Kind != question.Break {
		return notices
	}
	_, waiting := w.LeftUnserved(func(d queue.Desk) bool { return d.There() && !d.OnBreak() })
	if waiting == 0 {
		return notices
	}
	also := phrase.T("desk.break_alone_shown")
	if w.DurationEnd() == 0 {
		also = phrase.T("desk.break_alone_do")
	}
	at := 0
	for at < len(notices) && notices[at].Weight == viewmodel.Alarm {
		at++
	}
	return slices.Insert(notices, at, viewmodel.Notice{
		Weight: viewmodel.Warning, Glyph: "people", Text: phrase.Plural("desk.break_alone", waiting), Also: also,
	})
}
