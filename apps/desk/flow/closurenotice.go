package flow

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/answer"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hours"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

const maxClosedNames = 2

// withClosureNotice tells the clerk that the calendar has closed services of hers, and what those who wait are told.
// Of several closures it names one in which somebody waits.
func withClosureNotice(w part.Window, all []viewmodel.Notice) []viewmodel.Notice {
	if len(w.Office.Plan.Calendar) == 0 || !w.Office.Day.Open || slices.ContainsFunc(all, func(n viewmodel.Notice) bool { return n.Weight == viewmodel.Alarm }) {
		return all
	}
	day, desk := w.Office.Planned(), w.Desk()
	awaited := make(map[plan.ServiceID]bool)
	w.Office.Live(func(t queue.Ticket) { awaited[t.Service] = awaited[t.Service] || t.Phase == queue.Waiting })
	closed := make(map[calendar.Span][]plan.ServiceID)
	var first plan.ServiceID
	var during calendar.Span
	for i := range w.Office.Plan.Services {
		id := w.Office.Plan.Services[i].ID
		if !day.Serves(&desk, id) {
			continue
		}
		if span := closedHours(w, day, id, awaited[id]); span.Valid() {
			closed[span] = append(closed[span], id)
			if first == "" || awaited[id] && !awaited[first] {
				first, during = id, span
			}
		}
	}
	if first == "" {
		return all
	}
	text := closureText(w, day.Date, closed[during], during)
	if awaited[first] && during == calendar.AllDay() {
		if advice := public.Ask(w.Office, &forecast.Forecast{}, w.Now).Service(first, queue.Ordinary).Advice; advice.Given() {
			text = phrase.T("deskday.closed_told", "Closed", i18n.Say(w.Lang, text), "Told", w.JoinTexts(answer.Advice(advice, w.Lang)...).Words)
		}
	}
	return withInfo(all, "calendar", text)
}

// closedHours returns those of a closure that holds now. What happens every week is news only if somebody waits in vain.
func closedHours(w part.Window, day plan.Day, id plan.ServiceID, isAwaited bool) calendar.Span {
	own := day.Service(id)
	if !own.Planned.Valid() {
		e, byEntry := w.Office.Plan.Entry(own.Entry)
		isNews := byEntry && own.IsOffered() && (isAwaited || !e.IsLasting()) || own.Why == plan.OutOfSeason && isAwaited
		if _, closes := w.Office.HoursOf(id); isNews && own.Why != plan.ByAbsence && (w.Office.Day.ByPlan || closes <= w.Now) {
			return calendar.AllDay()
		}
		return calendar.Span{}
	}
	minute := calendar.TimeOf(w.Now.Time().In(w.Zone))
	now := calendar.Span{From: minute, To: minute + 1}
	for _, e := range day.Entries() {
		if e.What == plan.Closed && !e.IsLasting() && e.During.Outside(own.Planned).Within(now).Valid() && slices.Contains(w.Office.Plan.ServicesOf(*e), id) {
			return e.During
		}
	}
	return calendar.Span{}
}

func closureText(w part.Window, date calendar.Date, services []plan.ServiceID, during calendar.Span) phrase.Text {
	say := func(t phrase.Text) string { return i18n.Say(w.Lang, t) }
	var all []string
	for _, subject := range hours.Subjects(plan.Days{Plan: &w.Office.Plan}, date, services) {
		all = append(all, subject.In(w.Lang))
	}
	names, when := strings.Join(all[:min(len(all), maxClosedNames)], "; "), say(phrase.T("differs.today"))
	if len(all) > maxClosedNames {
		names = say(phrase.T("differs.among_others", "Names", names))
	}
	if during != calendar.AllDay() {
		when = calendartext.Hours(during)
	}
	return phrase.T("deskday.closed", "What", say(phrase.T("differs.of", "Names", names, "What", say(phrase.T("differs.closed"))+" "+when)))
}
