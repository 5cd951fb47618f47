package content

import (
	"cmp"

	"okienko/apps/admin/flow/sourceform"
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// News, weather, tables and some other kinds can be filled by a source, which is an outside address
// that the office fetches from time to time. This file lets the user choose the edited item's source,
// and says what keeps the source from giving data. Without a source, the data is typed by hand.

// sourcePages builds the choice of an item's source, and the source's form. A source is an outside
// address, such as a news feed or a spreadsheet, that fills items with data. Several items may
// share one.
type sourcePages struct {
	*pageBuilder

	office *officeView
	ids    *idSource
	route  *route
	sender *sender
	editor *editor
	form   *sourceform.Form
}

// sourceChoice offers the sources that can fill the item, and a new one.
func (pb *sourcePages) sourceChoice() {
	c := &pb.editor.buffer.Edition.Content
	if sourceform.FormatFor(c.Kind) == "" {
		return
	}

	source, hasSource := pb.office.signage.Source(c.Source)
	// An option's ID is "=" and the source's ID, so that "no source" has an ID too.
	options := []builder.Option{{ID: "=", Label: phrase.T("editor.by_hand"), On: c.Source == "", Choose: func() { pb.editor.setSource("") }}}
	for _, v := range pb.office.signage.Sources {
		if v.Format.Feeds(c.Kind) {
			options = append(options, builder.Option{
				ID: "=" + string(v.ID), Label: phrase.Literal(v.Name), Detail: sourceform.AreaName(v.Area), On: v.ID == c.Source,
				Choose: func() { pb.editor.setSource(v.ID) },
			})
		}
	}
	if len(options) > 1 || c.Source != "" {
		pb.dropDown("source", options)
	}

	pb.sourceButtons(source, hasSource)
	if !hasSource {
		return
	}

	if c.Kind != signage.Table && c.Kind != signage.Chart { // their long form begins with it
		pb.sourceStatus(source)
	}
	sourceform.AddNotes(pb.Builder, source.Data)
	if c.Kind == signage.News {
		pb.newsDays(source.Data.News)
		pb.storyNotes(source.Data.News)
	}
	pb.SmallPrint(phrase.T("editor.source_hint"))
}

// sourceStatus says why a source has given no data, or asks for the encoding of its file.
func (pb *sourcePages) sourceStatus(source signage.Source) {
	sourceform.AddRemedy(pb.Builder, source, pb.office.plan.Language, pb.sourceSaver(source))
	if len(source.Tries) == 0 {
		pb.SmallPrint(phrase.T("feeds.asking"))
	}
}

// awaitsEncoding reports whether the edited table would be empty on the screens because the user
// has not answered the question about its source's encoding.
func (it editedItem) awaitsEncoding() bool {
	c := &it.buffer.Edition.Content
	source, _ := it.office.signage.Source(c.Source)
	isEmpty := source.Format == signage.Spreadsheet && len(source.Data.Table.Rows)+len(c.Data.Table.Rows) == 0
	return isEmpty && len(source.Sample) > 0 && it.office.env.Forbids(signage.SetSource{Origin: source.Origin}) == nil
}

// stopAtEncoding stops publishing, and shows the question about the source's encoding.
func (sv *saver) stopAtEncoding() {
	sv.editor.buffer.Tab = contentTab
	sv.route.open(pageEdit)
	sv.route.nav.Warn(phrase.T("feeds.encoding_first"))
}

// sourceQuestions shows the status of a sheet, and asks about its columns and lines that wait for
// an editor.
func (pb *sourcePages) sourceQuestions(id signage.SourceID) {
	if source, has := pb.office.signage.Source(id); has {
		pb.sourceStatus(source)
		tableform.AskAboutSelection(pb.Builder, source, pb.office.env.Now, pb.sourceSaver(source))
	}
}

// setSource chooses the edited item's source. An empty ID means that its data is typed by hand.
func (ed *editor) setSource(id signage.SourceID) {
	c := &ed.buffer.Edition.Content
	getsFirstSource := c.Source == "" && id != ""
	if getsFirstSource && c.Kind == signage.News {
		c.NewsDays = cmp.Or(c.NewsDays, defaultNewsDays)
	}

	lacksTitle := c.MainTitle() == "" && ed.buffer.Typed["title"].Text == ""
	isNamedByKind := c.Kind == signage.News || c.Kind == signage.Events || c.Kind == signage.Warnings
	if id != "" && lacksTitle && isNamedByKind {
		*ed.mainText(&c.Title) = kindTitle(c)
		delete(ed.buffer.Typed, "title")
	}

	wasOneWarning := isOneWarning(c)
	c.Source = id
	if isOneWarning(c) != wasOneWarning {
		ed.forgetWarningFields()
	}
	ed.markChanged()
}
