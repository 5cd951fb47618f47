package statusform

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/forecast"
	"okienko/office/public"
	"okienko/office/queue"
)

// addConsequences says whom the answer leaves without a clerk, and what residents will read. It comes after the
// controls, so that none of them moves under the pointer.
func addConsequences(w part.Env, f *part.Form) {
	f.Warning(warning(w))
	if w.Office.Day.Open && !lacksHour(w) && !lacksNewcomerPolicy(w) {
		if told := residentsLine(w); told != "" {
			f.Add(page.Block{Kind: page.Body, ID: "told", Text: phrase.T("deskstatus.told", "What", told)})
		}
	}
	if len(leftBehind(w)) > 0 {
		f.SmallPrint(phrase.T("pause.left_behind"))
		f.Choices()
	}
}

// warning returns the sentences about the people whom the answer affects: the resident at the desk,
// those who wait, and those with appointments. It is empty for a clerk who goes on serving.
func warning(w part.Env) phrase.Text {
	in := inputOf(w)
	if in.Back == deskstatus.Serving {
		return phrase.Text{}
	}

	var all []string
	add := func(t phrase.Text) { all = append(all, i18n.Localize(w.Lang, t)) }
	if t, busy := w.CurrentTicket(); busy && in.Leaves() && w.IsAtDesk(t) {
		add(phrase.T("deskstatus.in_visit", "Number", t.Number()))
	}
	// A colleague on a break covers for a clerk who leaves, but not for another break.
	covers := func(d queue.Desk) bool { return d.There() && (in.Leaves() || !d.OnBreak()) }
	if _, waiting := w.LeftUnserved(covers); waiting > 0 {
		add(phrase.Plural("desk.break_alone", waiting))
	}

	if booked := w.BookingsLeftBehind(); len(booked) > 0 && in.IsTimed() {
		// An appointment's row has its time in Number.
		times := slices.Compact(builder.Map(booked, func(c viewmodel.Choice) string { return c.Number }))
		add(phrase.T("deskstatus.booked_meanwhile", "Times", strings.Join(times, ", ")))
	}
	return phrase.Literal(strings.Join(all, " "))
}

// residentsLine returns what the kiosk and the hall will say once the answer is stored, apart from
// the wait. It applies the answer's commands to a copy of the office's state to find out.
func residentsLine(w part.Env) string {
	var changes []queue.Command
	for _, c := range commands(w) {
		changes = append(changes, c.(queue.Command))
	}

	after := w.Office.After(w.Now, changes...)
	if inputOf(w).Back == deskstatus.Serving {
		location := after.Plan.On(w.PlannedToday().Date).DeskLocation(w.Desk())
		return i18n.Localize(w.Lang, queuetext.Location(location.Room, location.Floor, w.Lang))
	}

	var lines []string
	answers := public.Ask(after, new(forecast.Forecast), w.Now)
	for _, id := range w.Desk().Services {
		answer := answers.Service(id, queue.Ordinary)

		// Skip a service if a colleague serves it, if the office has taken it out of use (it
		// rests), or if it has closed and nobody waits.
		isOverForToday := answer.People == 0 && w.ClosingTime(id) <= w.Now
		if answer.Staffed || w.Office.Planned().Rests(id) || isOverForToday {
			continue // her absence changes nothing there
		}

		// Clear the wait, so that the texts leave it out. It is unknown anyway, without a forecast.
		answer.Wait = public.Wait{}
		inHall := queuetext.HallSummary(answer, w.Lang, w.Zone)
		// The hall omits when tickets resume if the break ends at the same time. The kiosk always says it, so its
		// sentence is made without the break's end.
		answer.Back = 0
		atKiosk := queuetext.Refusal(answer, w.Zone)

		for _, t := range append(inHall, atKiosk) {
			if line := i18n.Localize(w.Lang, t); line != "" && !slices.Contains(lines, line) {
				lines = append(lines, line)
			}
		}
	}
	return strings.Join(lines, " · ")
}
