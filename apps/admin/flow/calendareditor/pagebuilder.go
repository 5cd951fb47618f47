package calendareditor

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// The items of section.Hours that belong to the settings, and to which the calendar's header links.
const (
	weekItem     = "week"
	holidaysItem = "holidays"
)

// pageBuilder builds a page, and records what each of its controls does to the model. The page is
// built both to be shown ([Model.Page]) and to dispatch input ([Model.onInput]).
type pageBuilder struct {
	*Model
	*builder.Builder
	Page page.Page

	// isForTyping is set if the page is built only to dispatch typed text. The slow parts, such as
	// the grid, are then left out.
	isForTyping bool
}

func (m *Model) build(isForTyping bool) *pageBuilder {
	pb := &pageBuilder{Model: m, isForTyping: isForTyping}
	pb.Builder = builder.New(&pb.Page)
	if m.nav.AtHome() {
		pb.calendarPage()
	} else {
		pb.reviewPage()
	}
	return pb
}

// Page returns the page that is shown now.
func (m Model) Page(env section.Env) page.Page {
	// Catch up if the user has changed, or the cache was reset, since the last message.
	if env.User != m.env.User || m.cachedFor == (cacheKey{}) {
		m, _ = Update(m, nil, env)
	}
	m.env = env

	const isForTyping = false
	p := m.nav.CompletePage(m.build(isForTyping).Page, func(at pageID) phrase.Text {
		if at == reviewPageID {
			return phrase.T("setup.page.review")
		}
		return phrase.T("frame.hours")
	})

	if m.focus != "" && m.nav.AtHome() { // the window applies Focus only when the page's name changes
		p.Name = p.Name + "-" + strconv.Itoa(m.focusCount)
		p.Focus = m.focus
	}
	return p
}

// onInput dispatches the user's input to the control that it is for.
func (m *Model) onInput(msg any) {
	if m.form.what == "" { // The form for today's hours has been closed.
		m.isForTodaysHours = false
	}

	typed, isTyped := msg.(page.Typed)
	pb := m.build(isTyped)
	m.form.editedField = typed.ID // empty for any input but typing
	m.nav.ClearNotice()
	pb.Dispatch(msg)
}

func (pb *pageBuilder) button(id, label string, do func()) screen.Item {
	return pb.Button(id, phrase.T(label), do)
}

// calendarPage builds the main page: the grid with the entry list or the preview on the left, and
// the form on the right.
func (pb *pageBuilder) calendarPage() {
	const gridShare = 0.67 // of the page's width
	pb.Page.LeftShare = gridShare
	pb.Page.Focus = monthID
	if pb.isForTyping {
		pb.questionFields() // nothing else on the left takes text
	} else {
		pb.header()
		pb.leftColumn()
	}

	pb.UseRightColumn()
	if pb.permitted == nil {
		pb.Body(phrase.T("dates.only_read"))
	} else {
		pb.fields()
	}

	if pb.form.what == "" { // no entry is begun
		pb.unexpectedOpeningPrompt()
		pb.doneToday()
	} else {
		pb.formButtons()
	}
}

func (pb *pageBuilder) leftColumn() {
	pb.UseColumn(&pb.Page.Top)
	pb.toolbar()
	pb.UseColumn(&pb.Page.Left)
	pb.month()
	pb.questionFields()

	if !pb.form.colleagueNote.Empty() {
		pb.Add(warning("colleague", pb.form.colleagueNote))
	}
	if pb.draft.hasPreview() {
		pb.addShortPreview(&pb.draft)
	} else {
		pb.entryList()
	}
}

func (pb *pageBuilder) formButtons() {
	pb.addEnterKey()
	pb.FooterButton(pb.button("cancel", "dates.do_cancel", pb.closeForm), "")

	label := "setup.do_changes"
	if pb.openQuestion() != "" {
		label = "dates.do_question"
	}
	pb.FooterButton(pb.Bind(page.Primary(reviewID, phrase.T(label), ""), pb.reviewForm), applyKey)
}

// header adds the links to the weekly hours and the holidays, the button for a new entry, and Undo.
func (pb *pageBuilder) header() {
	// Above a service's calendar, these buttons would seem to edit that service.
	if pb.scope.is(officeKind) && !pb.managesOnlyUnits() {
		for _, item := range []string{weekItem, holidaysItem} {
			open := func() { pb.request(section.Open{NavItem: section.Hours, Item: item}) }
			pb.HeaderButton(pb.button("part "+item, "setup.part."+item, open), "")
		}
	}

	if pb.permitted != nil {
		pb.HeaderButton(pb.button("add calendar", "dates.do_add", func() { pb.openEntry(plan.CalendarEntry{}) }), "F2")
	}

	undo := pb.Bind(page.Button(undoID, phrase.T("setup.do_undo"), "undo"), func() { pb.review(pb.undo) })
	undo.Off = pb.undo.isZero()
	pb.Page.Menu = []screen.Item{undo}
}

// toolbar adds the choice of scope and the buttons that scroll the grid.
func (pb *pageBuilder) toolbar() {
	pb.Select("scope", "dates.scope", pb.subjectOptions(pb.scopes(), []subject{pb.scope}, pb.chooseScope)).HidesLabel = true

	// The buttons scroll by one week less than the grid shows, so that one row stays visible.
	turn := func(weeks int) func() {
		return func() { pb.monday = pb.firstShownDay().AddDays(daysPerWeek * weeks) }
	}
	pb.Actions("turn",
		pb.button("earlier", "dates.do_earlier", turn(1-shownWeeks)),
		pb.button("this_week", "dates.do_today", func() { pb.monday = calendar.Date{} }),
		pb.button("later", "dates.do_later", turn(shownWeeks-1)))
}
