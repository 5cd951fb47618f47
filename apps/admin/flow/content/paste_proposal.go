package content

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/pastetext"
	"okienko/internal/text/periodtext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// A pasted text is interpreted at once: it is divided into a title and a text, or read as a
// programme or a table. Since that is a guess, the editor offers the text as it was pasted, and
// other interpretations, such as an outage.

// proposal is what was made of a pasted text, and what else is offered. Copies of the buffer share
// it, so it is replaced and never modified.
type proposal struct {
	pasted    string // tidied
	wholeMail string // pasted with a mail's headers and quoted lines, if any were left out
	wasText   bool   // it was pasted into the field for text

	// These are the item's values from before the paste.
	kind        signage.Kind
	title       string
	wasUntitled bool

	suggestion     pastetext.Suggestion // the kind that the text seems to be, such as an outage
	programmeError phrase.Text          // why its dated lines have not become a programme

	result formText // what the form said afterwards; any difference is the user's own edit
}

// formText is what the form's title, text and list say.
type formText struct {
	title, text, lines string
	extras             extraWords
}

// extraWords are the texts of a table, an outage or a warning for which a notice has no field.
type extraWords struct {
	footnote        signage.Text
	streets, issuer string
	isTranslated    bool // of a warning
}

func (ed *editor) extraWords() extraWords {
	c := &ed.buffer.Edition.Content
	extras := extraWords{footnote: c.Footnote, streets: c.Streets}
	if w := ed.buffer.openWarning(); w != nil {
		extras.issuer = w.Issuer
		extras.isTranslated = isTranslated(w.Title, c.Main()) || isTranslated(w.Text, c.Main())
	}
	return extras
}

// isTranslated reports whether text is written in any variant other than main.
func isTranslated(text signage.Text, main signage.Variant) bool {
	*text.At(main) = ""
	return text != signage.Text{}
}

func (ed *editor) formText() formText {
	title, text := ed.textFields()
	shown := formText{title: ed.buffer.fieldText(title), text: ed.buffer.fieldText(text), extras: ed.extraWords()}
	if box := ed.listBox(); box.id() != "" {
		shown.lines = box.text()
	}
	return shown
}

// recordProposal attaches a proposal to the buffer, with the form's current text as its result.
func (ed *editor) recordProposal(p proposal) {
	p.result = ed.formText()
	ed.buffer.pasted = &p
	ed.markChanged()
}

// proposalNote adds the buttons for other interpretations of a pasted text, and says why its dated
// lines are not a programme. Its dates are offered later, on the page that asks for the end.
func (pb *editorPages) proposalNote() {
	ed, p := pb.editor, pb.editor.buffer.pasted
	if p == nil || ed.buffer.Tab != contentTab {
		return
	}

	shown := ed.formText()
	isUntouched := shown == p.result // going back would lose what the user has written since
	if isUntouched && !p.programmeError.Empty() {
		pb.Add(page.Block{Kind: page.Note, ID: "pasted", Text: pb.office.sentences(phrase.T("pasted.no_programme"), p.programmeError)})
	}

	if isUntouched && p.wholeMail != "" {
		pb.fields.mailLinesNote()
	}

	// The way back comes first, so that it never moves to where an offer was.
	var buttons []screen.Item
	if isUntouched && (p.wholeMail != "" || !ed.isAsPasted(*p, shown)) {
		buttons = append(buttons, pb.Button("as_pasted", phrase.T("pasted.undo"), func() { ed.restorePasted(*p) }))
	}
	pb.Actions("pasted_offers", slices.Concat(buttons, pb.suggestionOffer(*p), pb.boilerplateOffer(*p), pb.otherReading(*p, shown))...)
}

// isAsPasted reports whether the form shows a pasted text whole, so that there is nothing to go
// back to.
func (ed *editor) isAsPasted(p proposal, shown formText) bool {
	// The whole paste is in the text. Or it is in the title, unless it was pasted into the field for
	// text.
	isWholeText := shown.text == p.pasted && shown.lines == "" && ed.buffer.Edition.Content.Kind == p.kind
	isWholeTitle := shown.title == p.pasted && shown.text == "" && shown.lines == "" && !p.wasText
	return isWholeText || isWholeTitle
}

// suggestionOffer returns the button that makes the item the suggested kind, or nil if that does
// not suit it. If the text names exactly one period, the button also takes that as the date.
func (pb *editorPages) suggestionOffer(p proposal) []screen.Item {
	ed := pb.editor
	if !ed.suits(p.suggestion) {
		return nil
	}

	label := phrase.T("pasted.look." + string(p.suggestion.Kind))
	period, hasPeriod := solePeriod(ed.namedDates())
	until := ed.buffer.Edition.Schedule.Until

	// The period is taken only if the form has an empty field for it, and it would not end before
	// the last day that the item already has.
	hasPeriod = hasPeriod && ed.takesDate() && !ed.buffer.hasDate() && period.End >= until
	if hasPeriod {
		label = phrase.T("pasted.dated."+string(p.suggestion.Kind), "When", ed.office.typedPeriod(ed.eventOf(period)))
	}
	return []screen.Item{pb.Button("pasted_look", label, func() {
		ed.applySuggestion(p)
		if hasPeriod {
			ed.takeDate(*ed.buffer.pasted, period)
		}
	})}
}

// solePeriod returns the only period among some dates. It returns false if there is not exactly
// one, if the period has slots, or if it would end the item before another of the dates.
func solePeriod(dates []pastetext.Date) (pastetext.Date, bool) {
	periods := slices.DeleteFunc(slices.Clone(dates), func(d pastetext.Date) bool { return d.Period == "" })
	if len(periods) != 1 || periods[0].HasSlots {
		return pastetext.Date{}, false
	}
	return periods[0], !slices.ContainsFunc(dates, func(d pastetext.Date) bool { return d.End > periods[0].End })
}

// restorePasted undoes the interpretation: the item gets its earlier kind back, with the whole
// text.
func (ed *editor) restorePasted(p proposal) {
	w, c := &ed.buffer, &ed.buffer.Edition.Content
	p.pasted = cmp.Or(takeOut(&p.wholeMail), p.pasted)
	if p.result.lines != "" {
		ed.listBox().set("")
		delete(w.Typed, ed.listBox().id())
		w.Lines = nil
	}

	if c.Kind != p.kind {
		ed.returnToKind(p.kind)
	}
	c.Untitled = p.wasUntitled

	words := pastetext.Parts{Title: p.title, Text: p.pasted}
	fitsTitle := !strings.Contains(p.pasted, "\n") && utf8.RuneCountInString(p.pasted) <= signage.MaxTitle
	if p.title == "" && fitsTitle && !p.wasText {
		words = pastetext.Parts{Title: p.pasted}
	}

	ed.takeWords(words)
	ed.recordProposal(p)
}

// returnToKind changes the kind to k, and drops what only the proposed kind had. A warning's times
// become the event's again.
func (ed *editor) returnToKind(k signage.Kind) {
	w, c := &ed.buffer, &ed.buffer.Edition.Content
	if warning := w.openWarning(); warning != nil {
		ed.forgetWarningFields() // an error in a field that is gone could never be fixed
		if warning.Until != 0 {
			c.At, c.Until = warning.From, warning.Until
		}
	}

	c.Data = signage.Data{}
	c.Footnote = signage.Text{}
	c.Topic = signage.OtherTopic
	c.Shape = signage.Bars
	c.Highlight = ""
	w.file = tableFile{}
	ed.changeKind(k)
}

// suits reports whether the edited item can become the suggested kind without losing anything.
func (ed *editor) suits(suggestion pastetext.Suggestion) bool {
	w := &ed.buffer
	if w.Edition.Content.Kind != signage.Notice || w.Edition.Content.Closes {
		return false
	}
	isTooLong := func(v signage.Variant) bool {
		return utf8.RuneCountInString(w.Edition.Content.Text.Own(v)) > signage.MaxText
	}
	fitsWarning := w.isBareNotice() && !slices.ContainsFunc(ed.variants(), isTooLong) && w.Typed["text"].Error.Empty()
	return suggestion.Kind == signage.Outage || suggestion.Kind == signage.Warnings && fitsWarning
}

// applySuggestion turns the edited notice into the suggested outage or warning.
func (ed *editor) applySuggestion(p proposal) {
	c := &ed.buffer.Edition.Content
	shown := ed.formText()
	words := pastetext.Parts{Title: shown.title, Text: shown.text}
	if c.Untitled { // the title is only a name in the list, such as a file's
		words.Title = ""
	}

	if p.suggestion.Kind == signage.Warnings {
		warning := ed.office.newWarning()
		warning.Level = p.suggestion.Level
		warning.Title = c.Title
		warning.Text = takeOut(&c.Text) // with their translations
		setWarningsPeriod(&warning, ed.office, c)
		c.Data.Warnings = []signage.Warning{warning}
		ed.setEvent(signage.Content{})
	}

	c.Topic = p.suggestion.Topic
	ed.changeKind(p.suggestion.Kind)
	ed.takeWords(words)
	ed.recordOffer(p, shown)
}

// recordOffer records a change that one of the offers has made. If the user had edited the text
// before, the result stays as it was, so going back is still not offered.
func (ed *editor) recordOffer(p proposal, before formText) {
	if before == p.result {
		p.result = ed.formText()
	}
	ed.buffer.pasted = &p
	ed.markChanged()
}

// changeKind is like setKind for an item that may have a date, which an outage stores in another
// way.
func (ed *editor) changeKind(k signage.Kind) {
	c := &ed.buffer.Edition.Content
	period := ed.office.typedPeriod(*c)
	ed.setKind(k)
	if next, isRead := periodtext.Parse(*c, period, ed.office.local(ed.office.now)); isRead {
		ed.setEvent(next)
	}
	if ed.buffer.Typed["at"].Error.Empty() {
		delete(ed.buffer.Typed, "at")
	}
}

func setWarningsPeriod(w *signage.Warning, office *officeView, event *signage.Content) {
	w.From = cmp.Or(event.At, w.From)
	w.Until = office.eventEnd(event)
}

// hasDate reports whether the edited item's event, or its warning, has been given a time.
func (w *EditBuffer) hasDate() bool {
	c, warning := &w.Edition.Content, w.openWarning()
	return c.At != 0 || c.Until != 0 || w.Typed["at"].Text != "" || warning != nil && warning.Until != 0
}

// takesDate reports whether the edited item's form has a field for a period.
func (ed *editor) takesDate() bool {
	return hasCommonForm(ed.buffer.Edition.Content.Kind) || ed.buffer.openWarning() != nil
}

// eventOf returns the edited item's content with d's period as its event.
func (ed *editor) eventOf(d pastetext.Date) signage.Content {
	event, _ := periodtext.Parse(ed.buffer.Edition.Content, d.Period, ed.office.local(ed.office.now))
	return event
}

func (ed *editor) takeDate(p proposal, d pastetext.Date) {
	shown := ed.formText()
	ed.setDate(d)
	ed.recordOffer(p, shown)
}

// setDate makes a date from the text the time of the event or of the warning. A mere deadline
// becomes the item's last day.
func (ed *editor) setDate(d pastetext.Date) {
	event, warning := ed.eventOf(d), ed.buffer.openWarning()
	switch {
	case d.Period == "":
		ed.chooseEnd(d.End, false /* forEver */)
	case warning != nil:
		setWarningsPeriod(warning, ed.office, &event)
		delete(ed.buffer.Typed, "begins")
		delete(ed.buffer.Typed, "ends")
	default:
		ed.setEvent(event)
		delete(ed.buffer.Typed, "at")
		ed.dropDateLine(d)
	}
}

// dropDateLine takes out a first line that says only the date, which the slide now shows by itself.
func (ed *editor) dropDateLine(d pastetext.Date) {
	_, text := ed.textFields()
	had := ed.buffer.fieldText(text)
	if rest := pastetext.WithoutDateLine(had, d); rest != had {
		ed.buffer.write(text, rest)
	}
}
