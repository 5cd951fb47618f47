package content

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"okienko/apps/admin/flow/sourceform"
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/refusal"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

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

// defaultNewsDays is the age in days at which a story from a source is no longer shown.
const defaultNewsDays = 30

func (ov *officeView) sourceOffice() sourceform.Env {
	return sourceform.Env{Plan: ov.plan, Sources: ov.signage.Sources, Items: ov.signage.Items}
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
	}

	for _, story := range source.Data.News {
		switch {
		case c.Kind != signage.News || !story.OfItsDay():
		case story.At == 0:
			pb.Warning(phrase.T("feeds.of_unknown_day", "Title", story.Title))
		default:
			pb.SmallPrint(phrase.T("feeds.of_its_day", "Title", story.Title))
		}
	}
	if stories := source.Data.News; c.Kind == signage.News && len(stories) == signage.MaxStories {
		pb.SmallPrint(phrase.T("feeds.only_newest", "Number", strconv.Itoa(len(stories)), "Title", stories[len(stories)-1].Title))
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

// sourceButtons adds the buttons that edit the item's source and add a new one, if the user may.
func (pb *sourcePages) sourceButtons(source signage.Source, hasSource bool) {
	var buttons []screen.Item
	offer := func(id, label string, o signage.Origin, form func() sourceform.Form) {
		if pb.office.env.Forbids(signage.SetSource{Origin: o}) == nil {
			buttons = append(buttons, pb.Button(id, phrase.T(label), func() {
				*pb.form = form()
				pb.route.open(pageSource)
			}))
		}
	}

	label := "feeds.do_first"
	if hasSource {
		offer("source_edit", "feeds.do_edit", source.Origin, func() sourceform.Form { return sourceform.Edit(source.Origin) })
		label = "screens.page.source_add"
	}
	offer("source_add", label, signage.Origin{Unit: pb.editor.buffer.Unit}, func() sourceform.Form {
		return sourceform.New(pb.office.sourceOffice(), pb.editor.buffer.Edition.Content.Kind, signage.SourceID(pb.ids.newID()), pb.editor.buffer.Unit)
	})
	pb.Actions("source_actions", buttons...)
	if len(buttons) == 0 && !hasSource {
		pb.SmallPrint(phrase.T("feeds.ask_editor"))
	}
}

// sourceQuestions shows the status of a sheet, and asks about its columns and lines that wait for
// an editor.
func (pb *sourcePages) sourceQuestions(id signage.SourceID) {
	if source, has := pb.office.signage.Source(id); has {
		pb.sourceStatus(source)
		tableform.AskAboutSelection(pb.Builder, source, pb.office.env.Now, pb.sourceSaver(source))
	}
}

// sourceSaver returns a function that saves a change of a source at once, or nil if the user may
// not change it.
func (pb *sourcePages) sourceSaver(source signage.Source) func(signage.Origin) {
	if pb.office.env.Forbids(signage.SetSource{Origin: source.Origin}) != nil {
		return nil
	}
	return func(o signage.Origin) {
		pb.sender.send(signage.SetSource{Origin: o}, pb.editor.buffer.Ref, phrase.T("screens.line_source_saved"))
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

// newsDays asks how old a story may be, and warns if that leaves none of the stories.
func (pb *sourcePages) newsDays(stories []signage.Story) {
	days := &pb.editor.buffer.Edition.Content.NewsDays
	name := func(n int) phrase.Text {
		if n == 0 {
			return phrase.T("feeds.any_age")
		}
		return phrase.T("feeds.days", "Days", strconv.Itoa(n))
	}
	options := pb.editor.bufferOptions(*days, builder.Setter(days), name, 7, 14, defaultNewsDays, 90, 0)
	pb.Select("news_days", "feeds.field_days", options)

	shown := func(v signage.Story) bool {
		return v.At == 0 || pb.office.now.Since(v.At) < time.Duration(*days)*24*time.Hour
	}
	if *days > 0 && len(stories) > 0 && !slices.ContainsFunc(stories, shown) {
		pb.Warning(phrase.T("feeds.all_old"))
	}
}

func (pb *sourcePages) sourcePage() {
	pb.Page.Subtitle = sourceform.FormatName(pb.form.Format)
	pb.Page.Focus = pb.form.Build(pb.Builder, pb.office.sourceOffice())
	save := pb.Button("source_save", phrase.T("screens.do_save"), func() {
		if c, ok := pb.form.Save(); ok {
			pb.sender.send(c, pb.editor.buffer.Ref, phrase.T("screens.line_source_saved"))
		}
	})

	key := page.ForwardKey
	if _, known := pb.office.signage.Source(pb.form.ID); known {
		pb.SmallPrint(phrase.T("feeds.shared"))
		key = mainKey // not Enter, since changing an existing source changes what screens show
	}
	if r := pb.office.env.Forbids(signage.SetSource{Origin: pb.form.Origin}); r != nil {
		pb.Warning(refusal.Text(r))
		save.Off = true
	}

	pb.FooterButton(pb.Back(pb.route.back), page.BackKey)
	pb.PrimaryButton(save, key)
}

// onSourceSaved returns to the item for which a source was made, unless the user has left it.
func (sv *saver) onSourceSaved(done job, id signage.SourceID) {
	if done.by != sv.office.owner || sv.editor.buffer.Item != done.item.Item {
		return
	}
	if sv.route.current() == pageSource {
		sv.route.back()
	}
	if done.isFromEditor && sv.editor.buffer.Edition.Content.Source != id {
		*sv.editor.buffer = sv.editor.buffer.clone() // the stored draft shares its map
		sv.editor.setSource(id)
	}
	sv.route.nav.Inform(done.notice)
}
