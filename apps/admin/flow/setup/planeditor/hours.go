package planeditor

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The sidebar's Hours opens on the calendar, which package calendareditor draws. The office's weekly hours
// and its public holidays are one level below it, and so have a way back instead of tabs.

// weekPage is the form of the weekly hours, beside the next times at which the office is open.
func weekPage(pg *listform.Page) {
	office := plan.Subjects{Office: true}

	pg.SingleForm()
	hoursHeader(pg)
	overrideNotes(pg, datedFields{who: office, hours: true})
	if !pg.OnlyFields {
		entryLinks(pg, office, hoursLink)
		pg.AddAll(previewer(pg).NextOpenings()...)
	}
}

// hoursHeader gives a page below the calendar its title and its way back, which gets the focus.
func hoursHeader(pg *listform.Page) {
	pg.SetTitles([]phrase.Text{forms.TitleOf(section.Hours), forms.PartOf(pg.State.Position().Part).Name()})
	pg.Out.Focus = builder.BackID
	pg.HeaderButton(controls.Back(pg.Builder, func() { pg.Report(listform.ShowCalendar()) }), page.BackKey)
}
