package site

import (
	"fmt"
	"slices"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// This file describes how the coming days differ from the regular week: closures, other hours, and
// duties, which are hours in which something is open although the building is otherwise closed.
// Package hourstext writes the sentences.

// audience returns the readers for whom hours are described: the visitors of a building, or of some
// departments in it. Names and rooms in a language other than the page's are marked; see marker.
func (req *request) audience(site plan.SiteID, departments []plan.DepartmentID) hourstext.Audience {
	return hourstext.Audience{Days: req.days.Reworded(req.marker().names, req.marker().room), Site: site, Departments: departments}
}

// differences returns a line for each difference from a building's regular week, today's first.
func (req *request) differences(site plan.SiteID) []string {
	return req.cachedForMinute("differences "+string(site), func() []string {
		return req.audience(site, nil).AllLines(req.local(req.now()), req.lang)
	})
}

// boardDifferences is like differences, for a board, which shows one line at a time. With
// besideQueues it returns the lines for a screen that also lists the waits.
func (req *request) boardDifferences(site plan.SiteID, departments []plan.DepartmentID, besideQueues bool) []string {
	return req.cachedForMinute(fmt.Sprint("board differences ", site, departments, besideQueues), func() []string {
		a := req.audience(site, departments)
		if besideQueues {
			return a.LinesBesideQueues(req.local(req.now()), req.lang)
		}
		return a.Lines(req.local(req.now()), req.lang)
	})
}

// duty returns a sentence about what is open in a building that is otherwise closed today. It
// returns "" if there is no duty, or it has ended.
func (req *request) duty(site plan.SiteID, departments []plan.DepartmentID) string {
	return req.cachedForMinute(fmt.Sprint("duty ", site, departments), func() string {
		a := req.audience(site, departments)
		if n, has := a.Duty(req.local(req.now())); has {
			return a.Sentence(n, req.lang, hourstext.NamesIn(req.lang))
		}
		return ""
	})
}

// announcesDuty reports whether a building's differences have a line of their own for a service that
// is open today, as they do for a duty on a single Saturday.
func (req *request) announcesDuty(site plan.SiteID) bool {
	return slices.ContainsFunc(req.audience(site, nil).Notices(req.local(req.now())), func(n hourstext.Notice) bool {
		return n.Today && n.Kind == hourstext.OfService && !n.IsClosure()
	})
}

// openingDay is one of a building's coming days.
type openingDay struct {
	ID               string
	Date, Hours, Why string
	Dated, Weekly    []string // what differs for its services on this date, and every week; Weekly is folded
}

// comingDays returns a building's hours for seven days. Once today has begun they start tomorrow,
// since the queues describe today.
func (req *request) comingDays(site plan.SiteID) []openingDay {
	return req.cachedForMinute("days "+string(site), func() (days []openingDay) {
		if !req.hasWeek(site) {
			return nil
		}
		a := req.audience(site, nil)
		first := req.local(req.now())
		if req.hasBegun() {
			first = first.AddDate(0, 0, 1)
		}
		for _, d := range a.Week(first) {
			days = append(days, req.openingDay(a, d))
		}
		return days
	})
}

func (req *request) openingDay(a hourstext.Audience, d hourstext.Day) openingDay {
	date := calendar.DateOf(d.Date, req.zone)
	day := openingDay{
		ID:    string(a.Site) + "-" + date.String(),
		Date:  i18n.ShortDate(req.lang, d.Date),
		Hours: d.Span,
		Why:   req.reasonForHours(a.Opening(date)),
	}
	if d.Span == "" {
		day.Hours = req.t("kiosk.closed_day")
	}
	for _, n := range a.NoticesOn(date) {
		switch {
		case n.Kind == hourstext.OfService, n.Kind == hourstext.OfWeekday && d.Span == "": // on a closed day it is a duty, which must be seen
			day.Dated = append(day.Dated, a.SentenceWithoutDays(n, req.lang, hourstext.NamesIn(req.lang)))
		case n.Kind == hourstext.OfWeekday:
			day.Weekly = append(day.Weekly, a.SentenceWithoutDays(n, req.lang, hourstext.NamesIn(req.lang)))
		}
	}
	return day
}

// reasonForHours returns the reason for a day's hours: the office's own sentence, or else the name of the
// holiday.
func (req *request) reasonForHours(o plan.Opening) string {
	if e, _ := req.days.Plan.Entry(o.Entry); e.Sentence.Main() != "" {
		return req.name(e.Sentence)
	}
	why := hourstext.Reason(o.Day)
	why.Literal = req.marker().untranslated(why.Literal)
	return req.localize(why)
}

// whyClosed returns the reason for which a building is closed all of today. It returns "" if the
// building opens, or if one of the lines in said gives the reason already.
func (req *request) whyClosed(site plan.SiteID, said []string) string {
	o := req.days.On(req.today()).Site(site)
	why := req.reasonForHours(o)
	if !o.Open && !o.ByHand && !containsSentence(said, why) {
		return why
	}
	return ""
}
