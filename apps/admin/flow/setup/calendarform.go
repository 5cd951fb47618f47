package setup

import (
	"slices"

	"okienko/apps/admin/flow/builder"
	"okienko/apps/admin/flow/exceptions"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// The controls of an exception's form.
const (
	daysID      = "days"
	kindID      = "kind"
	dayHoursID  = "day_hours"
	dayReasonID = "day_reason"
	awayDeskID  = "away_desk"
	buildingsID = "buildings"
	longerID    = "longer"
)

// exceptionForm is the exception that is being entered or changed. Each answer writes it anew into the draft as that
// was at the start, so that nothing half-typed leaves a trace.
type exceptionForm struct {
	exceptions.Exception
	old   exceptions.Exception // what it replaces
	start *plan.Plan

	daysText, hoursText, reasonText string

	picked       string // its days, as page.Month takes them
	followsPicks bool   // the last answer was a pick, so the next pick corrects it
	isInDraft    bool
	showsMissing bool // empty fields count as faults
}

func (f *exceptionForm) setDays(text string, today calendar.Date) {
	f.daysText, f.From, f.To, f.picked = text, calendar.Date{}, calendar.Date{}, ""
	if days := calendartext.ReadNearDays(text, today); days != nil {
		f.From, f.To = days[0], days[len(days)-1]
		f.picked = f.To.String() + page.RangeSeparator + f.From.String()
	}
}

// fault returns the first control that keeps a begun exception out of the draft, and why.
func (f *exceptionForm) fault(p *plan.Plan) (id string, why phrase.Text) {
	switch {
	case f.From.IsZero() && (f.Kind != "" || f.daysText != ""):
		return daysID, phrase.T("setup.fault_date")
	case f.Kind == exceptions.Away && f.Desk == "":
		return awayDeskID, phrase.T("problem.missing")
	case f.Kind == exceptions.Away, f.Kind == "":
	case f.Kind == exceptions.OtherHours && !f.Hours.Valid():
		return dayHoursID, phrase.T("problem.wrong_hours")
	case f.Service != "":
	case len([]rune(f.Reason)) > plan.MaxText && f.Reason != f.old.Reason:
		return dayReasonID, faultText(plan.Problem{Fault: plan.TooLongText, To: plan.MaxText})
	case !unprintableFault(f.Reason).Empty():
		return dayReasonID, unprintableFault(f.Reason)
	case len(f.Without) == len(p.Sites):
		return buildingsID, faultText(plan.Problem{Fault: plan.NoneListed})
	}
	return "", phrase.Text{}
}

// rebase brings other people's changes into the draft from which the form starts.
func (f *exceptionForm) rebase(from, to plan.Plan) {
	if f.start == nil {
		return
	}
	merged, _ := edit.Merge(from, *f.start, to)
	if f.start = &merged; exceptions.Differ(&from, &to) && f.old.Kind != "" || len(from.Sites) != len(to.Sites) {
		*f = exceptionForm{} // what it is about may be gone; the draft keeps the answers
	}
}

// isExceptionUnfinished reports whether the form holds an exception that the draft lacks, and then points at what is wrong.
func (m *Model) isExceptionUnfinished() bool {
	id, _ := m.days.form.fault(&m.draft)
	if id == "" || m.days.form.Kind == "" {
		return false
	}
	m.days.form.showsMissing = true
	m.focusOn(id)
	return true
}

func (m *Model) beginException(kind exceptions.Kind) {
	m.days.form = exceptionForm{Exception: exceptions.Exception{Kind: kind}}
	m.focusOn(daysID)
}

func (m *Model) openException(e exceptions.Exception) {
	start := m.draft
	m.days.form = exceptionForm{
		Exception: e, old: e, start: &start, isInDraft: true,
		daysText: dateRange(e.From, e.To), hoursText: calendartext.Hours(e.Hours), reasonText: e.Reason,
	}
	if first := m.firstShownDay(); !e.Overlaps(first, first) {
		m.revealDay(e.From)
	}
	m.focusOn(daysID)
}

// answer changes the form, and the draft with it.
func (c calendarPage) answer(change func()) {
	f := c.form
	change()
	if f.followsPicks = false; f.Kind == "" {
		return
	}
	if f.start == nil {
		start := c.draft
		f.start = &start
	}
	id, _ := f.fault(f.start)
	f.isInDraft, c.draft = id == "", *f.start
	c.editDraft(func(p *plan.Plan) {
		if f.isInDraft && !f.Equal(f.old) {
			exceptions.Replace(p, f.old, f.Exception)
		}
	})
}

func (c calendarPage) removeException() {
	if f := c.form; f.start != nil {
		c.draft = *f.start
		c.editDraft(func(p *plan.Plan) { exceptions.Replace(p, f.old, exceptions.Exception{}) })
	}
	*c.form = exceptionForm{}
	c.focusOn(monthID)
}

func (c calendarPage) fields() {
	f := c.form
	c.textField(daysID, "dates.days", f.daysText, func(text string) {
		if f.setDays(text, c.today()); !f.From.IsZero() && !f.Overlaps(c.firstShownDay(), c.firstShownDay()) {
			c.revealDay(f.To)
			c.revealDay(f.From)
		}
	}).Hint = phrase.T("dates.days_hint")
	c.kindChoice()
	switch f.Kind {
	case exceptions.Away:
		desks := slices.DeleteFunc(deskOptions(&c.draft), func(o option) bool { return o.id != string(f.Desk) && !c.scope.hasDesk(&c.draft, plan.DeskID(o.id)) })
		c.dropDown(awayDeskID, phrase.T("setup.field.desk"), desks, []string{string(f.Desk)}, func(id string) {
			c.answer(func() { f.Desk = plan.DeskID(id) })
		}).Empty = phrase.T("setup.unnamed.absence")
	case exceptions.OtherHours:
		c.textField(dayHoursID, "setup.field.hours", f.hoursText, func(text string) {
			if span, ok := calendartext.ReadHours(text); ok {
				f.hoursText, f.Hours = text, span
			} else {
				f.hoursText, f.Hours = text, calendar.Span{}
			}
		})
		fallthrough
	case exceptions.Closed:
		if f.Service != "" { // it has one building, and residents are told no reason
			break
		}
		c.textField(dayReasonID, "setup.field.reason", f.reasonText, func(text string) { f.reasonText, f.Reason = text, plan.Tidy(text) })
		c.buildings()
	}
	id, why := f.fault(&c.draft)
	for i, b := range c.Page.Right {
		if b.ID == id && id != c.editedField && (f.showsMissing || b.Value != "" || id == buildingsID) {
			c.Page.Right[i].Fault = why
		}
	}
}

func (c calendarPage) textField(id, label, text string, set func(string)) *page.Block {
	b := c.Field(id, phrase.T(label), text, func(text string) { c.answer(func() { set(text) }) })
	b.Form = true
	return b
}

// kindChoice asks what happens. A service's calendar never closes the building, even while the office's level has no
// exceptions for services.
func (c calendarPage) kindChoice() {
	f, kinds, hint := c.form, []exceptions.Kind{exceptions.Closed, exceptions.OtherHours, exceptions.Away}, phrase.Text{}
	service := f.Service
	switch takesService := c.scope.service != "" && (f.Kind == "" || f.Kind == exceptions.Away); {
	case takesService && c.level < plan.ExceptionLevel:
		kinds, hint = []exceptions.Kind{exceptions.Away}, phrase.T("dates.service_hint")
	case takesService:
		service = c.scope.service
	case service != "" && f.Kind != exceptions.Away:
		hint = c.view().onlyService(service)
	}
	choose := func(kind exceptions.Kind) {
		if f.Kind == "" {
			for _, s := range c.draft.Sites {
				f.Without = withSite(f.Without, s.ID, !c.scope.hasSite(s.ID))
			}
		}
		c.answer(func() { f.Kind, f.Service = kind, service })
	}
	c.Choice(kindID, "dates.what", builder.OneOf(f.Kind, choose, kindName, kinds...)).Hint = hint
}

func kindName(k exceptions.Kind) phrase.Text { return phrase.T("dates.kind." + string(k)) }

// buildings asks where the exception holds, and whether it goes beyond the own hours of a building.
func (c calendarPage) buildings() {
	f, p := c.form, &c.draft
	if len(p.Sites) < 2 {
		return
	}
	var chosen []string
	for _, s := range p.Sites {
		if f.Includes(s.ID) {
			chosen = append(chosen, string(s.ID))
		}
	}
	c.dropDown(buildingsID, phrase.T("dates.buildings"), siteOptions(p), chosen, func(id string) {
		c.answer(func() { f.Without = withSite(f.Without, plan.SiteID(id), f.Includes(plan.SiteID(id))) })
	}).Ticks = true
	limited := slices.DeleteFunc(siteOptions(p), func(o option) bool { return !f.Includes(plan.SiteID(o.id)) || !f.Limits(p, plan.SiteID(o.id)) })
	if f.Kind != exceptions.OtherHours || len(limited) == 0 {
		return
	}
	longer := builder.Map(f.Longer, func(id plan.SiteID) string { return string(id) })
	b := c.dropDown(longerID, phrase.T("dates.where_longer"), limited, longer, func(id string) {
		c.answer(func() { f.Longer = withSite(f.Longer, plan.SiteID(id), !slices.Contains(longer, id)) })
	})
	b.Ticks, b.Empty = true, phrase.T("dates.nowhere")
}

// withSite returns a copy of a list that has a building, or has it not.
func withSite(list []plan.SiteID, id plan.SiteID, has bool) []plan.SiteID {
	list = slices.DeleteFunc(slices.Clone(list), func(other plan.SiteID) bool { return other == id })
	if has {
		return append(list, id)
	}
	return list
}
