package audit

import (
	"slices"
	"strings"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// This file draws the history of changes: the search form, a table with a row for each act (all that one
// command has changed), and the selected act in full. history_search.go fetches the entries.

// The controls whose IDs are needed in several places.
const (
	fromID  = "from"
	toID    = "to"
	saveID  = "trace_save"
	wordsID = "words"
)

// pageBuilder is the page under construction, with what each of its controls does to the model.
type pageBuilder struct {
	*Model
	*builder.Builder
	Page page.Page
}

// Page describes the filters, the entries found, and the selected one in full.
func (m Model) Page(w section.Env) page.Page { return m.buildPage(w).Page }

func (m *Model) buildPage(w section.Env) *pageBuilder {
	m.now = w.Now
	pb := &pageBuilder{
		Model: m,
		Page:  page.Page{Name: "trace", Title: phrase.T("frame.history"), Line: m.nav.StatusLine(), LeftShare: 0.68},
	}
	pb.Builder = builder.New(&pb.Page)

	pb.tabs(w)
	if m.complaint.isShown {
		pb.complaintPage(w)
		return pb
	}

	search := func() { m.search(w) }
	button, why := w.Forbids.Allow(pb.Button("next", phrase.T("trace.do_search"), search), audittrail.RecordAuditView{})
	button.Primary = !button.Off

	pb.UseColumn(&pb.Page.Top)
	pb.Warning(why)
	pb.filters(search)
	if m.found.MissingDays > 0 {
		pb.Warning(phrase.Plural("trace.missing", m.found.MissingDays))
	}

	pb.UseColumn(&pb.Page.Left)
	shown := pb.shownActs()
	pb.entries(shown)
	pb.saveButton(w.Folder)
	pb.HeaderButton(button, page.ForwardKey)

	pb.UseRightColumn()
	if len(shown) > 0 {
		selected := m.acts[m.selected(shown)]
		pb.details(selected)
		pb.complaintLink(selected.first, w)
	}
	pb.SmallPrint(phrase.T("trace.recorded"))
	if last, err := calendar.ParseDate(m.namesErasedUntil); err == nil {
		pb.SmallPrint(phrase.T("names.erased_until", "Date", calendartext.FormatDate(last)))
	}
	return pb
}

// filters adds the search form. search is called when an option is chosen.
func (pb *pageBuilder) filters(search func()) {
	dayFields := []struct{ id, label string }{{fromID, "trace.field_from"}, {toID, "trace.field_to"}}
	for i, day := range dayFields {
		field := pb.Field(day.id, phrase.T(day.label), pb.typedDays()[i], func(text string) {
			pb.days = pb.typedDays() // the other field keeps the day that it shows
			pb.days[i] = text
			pb.hasTypedDays = true
			pb.invalidField = ""
		})
		field.HalfWidth = true
		field.Form = true
		field.Today = pb.today().String()
		if pb.invalidField == field.ID {
			field.Error = phrase.T(calendartext.ErrorKey(field.Value, "trace.fault_date"))
		}
	}

	pb.wordsField()
	people := builder.Map(pb.plan.People, func(p plan.Person) plan.PersonID { return p.ID })
	pb.Select("person", "trace.field_person", anyOr(&pb.person, search, pb.personText, people)).HalfWidth = true
	desks := anyOr(&pb.desk, search, pb.deskText, builder.Map(pb.plan.Desks, func(d plan.Desk) plan.DeskID { return d.ID }))
	for i, d := range pb.plan.Desks { // option 0 stands for any desk
		desks[i+1].Detail = phrase.Literal(pb.nameOf("departments", string(d.Department)))
	}
	pb.Select("desk", "trace.field_desk", desks).HalfWidth = true

	pb.Select("kind", "trace.field_kind", anyOr(&pb.kind, search, pb.kindText, append([]audittrail.Kind{allKinds}, audittrail.Kinds()...))).HalfWidth = true
}

// wordsField adds the field that narrows the rows. It replaces a table's own filter, which could
// not search the values.
func (pb *pageBuilder) wordsField() {
	pb.Field(wordsID, phrase.T("trace.field_words"), pb.words, builder.Setter(&pb.words)).HalfWidth = true
	find := pb.Button("find", phrase.T("trace.field_words"), func() { pb.findCount++ })
	pb.Page.Keys = append(pb.Page.Keys, builder.WithKey(find, "Ctrl+F"))
	pb.Page.Focus = wordsID
	if pb.findCount > 0 {
		pb.Page.Name += "-" + itoa(pb.findCount) // a new name resets the focus
	}
}

// anyOr returns the options of a filter, of which the first is the zero value, such as "anybody".
// Choosing an option stores it in *to, and searches again.
func anyOr[T ~string](to *T, search func(), name func(T) phrase.Text, values []T) []builder.Option {
	return builder.OneOf(*to, func(v T) {
		*to = v
		search()
	}, name, append([]T{""}, values...)...)
}

// entries adds the table of the acts with the given indexes, and the buttons for newer and older
// pages.
func (pb *pageBuilder) entries(shown []int) {
	selected := pb.selected(shown)
	rows := builder.Map(shown, func(i int) page.Row {
		row := pb.acts[i].row
		row.On = i == selected
		return row
	})
	table := pb.Table("found", rows, func(i int) { pb.chosen = shown[i] }, "trace.head_when", "trace.head_what", "trace.head_about", "trace.head_who")

	if pb.isSearching() {
		pb.Page.Subtitle = phrase.T("trace.searching")
	} else if pb.filter.To != 0 { // a search has been answered
		pb.Page.Subtitle = pb.foundText(len(shown))
		table.Empty = phrase.T("trace.nothing")
	}

	if n := len(pb.pages); n > 0 {
		pb.HeaderButton(pb.Button("newer", phrase.T("trace.do_newer"), func() { pb.requestSearch(pb.filter, pb.pages[:n-1]) }), "F7")
	}
	if older := pb.found.Older; older != nil {
		pb.HeaderButton(pb.Button("older", phrase.T("trace.do_older"), func() {
			pb.requestSearch(pb.filter, append(slices.Clip(pb.pages), *older))
		}), "F11")
		pb.SmallPrint(pb.olderText())
	}
}

// saveButton adds the button that exports the results as CSV. The export is recorded in the trail
// first.
func (pb *pageBuilder) saveButton(folder string) {
	save := pb.Button(saveID, phrase.T("trace.do_save"), func() {
		pb.intents = append(pb.intents, saving.ChoosePath(saveID, pb.Page.Title, folder, pb.fileName(), saving.CSV))
	})
	save.Off = len(pb.acts) == 0
	pb.HeaderButton(save, "F2")
	pb.On(saveID, func(f page.FileChosen) {
		pb.record(access{
			results: pb.results,
			export:  saving.Save{ID: saveID, Path: f.Path, Format: saving.CSV, Document: pb.document(), Lang: pb.lang},
		})
	})
}

// olderText returns the note that there may be more entries before a certain time.
func (m Model) olderText() phrase.Text {
	return phrase.T("trace.older_there", "Time", m.longMoment(m.found.Older.To))
}

// foundText counts the rows, and says so if they are not all.
func (m Model) foundText(rows int) phrase.Text {
	switch {
	case len(m.pages) > 0:
		return phrase.Plural("trace.found_older", rows)
	case m.found.Older != nil:
		return phrase.Plural("trace.found_newest", rows)
	}
	return phrase.Plural("trace.found", rows)
}

// details shows an act in full. The fields of a new item take a line each, under its name.
func (pb *pageBuilder) details(a act) {
	pb.Heading(actionText(a.first))
	pb.LabelValue("trace.head_when", phrase.Literal(pb.longMoment(a.first.At)))
	pb.LabelValue("trace.head_who", pb.authorText(a.first))
	locationRepeatsAuthor := a.first.Person == "" && a.first.Desk == "" && isByComputer(a.first)
	if !locationRepeatsAuthor {
		pb.LabelValue("trace.head_where", pb.locationText(a.first))
	}

	for i, c := range a.changes {
		continuesNewThing := i > 0 && a.changes[i-1].isNew && a.changes[i-1].thing == c.thing
		if continuesNewThing && c.isNew && c.field != "" {
			if c.to != "" {
				pb.LabelValues(page.Row{Text: phrase.Literal(capitalised(c.field)), End: phrase.Literal(c.to)})
			}
			continue
		}
		pb.Add(page.Block{Kind: page.LabelValues}) // a new block separates it from the previous change
		pb.LabelValue("trace.head_about", phrase.Literal(c.subject.String()))
		pb.LabelValue("trace.head_from", phrase.Literal(c.from))
		pb.LabelValue("trace.head_to", phrase.Literal(c.to))
	}
}

// tabs adds the tabs of the history and of the complaint.
func (pb *pageBuilder) tabs(w section.Env) {
	add := func(id, label string, isComplaint bool) {
		tab := pb.Button(id, phrase.T(label), func() { pb.showTab(isComplaint, w) })
		tab.On = pb.complaint.isShown == isComplaint
		pb.Page.Tabs = append(pb.Page.Tabs, tab)
	}
	add("tab0", "skipped.tab_changes", false)
	add("tab1", "skipped.tab", true)
}

// complaintLink adds a button that leads from an entry about a ticket to the answer to a complaint
// about that ticket. It adds nothing for any other entry.
func (pb *pageBuilder) complaintLink(e queue.Traced, w section.Env) {
	number, isAboutTicket := strings.CutPrefix(e.About, "ticket/")
	if !isAboutTicket {
		return
	}

	answer := pb.Button("complaint", phrase.T("skipped.do_answer"), func() {
		day := calendartext.FormatDate(calendar.DateOf(e.At.Time(), pb.zone))
		pb.days = [2]string{day, day}
		pb.hasTypedDays = true
		pb.explainHolder(number, e.At, w)
	})
	pb.Add(page.Block{Kind: page.Actions, Items: []screen.Item{answer}})
}
