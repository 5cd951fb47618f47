package setup

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/builder"
	"okienko/apps/admin/flow/displaced"
	"okienko/apps/admin/flow/exceptions"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
)

const (
	effectID = "effect"
	pastID   = "past"
)

// consequences says what the form's exception does, before it is applied.
func (c calendarPage) consequences() {
	f := c.form
	switch {
	case !f.isInDraft:
		return
	case f.To.Before(c.today()) && f.From != f.old.From:
		c.pastNote(f.From, f.To)
	case f.Kind == exceptions.Away:
		c.absenceNotes(f.Absence())
	default:
		before := *f.start
		exceptions.Replace(&before, f.old, exceptions.Exception{})
		c.Note(page.Info, phrase.Words(i18n.SayAll(c.lang, c.view().effects(&before, f.Exception)))).ID = effectID
	}
	if i := slices.IndexFunc(c.validation.problems, func(p plan.Problem) bool { return isCalendarPath(p.Path) }); i >= 0 {
		c.Note(page.Warning, faultText(c.validation.problems[i])).ID = "problem"
	} else if bookings := c.displacedBookings(); len(bookings) > 0 {
		c.Add(displaced.Warning(bookings))
	}
}

func (pb *pageBuilder) pastNote(from, to calendar.Date) {
	pb.Note(page.Warning, phrase.T("dates.past", "Days", dateRange(from, to))).ID = pastID
}

// effects compares the days of an exception with a plan that lacks it.
func (v view) effects(before *plan.Plan, e exceptions.Exception) (all []phrase.Text) {
	var changed int
	var opened, closed []string
	for d := range exceptions.Days(e.From, e.To) {
		var changes, opens, isOpen bool
		for _, s := range v.plan.Sites {
			was, is := plannedHours(before, s.ID, e.Service, d), plannedHours(v.plan, s.ID, e.Service, d)
			changes, opens, isOpen = changes || was.Valid() && was != is, opens || is.Valid() && !was.Valid(), isOpen || is.Valid() && e.Includes(s.ID)
		}
		switch {
		case opens:
			opened = append(opened, v.shortDay(d))
		case changes:
			changed++
		case !isOpen && e.Kind == exceptions.OtherHours:
			closed = append(closed, v.shortDay(d))
		}
	}
	if opened == nil {
		all = append(all, phrase.Plural("dates.changed", changed))
	}
	all = append(all, listed("dates.opens", opened), listed("dates.stay_closed", closed))
	if changed == 0 && closed != nil && e.From != e.To {
		all = append(all, phrase.T("dates.open_alone"))
	}
	if e.Service == "" {
		all = append(all, listed("dates.left_out", v.siteNames(e.Without)))
	}
	switch {
	case e.Kind != exceptions.OtherHours:
	case e.Service != "":
		all = append(all, phrase.T("dates.within_building"))
	default:
		all = append(all, listed("dates.own_hours", v.heldToOwnHours(e)))
	}
	return slices.DeleteFunc(all, phrase.Text.Empty)
}

// plannedHours returns the hours of a service on d, or those of a building if no service is given.
func plannedHours(p *plan.Plan, site plan.SiteID, id plan.ServiceID, d calendar.Date) calendar.Span {
	if id != "" {
		return p.On(d).Service(id).Planned
	}
	return p.On(d).Site(site).Hours
}

// heldToOwnHours names the buildings and services that get less than an exception's hours, because of their own.
func (v view) heldToOwnHours(e exceptions.Exception) (names []string) {
	p, days := v.plan, slices.Collect(exceptions.Days(e.From, e.To))
	for _, s := range p.Sites {
		getsLess := func(d calendar.Date) bool {
			usual := p.On(d).Site(s.ID).Usual
			return (e.From == e.To || usual.Valid()) && exceeds(e.Hours, usual)
		}
		if e.Includes(s.ID) && e.Limits(p, s.ID) && !slices.Contains(e.Longer, s.ID) && slices.ContainsFunc(days, getsLess) {
			names = append(names, s.Name.In(v.lang))
		}
	}
	for _, s := range p.Services {
		site := siteOfDepartment(p, s.Department)
		getsLess := func(d calendar.Date) bool {
			day := p.On(d).Service(s.ID)
			return day.IsOffered() && exceeds(day.Building, day.Planned)
		}
		if e.Includes(site) && slices.ContainsFunc(days, getsLess) {
			names = append(names, s.Name.In(v.lang))
		}
	}
	return names
}

func (v view) siteNames(ids []plan.SiteID) []string {
	return builder.Map(ids, func(id plan.SiteID) string {
		site, _ := v.plan.Site(id)
		return cmp.Or(site.Name.In(v.lang), v.plan.Name.In(v.lang))
	})
}

// SurpriseWarning tells of the next days on which a plan opens a building that the manager may think closed.
func SurpriseWarning(p *plan.Plan, today calendar.Date, lang string) phrase.Text {
	all := exceptions.Surprises(p, today)
	if all == nil {
		return phrase.Text{}
	}
	return view{plan: p, lang: lang}.surpriseText(all[0])
}

func (v view) surpriseText(s exceptions.Surprise) phrase.Text {
	key := "dates.range_opens"
	if s.IsDayOff {
		key = "dates.day_off_misses"
	}
	return phrase.T(key, "Name", v.siteNames([]plan.SiteID{s.Site})[0], "Days", shortList(builder.Map(s.Days, v.weekday)))
}

// surpriseQuestion asks about one surprise at a time. The answer goes into the draft.
func (c calendarPage) surpriseQuestion() {
	all := exceptions.Surprises(&c.draft, c.today())
	if all == nil {
		return
	}
	s := all[0]
	answer := func(id, label string, change func(*plan.Plan)) screen.Item {
		return c.button(id, label, "", func() {
			c.editDraft(change)
			c.revealDay(s.Days[0])
		})
	}
	c.Note(page.Warning, c.view().surpriseText(s)).ID = "surprise"
	c.Actions("surprise_answers",
		answer("close_days", "dates.do_close", s.Close),
		answer("keep_open", "dates.do_keep", func(p *plan.Plan) { s.Keep(p, say(p.Lang(), phrase.T("dates.extra_day"))) }))
}
