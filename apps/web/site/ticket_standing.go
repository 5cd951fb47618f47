package site

import (
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/public"
)

// standing is what a ticket's holder is told now: a headline and further lines.
type standing struct {
	Headline string
	Lines    []string
}

// standing describes where a ticket stands. If it will not be called today, the lines also say when
// its service next opens, or that the service stays closed when the building opens.
func (req *request) standing(t *public.Ticket) standing {
	t = req.marker().ticket(*t) // a copy, which is changed below
	t.Call.Elsewhere = true     // the holder may have no paper that shows the floor
	var opens string

	// Advice tells the holder why the service is not served and when it returns. If the ticket has
	// none, find the next date on which the building or the service opens.
	if isOverForToday(t) && !t.Advice.Given() {
		next, ok := req.opening(req.siteOf(t.Service))
		date := calendar.DateOf(next, req.zone)
		// A service on duty may open before its building does.
		serviceDates := req.laterDates(t.Service)
		if len(serviceDates) > 0 && (!ok || serviceDates[0].Before(date)) {
			date = serviceDates[0]
			ok = true
		}
		switch {
		case !ok && req.hasNoReturn(req.siteOf(t.Service)): // the building is closed without an end date
			t.Advice = public.Advice{Cause: public.Absence, ForGood: req.isClosedForGood(req.siteOf(t.Service))}
		case !ok: // no opening is known, so none is promised
		case !req.days.On(date).Service(t.Service).Hours.Valid(): // the building opens, but the service does not
			t.Advice = req.closedAdvice(t.Service, date)
		case date.String() != req.live.Day.Date: // the business day that is over for this ticket is not offered again
			from, _, _ := req.days.On(date).Service(t.Service).Hours.On(date, req.zone)
			opens = req.opensAt(from)
		}
	}

	var room string // such as "room 7", which a narrow screen must not break
	if !i18n.IsRoomName(t.Call.Room) {
		room = req.localize(i18n.Room(t.Call.Room))
	}
	var lines []string
	for _, line := range queuetext.StandingOn(t, req.live.Day, req.now(), req.lang, req.zone) {
		lines = append(lines, strings.ReplaceAll(req.localize(line), room, unbroken(room)))
	}
	if opens != "" {
		lines = append(lines, opens)
	}
	return standing{lines[0], lines[1:]} // a standing begins with the headline
}

func isOverForToday(t *public.Ticket) bool {
	return t.Step() == public.StepNotToday || t.Step() == public.StepNextDay
}
