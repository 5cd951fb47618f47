package content

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"okienko/apps/admin/flow/listtext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/signage"
)

// The clipboard is read asynchronously: the section requests [Paste], and gets [Pasted]. onPasted
// then decides what the content becomes: an imported file, rows of a list, a table, or the text of
// a notice.

// Paste asks what the clipboard holds. The result is Pasted.
type Paste struct{}

// Pasted is the result of Paste. Text counts only if nothing else is set.
type Pasted struct {
	Cells   string // lines with tabs
	Paths   []string
	Picture []byte // as in a file
	Text    string

	IsTooLarge bool // a picture was copied, but it is too large to be read
}

// pasteButton returns the button "Paste". It also marks the page, so that a field passes on what it
// cannot take as text, such as a picture.
func (pb *fileControls) pasteButton() screen.Item {
	pb.Page.Pastes = true
	return builder.WithKey(pb.button("paste", func() {
		pb.route.isPasting = true
		pb.out.request(Paste{})
	}), page.PasteKey)
}

// refusalOf says why a pasted text is too long for the field that it would go to. The result is
// empty if it fits.
func (im *importer) refusalOf(p Pasted) phrase.Text {
	edit := textlimit.Edit{Added: cmp.Or(p.Cells, p.Text), IsMultiline: true}
	buffer, box := &im.editor.buffer, im.editor.listBox()
	switch {
	case p.Cells != "" && buffer.Edition.Content.Kind == signage.Contacts:
		edit.Text = cmp.Or(buffer.Typed[contactLines].Text, contactsText(buffer.Edition.Content.Data.Contacts))
	case box.takes(p):
		edit.Text = box.text()
	case p.Cells != "":
		return textlimit.CellsRefusal(p.Cells)
	}
	return edit.Refusal()
}

// onPasted handles the clipboard's content.
func (im *importer) onPasted(p Pasted) {
	refusal := im.refusalOf(p)

	// Both values apply to one reading of the clipboard, so takeOut clears them.
	filled := takeOut(&im.filled)
	isAwaited := takeOut(&im.route.isPasting)

	if _, isMail := withoutMailLines(p.Cells); isMail { // a mail's headers have tabs too
		p.Cells, p.Text = "", p.Cells
	}

	switch {
	case !isAwaited: // another page has opened meanwhile
	case filled.id != "": // askForLines has asked
		im.readFilled(filled, p)
	case p.IsTooLarge:
		im.route.nav.Warn(phrase.T("editor.large_copy"))
	case len(p.Picture) > 0:
		name := i18n.Localize(im.office.plan.Lang(), phrase.T("editor.pasted_picture"))
		im.startImport(Import{Paths: []string{name}, Data: p.Picture})
	case len(p.Paths) > 0:
		im.beginImport(p.Paths)
	case !refusal.Empty():
		im.route.nav.Warn(refusal)
	case p.Cells != "" && im.editor.buffer.Edition.Content.Kind == signage.Contacts:
		im.pasteContacts(p.Cells)
	case im.editor.listBox().takes(p):
		im.editor.buffer.Tab = contentTab
		im.editor.pasteRows(cmp.Or(p.Cells, p.Text))
		im.preview.showTab(contentTab)
		im.editor.markChanged()
	default:
		im.pasteTableOrPost(p)
	}
}

// pasteTableOrPost takes copied cells as a table, or else copied text as a notice's title and text.
func (im *importer) pasteTableOrPost(p Pasted) {
	if listtext.IsBulleted(p.Cells) { // the tabs in Word's lists do not separate cells
		p = Pasted{Text: p.Cells}
	}

	isTaken := im.pasteCells(p.Cells)
	if !isTaken {
		isTaken = im.pastePost(cmp.Or(p.Text, p.Cells))
	}

	switch {
	case isTaken:
	case !utf8.ValidString(p.Text):
		im.route.nav.Warn(phrase.T("pasted.no_text"))
	case strings.TrimSpace(p.Text) != "" && im.route.nav.Contains(pageEdit):
		im.route.nav.Warn(phrase.T("pasted.has_text"))
	default:
		im.route.nav.Warn(phrase.T("editor.line_nothing_copied"))
	}
}
