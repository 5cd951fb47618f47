package content

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// editorPages builds the editor's form, and the pages that ask questions before publishing.
type editorPages struct {
	*pageBuilder

	office   *officeView
	out      *outbox
	ids      *idSource
	route    *route
	unsaved  *draftStore
	list     *itemList
	sender   *sender
	editor   *editor
	preview  *previewer
	importer *importer
	saver    *saver
	thumbs   *thumbnailer
	pane     *previewPane
	fields   *formFields
	files    *fileControls
	sources  *sourcePages
	rowPages *rowPages
	table    *tableControls
}

// editorTab is a tab of the editor. Its values are stored in drafts.
type editorTab string

// The editor's tabs.
const (
	contentTab  editorTab = "content"
	languageTab editorTab = "languages" // the content in another variant
	whenTab     editorTab = "when"
	moreTab     editorTab = "more"
)

// editPage builds the editor: notes at the top, the current tab's form on the left, and warnings
// and the preview on the right.
func (pb *editorPages) editPage() {
	w := pb.editor.buffer
	pb.Page.Name += "_" + string(w.Tab)
	pb.Page.Subtitle = phrase.Literal(pb.office.unitName(w.Unit))
	pb.Page.Bar = pb.editor.summary()

	pb.rowPages.removalOffer()
	pb.conflictNote()
	pb.postersQuestion()
	pb.proposalNote()
	pb.fields.mailCutNote()
	// The note offers to undo the last import, which must not bring back an erased picture.
	if last := &pb.importer.currentImport.last; !pb.office.hasErasedFile(last.before) {
		last.note(pb.Builder, w, pb.editor.markChanged)
	}

	for _, p := range []editorTab{contentTab, whenTab, moreTab} {
		tab := pb.Button("part_"+string(p), phrase.T("editor.part."+string(p)), func() { pb.preview.showTab(p) })
		tab.Role = screen.Tab
		tab.On = p == w.Tab || p == contentTab && w.Tab == languageTab
		pb.Page.Tabs = append(pb.Page.Tabs, tab)
	}

	if w.Tab == contentTab && pb.editor.isBlank() {
		pb.blankForm()
		pb.editButtons()
		return
	}
	switch w.Tab {
	case languageTab:
		pb.languageForm()
	case whenTab:
		pb.whenForm()
	case moreTab:
		pb.moreForm()
	default:
		pb.contentForm()
	}

	pb.UseRightColumn()
	pb.promptNote()
	pb.laterStartNote()
	pb.mismatchNote()
	pb.openOfficeNote()
	if w.Tab == contentTab && !hasImportanceInForm(&w.Edition.Content) {
		pb.importanceChoice()
	}
	pb.urgentReachNote()
	pb.newDateCheckbox()
	pb.pane.previewColumn(w.item())

	if w.Tab == contentTab {
		if c := &w.Edition.Content; listsPictures(c) && !isPictorial(c.Kind) {
			pb.rowPages.rows(pb.rowPages.media())
		}
		pb.cropChoice()
		pb.styleChoice()
		if hasCommonForm(w.Edition.Content.Kind) { // that form fills a laptop's screen
			pb.soleDescription()
		}
		pb.Page.Keys = append(pb.Page.Keys, pb.files.pasteButton())
	}

	pb.editButtons()
}

// summary says where and when the edited item will be shown.
func (ed *editor) summary() phrase.Text {
	e := &ed.buffer.Edition
	when := ed.office.whenText(actualSchedule(ed.buffer.item()))
	if ed.buffer.awaitsEnd() {
		when = phrase.T("editor.lacks.end")
	}
	return ed.office.sentences(ed.office.whereText(e.Audience), when, ed.otherUnitsText())
}

// showTab opens a tab of the editor, and turns the preview to the variant that the tab edits.
func (pv *previewer) showTab(tab editorTab) {
	pv.editor.buffer.Tab = tab
	pv.route.open(pageEdit)
	pv.showVariant()
}

// titleField adds the title in one variant, with the tabs that lead to the others.
func (pb *editorPages) titleField(id string, shown signage.Variant) *page.Block {
	w := pb.editor.buffer
	c := &w.Edition.Content
	pb.Page.Focus = id
	isOpen := w.awaitsTitle() && shown == pb.editor.mainVariant()
	var field *page.Block
	switch {
	case isOpen:
		field = pb.openTitleField()
		field.Empty = phrase.T("editor.begin.poster_title")
	case isOneWarning(c):
		field = pb.fields.warningTitle(id, shown)
		field.Empty = phrase.Literal(pb.editor.soleWarning().Title.Own(c.Main()))
	default:
		field = pb.fields.text(id, c.Title.At(shown), signage.MaxTitle)
		field.Empty = phrase.Literal(c.MainTitle())
	}

	show := func(v signage.Variant) {
		pb.route.focusCount++
		if v == pb.editor.mainVariant() {
			pb.preview.showTab(contentTab)
			return
		}
		pb.editor.buffer.Variant = v
		pb.preview.showTab(languageTab)
	}

	b := pb.WithOptions(field, builder.OneOf(shown, show, pb.editor.tabName, pb.editor.variants()...))
	if c.Untitled && !isOpen {
		b.Text = phrase.T("editor.name_in_list")
	}
	b.KeepsTextOnFocus = w.Revision > 0 || c.Kind == signage.Notice // a new item of another kind may be named after its file
	return b
}

// editButtons adds the editor's footer. Esc leaves the editor and keeps the draft.
func (pb *editorPages) editButtons() {
	_, unsaved := pb.unsaved.unsavedBuffer(pb.editor.buffer.Item)
	pb.OnEscape(func() {
		pb.editor.goHome()
		if unsaved {
			pb.route.nav.Inform(phrase.T("editor.line_kept"))
		}
	})

	if unsaved {
		pb.FooterButton(pb.button("discard", pb.saver.discard), "")
	}
	pb.FooterButton(pb.button("save", func() { pb.saver.save(signage.Draft) }), saveKey)
	pb.publishButton()
}

// publishButton adds the main button, which publishes the item if the user may, or else submits it.
func (pb *editorPages) publishButton() {
	if pb.editor.furthestPhase() == signage.Published {
		pb.PrimaryButton(pb.button("publish", func() { pb.saver.save(signage.Published) }), mainKey)
	} else {
		id := pb.office.saveID(pb.editor.saveCommand(signage.Submitted), "submit")
		pb.PrimaryButton(pb.button(id, func() { pb.saver.save(signage.Submitted) }), mainKey)
	}
}

// discard throws away the unsaved changes and closes the editor. The list offers to undo that.
func (sv *saver) discard() {
	w := *sv.editor.buffer
	if sv.importer.awaitsFile() {
		sv.importer.stopImport()
	}
	sv.unsaved.forget(sv.office.owner, w.Item)
	sv.editor.goHome()
	sv.list.undo = undoable{discarded: &w, notice: phrase.T("editor.line_discarded")}
	sv.route.nav.Inform(sv.list.undo.notice)
}

// conflictNote offers three choices when somebody else has changed the item meanwhile: see their
// edition, overwrite it, or keep both. It also repeats the note with which the item was returned.
func (pb *editorPages) conflictNote() {
	item, hasConflict := pb.editor.conflictingItem()
	if item.Phase == signage.Returned {
		pb.Warning(phrase.T("editor.returned_with", "Note", item.Note))
	}
	if !hasConflict {
		return
	}

	pb.Warning(phrase.T("editor.overtaken", "Change", pb.office.changeText(item)),
		pb.button("see_theirs", func() {
			pb.list.choose(item.ID, false)
			pb.route.open(pageTheirs)
		}),
		pb.button("keep_mine", func() {
			pb.editor.buffer.Ref = item.Ref() // saving will now replace their revision
			pb.editor.markChanged()
		}),
		pb.button("keep_both", func() {
			pb.unsaved.forget(pb.office.owner, item.ID)
			pb.editor.buffer.Ref = signage.Ref{Item: pb.ids.newID()}
			pb.editor.markChanged()
		}),
	)
}

// contentForm builds the first tab, whose fields depend on the item's kind.
func (pb *editorPages) contentForm() {
	c := &pb.editor.buffer.Edition.Content
	pb.titleField("title", pb.editor.mainVariant())
	pb.fields.firstLineOffer()
	if hasCommonForm(c.Kind) {
		pb.commonForm()
		return
	}
	if isOneWarning(c) {
		pb.warningForm()
		return
	}

	pb.fields.showFields()
	pb.fileFields()
	pb.kindForm()
	pb.soleDescription()
	if c.Kind != signage.Table && c.Kind != signage.Chart { // their text comes above their cells
		pb.fields.paragraph("text", pb.editor.mainText(&c.Text))
	}
	pb.fields.link("link", &c.Link)
}

// kindForm adds the fields that only one kind has.
func (pb *editorPages) kindForm() {
	c := &pb.editor.buffer.Edition.Content
	if c.Kind == signage.Table || c.Kind == signage.Chart {
		pb.table.tableForm()
		return
	}

	pb.sources.sourceChoice()
	switch c.Kind {
	case signage.Events:
		pb.rowPages.linesField()
	case signage.Contacts:
		pb.rowPages.contactsField()
	case signage.Film:
		pb.soundNote()
		pb.subtitlesForm()
	case signage.Hours:
		pb.hoursAdvice()
	case signage.Weather:
		pb.weatherForm()
	case signage.Air:
		pb.airForm()
	}

	for _, l := range pb.rowPages.listings() {
		pb.rowPages.rows(l)
	}
}

func (pb *editorPages) weatherForm() {
	data := &pb.editor.buffer.Edition.Content.Data

	// A new report is added to the item with its first number, and removed when the last is
	// cleared.
	report := cmp.Or(data.Weather, &signage.WeatherReport{})
	for _, f := range []struct {
		id       string
		value    **float64
		min, max float64
	}{
		{"celsius", &report.Celsius, -60, 60},
		{"wind", &report.Wind, 0, 100},
		{"humidity", &report.Humidity, 0, 100},
		{"rain", &report.Rain, 0, 500},
		{"pressure", &report.Pressure, 800, 1100},
	} {
		pb.fields.number(f.id, *f.value, f.min, f.max, func(v *float64) {
			*f.value = v
			report.At = pb.office.now
			data.Weather = report
			if cmp.Or(report.Celsius, report.Wind, report.Humidity, report.Rain, report.Pressure) == nil {
				data.Weather = nil
				delete(pb.editor.buffer.Typed, "station")
			}
		})
	}

	if data.Weather != nil {
		pb.fields.text("station", &report.Station, signage.MaxCell).HalfWidth = true
	}
}

func (pb *editorPages) airForm() {
	data := &pb.editor.buffer.Edition.Content.Data
	report := cmp.Or(data.Air, &signage.AirReport{Index: -1}) // no option is chosen yet; 0 would be "very good"
	b := pb.dropDown("air", pb.fields.airOptions(report.Index, func(index int) {
		report.Index = index
		report.At = pb.office.now
		data.Air = report
	}))
	b.HalfWidth = true
	b.Empty = phrase.T("editor.choose_one")
	if data.Air != nil {
		pb.fields.text("station", &report.Station, signage.MaxCell).HalfWidth = true
	}
}

var airName = numbered[int]("editor.air.")

func (pb *formFields) airOptions(current int, set func(int)) []builder.Option {
	return pb.editor.bufferOptions(current, set, airName, upTo(signage.WorstAir)...)
}

// variants returns the variants in the order of their tabs: the item's language, the other
// languages, and easy-to-read wording.
func (it editedItem) variants() []signage.Variant {
	const easyAt = 1 // screens show easy-to-read wording straight after the item's language
	languages := slices.Delete(signage.VariantsIn(it.mainVariant()), easyAt, easyAt+1)
	return append(languages, signage.Easy)
}

// translation returns the variant that the languages tab edits.
func (it editedItem) translation() signage.Variant {
	if v := it.buffer.Variant; v != "" && v != it.mainVariant() {
		return v
	}
	return it.variants()[1] // the first language after the item's own
}

// upTo returns the numbers from zero to last, inclusive.
func upTo[T ~int](last T) (all []T) {
	for n := range last + 1 {
		all = append(all, n)
	}
	return all
}

// languageForm shows a field for each text of the item, in another variant.
func (pb *editorPages) languageForm() {
	c := &pb.editor.buffer.Edition.Content
	v := pb.editor.translation()
	suffix := ":" + string(v)
	pb.titleField("title"+suffix, v)

	var text *page.Block
	if isOneWarning(c) {
		text = pb.fields.warningText("text"+suffix, v)
	} else {
		text = pb.fields.ownText("text"+suffix, c.Text.At(v))
	}
	text.Hint = phrase.T("editor.variant_hint", "In", i18n.InLanguage(pb.office.env.Lang, string(pb.editor.mainVariant())))

	if own := c.Footnote.Own(pb.editor.mainVariant()); own+c.Footnote.Own(v) != "" {
		pb.fields.paragraph("footnote"+suffix, c.Footnote.At(v)).Hint = phrase.Literal(own)
	}
	translate := func(id string, t *signage.Text, maxLength int) {
		if t.Own(pb.editor.mainVariant()) != "" {
			pb.fields.text("translated"+suffix+id, t.At(v), maxLength).Hint = phrase.Literal(t.Own(pb.editor.mainVariant()))
		}
	}
	for i := range c.Media {
		translate("caption"+strconv.Itoa(i), &c.Media[i].Caption, signage.MaxCell)
		translate("alt"+strconv.Itoa(i), &c.Media[i].Description, signage.MaxText)
	}
	for i := range c.Marks {
		translate("mark"+strconv.Itoa(i), &c.Marks[i].Label, signage.MaxCell)
	}

	if isOneWarning(c) { // its title and text are above
		if pb.editor.hasOwnName() {
			translate("name", &c.Title, signage.MaxTitle)
		}
		translate("remark", &c.Text, signage.MaxText)
		return
	}
	for i := range c.Data.Warnings {
		translate("warning"+strconv.Itoa(i), &c.Data.Warnings[i].Title, signage.MaxTitle)
		translate("advice"+strconv.Itoa(i), &c.Data.Warnings[i].Text, signage.MaxText)
	}
}

// moreForm builds the last tab: the owning unit, the time on screen and the consent.
func (pb *editorPages) moreForm() {
	e := &pb.editor.buffer.Edition
	pb.Page.Focus = "seconds"
	if own := pb.office.writableUnits(); len(own) > 1 && pb.editor.buffer.Revision == 0 {
		name := func(u plan.UnitID) phrase.Text { return phrase.Literal(pb.office.unitName(u)) }
		pb.dropDown("owner", pb.editor.bufferOptions(pb.editor.buffer.Unit, pb.editor.setOwner, name, own...))
	}

	var seconds *float64
	if n := float64(e.Seconds); n > 0 {
		seconds = &n
	}
	setSeconds := func(n *float64) {
		e.Seconds = 0
		if n != nil {
			e.Seconds = int(math.Round(*n))
		}
	}
	b := pb.fields.number("seconds", seconds, 0, signage.MaxSeconds, setSeconds)
	b.HalfWidth = false
	if all, shown := pb.preview.slides(pb.editor.buffer.item()); len(all) > 0 && all[shown].Length > 0 {
		b.Hint = phrase.T("editor.seconds_hint", "Seconds", strconv.Itoa(int(all[shown].Length.Seconds())))
	}

	if pb.editor.buffer.consentTab() == moreTab {
		pb.fields.consentForm()
	}
}

// setOwner moves a new item to another unit, and with it to that unit's screens. It also goes to
// that unit's web page, unless it is a copy or the user has unticked the web.
func (it editedItem) setOwner(u plan.UnitID) {
	if u == it.buffer.Unit {
		return
	}

	if a := &it.buffer.Edition.Audience; slices.Equal(a.Units, []plan.UnitID{it.buffer.Unit}) {
		a.Units = []plan.UnitID{u}
	}

	isUnticked := it.office.signage.HasWeb(it.buffer.Unit) && !it.buffer.IsWebTicked
	it.buffer.Unit = u
	it.buffer.IsWebTicked = it.buffer.isOriginal() && !isUnticked

	// A unit's closure never becomes the office's in this way. If its words say that, closurePrompt
	// asks.
	it.buffer.Edition.Content.Closes = it.buffer.Edition.Content.Closes && it.office.canClose(u)
}
