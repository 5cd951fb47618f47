package content

import (
	"regexp"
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

// A text can be pasted as the whole content of an item that has no text yet, or of a new notice.
// [pastetext.Propose] decides what the text becomes, such as a programme of events. This file
// prepares the text for it, and writes the proposal into the item. The title is never filled: the
// cursor waits there, and the form offers the text's first line.

// pasteOutcome says what has become of a paste.
type pasteOutcome int

const (
	pasteRefused  pasteOutcome = iota // nothing has changed
	pasteProposed                     // it is the item's content now, and the buffer has a pasteRecord of it
	pasteInField                      // it is in the item's text or rows, without a pasteRecord
)

// pastePost puts copied text into the edited item or, on the list, into a new notice. A mail's
// headers and quoted lines are left out, and the form offers to bring them back.
func (im *importer) pastePost(text string) pasteOutcome {
	text = plaintext.Decode(text)
	notice, isMail := withoutMailLines(text)
	outcome := im.pasteNotice(notice)
	if isMail {
		im.editor.recordWholeMail(text, outcome)
	}
	return outcome
}

// pasteNotice is pastePost for a text that has no lines of a mail.
func (im *importer) pasteNotice(text string) pasteOutcome {
	if strings.TrimSpace(text) == "" || !utf8.ValidString(text) {
		return pasteRefused
	}

	ed := im.editor
	isOnList := !im.route.nav.Contains(pageEdit)
	takesTable := isOnList || ed.buffer.isBareNotice() && ed.buffer.isPlain() || ed.listBox().id() == tableLines
	if takesTable && isCells(text) && textlimit.CellsRefusal(text).Empty() {
		if outcome := im.pasteCells(text); outcome != pasteRefused {
			return outcome
		}
	}

	if isOnList {
		ed.beginItem(signage.Notice)
	}
	if !im.awaitsPost() {
		return pasteRefused
	}

	*ed.buffer = ed.buffer.clone()
	outcome := ed.takePost(text)
	ed.markChanged()
	ed.focusEmptyTitle()
	im.route.editedField = "" // so that any error is shown at once
	return outcome
}

// isCells reports whether a text was copied from a table. The tabs of Word's lists separate no cells.
func isCells(text string) bool { return page.IsSpreadsheetText(text) && !listtext.IsBulleted(text) }

// takePost makes a pasted text the content of the edited item, which has no text yet.
func (it editedItem) takePost(text string) pasteOutcome {
	w, c := it.buffer, &it.buffer.Edition.Content
	if isOneWarning(c) {
		c.Data.Warnings = []signage.Warning{it.soleWarning()} // the text needs a warning to go into
	}

	if tooLong := (textlimit.Edit{Added: text, IsMultiline: true}).Refusal(); !tooLong.Empty() {
		it.rejectText(text, tooLong)
		return pasteInField
	}

	if page.IsSpreadsheetText(text) || listtext.IsBulleted(text) {
		text = listtext.NormalizePasted(text)
	}
	text = w.takePasted("", plaintext.Unstyled(lineEnds.Replace(text)))
	text = spaces.ReplaceAllString(tidyLines(text), " ")

	// On the slide of opening hours, pasted hours would stand beside the calendar's.
	if c.Kind == signage.Hours && pastetext.HasWeekHours(text) {
		it.rejectText(text, phrase.T("cells.hours_from_calendar"))
		return pasteInField
	}

	record := it.beginRecord(text)
	record.proposal = pastetext.Propose(text, it.pasteTarget())
	it.takeProposal(record.proposal)
	it.finishRecord(record)
	return pasteProposed
}

// rejectText keeps a text in its field, with an error, and so off the slide.
func (it editedItem) rejectText(text string, why phrase.Text) {
	_, field := it.textFields()
	it.buffer.Typed[field.id] = TypedText{Text: text, Error: why, Position: it.buffer.Position}
}

// pasteTarget describes the edited item for [pastetext.Propose].
func (it editedItem) pasteTarget() pastetext.Target {
	c, box := &it.buffer.Edition.Content, it.listBox()
	return pastetext.Target{
		Kind:          c.Kind,
		Reader:        box.programme,
		MayBecomeList: it.buffer.isBareNotice() && c.At == 0,
		AwaitsRows:    box.id() != "" && c.Source == "" && strings.TrimSpace(box.text()) == "",
	}
}

// takeProposal writes a proposal into the edited item. It fills in an outage's topic and a warning's
// level only if the user has chosen none.
func (it editedItem) takeProposal(p pastetext.Proposal) {
	it.setKind(p.Kind)
	it.writeText(p.Text)
	if p.Rows != "" {
		it.listBox().set(p.Rows)
	}

	if c := &it.buffer.Edition.Content; c.Kind == signage.Outage && c.Topic == signage.OtherTopic {
		c.Topic = p.Suggestion.Topic
	}
	if w := it.buffer.openWarning(); w != nil && w.Level == signage.Advice {
		w.Level = p.Level
	}
}

// spaces matches runs of spaces, including the no-break spaces that web pages and Word leave. A
// slide ties words by its own rules.
var spaces = regexp.MustCompile(`\p{Zs}+`)

var lineEnds = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\u2028", "\n", "\u2029", "\n")
