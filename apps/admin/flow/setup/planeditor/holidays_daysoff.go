package planeditor

import (
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/text/calendartext"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// An office that does not use Poland's holidays lists its own days off. The date field of a day off takes
// several days at once, such as "24-26.12". The selected item then has the first day, and a copy of it is
// appended to the list for each further day. Each keystroke replaces the copies of the previous one.

// daysOffState is what the page of days off remembers.
type daysOffState struct {
	form   listform.FormID // the form in which the days were typed
	copies int             // how many of the list's last items are copies of the selected item
}

// daysOffPage is the table of days off beside the selected day's form.
type daysOffPage struct {
	*listform.Page
	own *daysOffState
}

func (pg daysOffPage) draw() {
	pg.ItemTable(listform.Table{BeforeRemove: pg.removeCopies})
	if !pg.HasItem {
		return
	}

	pg.ItemBesideTable(listform.Form{AddField: pg.field})
	if !pg.OnlyFields {
		pg.pastDaysNote()
	}
}

// field adds the date or the reason. The copies follow both.
func (pg daysOffPage) field(f listform.Field) {
	f.AfterTyping = pg.replaceCopies
	pg.AddField(f)
}

// copies returns how many copies were appended since the form was opened.
func (pg daysOffPage) copies() int {
	if pg.own.form != pg.State.FormID() {
		return 0
	}
	return pg.own.copies
}

// replaceCopies gives p a copy of the selected item for each further day that is typed now.
func (pg daysOffPage) replaceCopies(p *plan.Plan) {
	days := pg.typedDays(pg.List.Item(pg.Index))
	copies := pg.List.SetCopies(p, pg.Index, pg.copies(), days)
	*pg.own = daysOffState{form: pg.State.FormID(), copies: copies}
}

func (pg daysOffPage) removeCopies(p *plan.Plan) { pg.List.SetCopies(p, pg.Index, pg.copies(), nil) }

// typedDays returns the days that were typed into the date field of the item at a path, or nil.
func (pg daysOffPage) typedDays(item string) []calendar.Date {
	text, isTyped := pg.State.Typed(item + ".date")
	if !isTyped {
		return nil
	}
	return calendartext.ParseDays(text, pg.Office.Today())
}

// pastDaysNote warns if all the days that were typed for a new item are in the past.
func (pg daysOffPage) pastDaysNote() {
	days := pg.typedDays(pg.State.NewItem())
	if days != nil && days[len(days)-1].Before(pg.Office.Today()) {
		pg.Add(preview.PastNote(days[0], days[len(days)-1]))
	}
}
