package content

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/listtext"
	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// A whole post can be pasted into an empty title or text, and is then divided into both. The window
// reports a paste as ordinary typing, so when a field gains several words at once, the section
// reads the clipboard to find out whether they came from there.

// filledField is an empty title or text that has gained several words at once.
type filledField struct {
	id, text string
	had      string // the title that the item's kind had given it
	link     string // the item's link before the text was tidied
}

// textField is a title or a text of the edited item.
type textField struct {
	id        string
	value     *string
	maxLength int
}

// textFields returns the title and the text that the edited item's slide shows. In an item of
// warnings they belong to the open warning.
func (ed *editor) textFields() (title, text textField) {
	c := &ed.buffer.Edition.Content
	if w := ed.buffer.openWarning(); w != nil {
		suffix := ""
		if ed.buffer.List == "warnings" {
			suffix = ":row"
		}
		title = textField{"title" + suffix, ed.mainText(&w.Title), signage.MaxTitle}
		text = textField{"text" + suffix, ed.mainText(&w.Text), signage.MaxText}
		return title, text
	}

	title = textField{"title", ed.mainText(&c.Title), signage.MaxTitle}
	text = textField{"text", ed.mainText(&c.Text), ed.maxOwnText()}
	return title, text
}

// openWarning returns the warning that is being written, or nil. An item of warnings shows a single
// warning directly in its form. With several warnings, or an outside source, it shows a list, and a
// warning is open only while w.List and w.Row name its row.
func (w *EditBuffer) openWarning() *signage.Warning {
	c := &w.Edition.Content
	row := 0
	if w.List == "warnings" {
		row = w.Row
	}
	showsList := w.List == "" && (len(c.Data.Warnings) > 1 || c.Source != "")
	if c.Kind != signage.Warnings || showsList || row >= len(c.Data.Warnings) {
		return nil
	}
	return &c.Data.Warnings[row]
}

// fieldText returns what a field shows, which may be more than the post can hold.
func (w *EditBuffer) fieldText(f textField) string {
	if typed := w.Typed[f.id]; !typed.Error.Empty() {
		return typed.Text
	}
	return *f.value
}

// write fills a field. A text that is too long stays in it, with its error.
func (w *EditBuffer) write(f textField, text string) {
	*f.value = ""
	delete(w.Typed, f.id)
	problem := setText(f.value, text, f.maxLength)
	if !problem.Empty() {
		w.Typed[f.id] = TypedText{text, problem, w.Position}
	}
}

// awaitsPost reports whether the editor shows an item that has no text yet.
func (im *importer) awaitsPost() bool {
	w := &im.editor.buffer
	showsContent := im.route.nav.Current() == pageEdit && w.Tab == contentTab
	showsWarning := im.route.nav.Current() == pageRow && w.openWarning() != nil
	_, text := im.editor.textFields()
	return (showsContent || showsWarning) && w.fieldText(text) == ""
}

// awaitsPostIn reports whether a field with some value may take a whole post.
func (im *importer) awaitsPostIn(id, value string) bool {
	c := &im.editor.buffer.Edition.Content
	isGivenTitle := id == "title" && (value == localizeFor(c, kindName(c.Kind)) || value == outageTitle(c, c.Topic))
	isOwnField := slices.Contains([]string{"title", "text", "title:row", "text:row"}, id)
	return isOwnField && (value == "" || isGivenTitle) && im.awaitsPost()
}

// askForLines reads the clipboard when several words fill a field at once. Only the clipboard tells
// a paste from typing, and only it has the line breaks, which a title's field removes.
func (im *importer) askForLines(id, had, text string) {
	if len(strings.Fields(text)) > len(strings.Fields(had))+1 {
		im.route.isPasting = true
		im.filled = filledField{id: id, text: text, had: had, link: im.editor.buffer.Edition.Content.Link}
		im.out.request(Paste{})
	}
}

// readFilled takes the pasted text out of its field, and interprets it as a whole post. It does
// nothing if the field's text did not come from the clipboard.
func (im *importer) readFilled(f filledField, p Pasted) {
	copied := cmp.Or(p.Cells, p.Text)

	// The clipboard's text may have replaced the field's given title, or been put after or before
	// it. Spaces and line breaks are ignored, since the field has changed them.
	isPasted := func(text string) bool { return slices.Equal(strings.Fields(f.text), strings.Fields(text)) }
	if !isPasted(copied) && !isPasted(f.had+copied) && !isPasted(copied+f.had) {
		return
	}

	// The paste is taken out of the field again, together with the link that it set, so that
	// pastePost starts from an empty item. filled keeps the buffer as it was, in case pastePost
	// refuses the text.
	filled := im.editor.buffer
	im.editor.buffer = filled.clone()
	c := &im.editor.buffer.Edition.Content
	field, text := im.editor.textFields()
	isText := strings.HasPrefix(f.id, "text")
	if isText {
		field = text
	}
	if !isText && im.editor.isNamedAfterWarning() {
		*im.editor.mainText(&c.Title) = ""
	}
	im.editor.buffer.write(field, "")
	im.editor.buffer.pasted = nil
	c.Link = f.link

	hadLines := im.editor.formText().lines
	isTaken := im.pastePost(copied)
	switch made := im.editor.buffer.pasted; {
	case !isTaken:
		im.editor.buffer = filled
	case hadLines != "" && hadLines == im.editor.formText().lines:
		// The rows are not of this paste, so no note may claim them, or offer to take them out.
		im.editor.buffer.pasted = filled.pasted
		im.editor.buffer.pastedCells = filled.pastedCells
	case made != nil:
		made.wasText = isText
	}
}

// pasteNotice is pastePost for a text that has no lines of a mail.
func (im *importer) pasteNotice(text string) bool {
	if strings.TrimSpace(text) == "" || !utf8.ValidString(text) {
		return false
	}

	isCells := page.IsSpreadsheetText(text) && !listtext.IsBulleted(text)
	isPlainNotice := im.editor.buffer.isBareNotice() && im.editor.buffer.isPlain()
	mayBeTable := !im.route.nav.Contains(pageEdit) || isPlainNotice || im.editor.listBox().id() == tableLines
	if isCells && mayBeTable && textlimit.CellsRefusal(text).Empty() {
		isTable := im.pasteCells(text)
		if isTable {
			return true
		}
	}

	if !im.route.nav.Contains(pageEdit) {
		im.editor.beginItem(signage.Notice)
	}
	if !im.awaitsPost() {
		return false
	}

	ed := im.editor
	ed.buffer = ed.buffer.clone()
	c := &ed.buffer.Edition.Content
	if c.Kind == signage.Warnings && c.Source == "" && len(c.Data.Warnings) == 0 {
		c.Data.Warnings = []signage.Warning{ed.office.newWarning()}
	}

	title, body := ed.textFields()

	// A text that is far too long is not interpreted. It stays in the field as rejected input.
	if refusal := (textlimit.Edit{Added: text, IsMultiline: true}).Refusal(); !refusal.Empty() {
		ed.buffer.Typed[body.id] = TypedText{text, refusal, ed.buffer.Position}
		ed.markChanged()
		return true
	}

	if isCells || listtext.IsBulleted(text) {
		text = listtext.NormalizePasted(text)
	}
	text = tidyLines(im.takePasted("", plaintext.Unstyled(lineEnds.Replace(text))))
	text = spaces.ReplaceAllString(text, " ")
	if c.Kind == signage.Hours && pastetext.HasWeekHours(text) {
		ed.holdHours(text)
		im.route.editedField = ""
		return true
	}

	ed.buffer.pastedCells = nil
	p := proposal{pasted: text, kind: c.Kind, title: ed.buffer.fieldText(title), wasUntitled: c.Untitled}
	ed.propose(&p)
	ed.recordProposal(p)
	im.route.editedField = ""
	return true
}

// spaces matches runs of spaces, including the no-break spaces that web pages and Word leave. A
// slide ties words by its own rules.
var spaces = regexp.MustCompile(`\p{Zs}+`)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\u2028", "\n", "\u2029", "\n")

// propose interprets a pasted text into the edited item: as opening hours, as rows, or else as a
// title and a text. It notes in p what else could be made of it.
func (ed *editor) propose(p *proposal) {
	hours, isHours := ed.hoursIn(p.pasted, p.title != "")
	if isHours && ed.buffer.isBareNotice() && ed.buffer.Edition.Content.At == 0 {
		ed.takeList(hours, signage.Table, p.title != "")
		return
	}

	list, kind := ed.listIn(p.pasted)

	// A notice becomes a programme only if all its dated lines were understood. Otherwise it stays
	// a notice, and programmeError says why.
	staysNotice := kind != p.kind && !list.Error.Empty()
	if kind != "" && !staysNotice {
		ed.takeList(list, kind, p.title != "")
		return
	}

	p.programmeError = list.Error
	words := pastetext.Parts{Title: p.title, Text: pastetext.Unwrapped(p.pasted)}
	if p.title == "" {
		words = pastetext.SplitHeadline(p.pasted)
	}
	p.suggestion = pastetext.SuggestKind(words.Title + "\n" + words.Text)
	if c := &ed.buffer.Edition.Content; c.Kind == signage.Outage && c.Topic == signage.OtherTopic {
		c.Topic = p.suggestion.Topic
	}
	if w := ed.buffer.openWarning(); w != nil && w.Level == signage.Advice {
		w.Level = pastetext.WarningLevel(p.pasted)
	}
	ed.takeWords(words)
}

// listIn finds the rows that the edited item can take from a text, and returns the kind that shows
// them. The kind is empty if there are none.
func (ed *editor) listIn(text string) (pastetext.List, signage.Kind) {
	box := ed.listBox()
	var list pastetext.List
	var found bool
	kind := ed.buffer.Edition.Content.Kind

	switch {
	case ed.buffer.Edition.Content.Source != "" || box.id() != "" && strings.TrimSpace(box.text()) != "": // it has a source or rows, and takes no others
	case box.id() == tableLines:
		list, found = pastetext.FindTable(text)
	case kind == signage.Events:
		const minEvents = 1
		list, found = pastetext.FindProgramme(text, minEvents, box.programme)
		found = found || !list.Error.Empty() // the box then names the wrong line
	case ed.buffer.isBareNotice() && ed.buffer.Edition.Content.At == 0:
		const minEvents = 2 // a text with one dated line stays a notice
		list, found = pastetext.FindProgramme(text, minEvents, box.programme)
		found = found && utf8.RuneCountInString(list.Text) <= signage.MaxText
		kind = signage.Events
	}

	if !found {
		return pastetext.List{}, ""
	}
	return list, kind
}

// isBareNotice reports whether the edited item is a notice with nothing that another kind would
// lose.
func (w *EditBuffer) isBareNotice() bool {
	c := &w.Edition.Content
	return c.Kind == signage.Notice && len(c.Media) == 0 && c.Place == "" && !c.Closes && w.Typed["at"].Error.Empty()
}

// takeList makes the edited item a programme or a table with the rows of list. If the item has a
// title already, the list's title goes into its text.
func (ed *editor) takeList(list pastetext.List, kind signage.Kind, hasTitle bool) {
	ed.setKind(kind)
	title, text := ed.textFields()
	if hasTitle {
		list.Text = strings.TrimSpace(list.Title + "\n" + list.Text)
	} else {
		ed.buffer.write(title, cmp.Or(list.Title, localizeFor(&ed.buffer.Edition.Content, kindName(kind))))
	}
	ed.buffer.write(text, list.Text)
	ed.listBox().set(list.Lines)
}

// takeWords fills title and text. Without a headline, a warning or an outage gets the usual title of
// its kind, and any other item waits for the user to type one.
func (ed *editor) takeWords(words pastetext.Parts) {
	c := &ed.buffer.Edition.Content
	switch c.Kind {
	case signage.Warnings:
		words.Title = cmp.Or(words.Title, localizeFor(c, phrase.T("editor.row.warnings")))
	case signage.Outage:
		words.Title = cmp.Or(words.Title, outageTitle(c, c.Topic))
	}

	title, text := ed.textFields()
	followsWarning := ed.isNamedAfterWarning()
	ed.buffer.write(title, words.Title)
	ed.buffer.write(text, words.Text)
	if followsWarning {
		*ed.mainText(&c.Title) = *title.value
	}
	ed.focusEmptyTitle()
}

// focusEmptyTitle puts the cursor into the title if a paste has left it empty.
func (ed *editor) focusEmptyTitle() {
	if title, _ := ed.textFields(); ed.buffer.fieldText(title) == "" {
		ed.route.focus = title.id
		ed.route.focusCount++
	}
}

// setKind makes the edited item another kind, in that kind's style unless one was chosen.
func (ed *editor) setKind(k signage.Kind) {
	c := &ed.buffer.Edition.Content
	if c.Kind == k {
		return
	}
	c.Kind = k
	c.Untitled = false
	if ed.buffer.HasDefaultStyle {
		c.Style = ed.office.firstStyle(*c, ed.buffer.Unit)
	}
}
