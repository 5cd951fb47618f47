package cancelform

import (
	"cmp"
	"slices"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/i18n"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/queue"
	"okienko/office/signage"
)

// This file draws a [Form]. Its subjects are the announcements for which it was opened: one item or
// row, or all the rows of a programme, among which the editor then ticks some. Beside or below them, it
// lists other announcements that may be of the same event. A row's ID is the announcement's [Key].

// Build adds the form's controls, which write into f, to a page.
func (f *Form) Build(b *builder.Builder, o Env) {
	subjects := f.subjects(o)
	if len(subjects) == 0 {
		return
	}

	effect := phrase.T("calloff.effect." + f.ActionID())
	if f.isForProgramme() {
		b.Heading(phrase.T("calloff.which." + f.ActionID()))
		b.SmallPrint(effect)
		f.list(b, "dates", builder.Map(subjects, o.listRow))
		b.UseRightColumn()
	} else {
		b.Heading(phrase.Literal(o.DatedTitle(subjects[0])))
		b.Body(effect)
		if !f.restore && !isUndated(subjects[0]) {
			b.SmallPrint(phrase.T("calloff.only_moved"))
		}
	}
	if !f.restore {
		b.Warning(cancellingWarning(shownContent(subjects[0].Item), o.Now))
	}

	if others := f.others(o); len(others) > 0 {
		b.Heading(phrase.T("calloff.others"))
		b.SmallPrint(phrase.T("calloff.others_how"))
		f.list(b, "others", builder.Map(others, o.candidateRow))
	} else if f.isForProgramme() { // the column stays, so that no row moves under the pointer
		b.SmallPrint(phrase.T("calloff.others_later"))
	}
}

// cancellingWarning warns where "cancelled" may be the wrong word for content. It is usually empty.
func cancellingWarning(c *signage.Content, now queue.Moment) phrase.Text {
	if c.Closes {
		return phrase.T("calloff.closure")
	}
	if c.Kind == signage.Outage && c.At <= now {
		return phrase.T("calloff.outage_over")
	}
	return phrase.Text{}
}

// list adds a list in which announcements are ticked. The ID of each row is a [Key].
func (f *Form) list(b *builder.Builder, id string, rows []page.Row) {
	for n, row := range rows {
		rows[n].On = slices.Contains(f.ticked, row.ID)
	}
	toggle := func(i int) { f.ticked = screenform.Toggled(f.ticked, rows[i].ID) }
	b.Rows(page.Block{Kind: page.List, ID: id, Rows: rows, MultiSelect: true}, toggle)
}

func (o Env) candidateRow(c candidate) page.Row {
	row := o.listRow(c.Announcement)
	row.End = c.reason()
	return row
}

// listRow returns an announcement's row, with its title, date, place and kind.
func (o Env) listRow(a signage.Announcement) page.Row {
	c := shownContent(a.Item)
	where := phrase.T("editor.kind." + string(c.Kind))
	if a.IsRow() {
		where = phrase.T("calloff.row_of", "Title", c.MainTitle())
	}
	when := cmp.Or(o.WhenText(a), i18n.Localize(o.Lang, phrase.T("calloff.undated")))
	detail := periodtext.Join(" · ", when, cmp.Or(a.Row.Place, c.Place), i18n.Localize(o.Lang, where))
	return page.Row{ID: Key(a), Text: phrase.Literal(title(a)), Detail: phrase.Literal(detail)}
}
