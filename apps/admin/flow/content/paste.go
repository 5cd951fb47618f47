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

// pasteUse says what the clipboard's content is used for.
type pasteUse int

const (
	asNothing  pasteUse = iota // a picture that is too large to be read
	asPicture                  // it is imported like a file
	asFiles                    // they are imported
	asContacts                 // cells are added to the edited list of contacts
	asRows                     // lines are added to the edited programme or table
	asContent                  // cells or text become the content of an item
)

// useOf decides what becomes of the clipboard's content. Pictures and files come before any text.
func (it editedItem) useOf(p Pasted) pasteUse {
	switch {
	case p.IsTooLarge:
		return asNothing
	case len(p.Picture) > 0:
		return asPicture
	case len(p.Paths) > 0:
		return asFiles
	case p.Cells != "" && it.buffer.Edition.Content.Kind == signage.Contacts:
		return asContacts
	case it.listBox().takes(p):
		return asRows
	}
	return asContent
}

// refusalOf says why pasted text is too long for the field that it would go to. The result is empty
// if it fits.
func (it editedItem) refusalOf(p Pasted) phrase.Text {
	edit := textlimit.Edit{Added: cmp.Or(p.Cells, p.Text), IsMultiline: true}
	switch it.useOf(p) {
	case asNothing, asPicture, asFiles:
		return phrase.Text{}
	case asContacts:
		edit.Text = it.buffer.contactsBoxText()
	case asRows:
		edit.Text = it.listBox().text()
	case asContent:
		if p.Cells != "" {
			return textlimit.CellsRefusal(p.Cells)
		}
	}
	return edit.Refusal()
}

// onPasted handles the clipboard's content.
func (im *importer) onPasted(p Pasted) {
	// Both values apply to one reading of the clipboard, so takeOut clears them.
	filled := takeOut(&im.filled)
	isAwaited := takeOut(&im.route.isPasting)
	if !isAwaited { // another page has opened meanwhile
		return
	}
	if filled.id != "" { // the clipboard was asked for by askForLines, and not by the user
		im.readFilled(filled, cmp.Or(p.Cells, p.Text))
		return
	}

	if refusal := im.editor.refusalOf(p); !refusal.Empty() {
		im.route.nav.Warn(refusal)
		return
	}
	if _, isMail := withoutMailLines(p.Cells); isMail { // a mail's headers have tabs too
		p.Cells, p.Text = "", p.Cells
	}

	switch im.editor.useOf(p) {
	case asNothing:
		im.route.nav.Warn(phrase.T("editor.large_copy"))
	case asPicture:
		name := i18n.Localize(im.office.plan.Lang(), phrase.T("editor.pasted_picture"))
		im.startImport(Import{Paths: []string{name}, Data: p.Picture})
	case asFiles:
		im.beginImport(p.Paths)
	case asContacts:
		im.preview.showTab(contentTab)
		im.editor.pasteContacts(p.Cells)
		im.editor.markChanged()
	case asRows:
		im.editor.buffer.Tab = contentTab
		im.editor.pasteRows(cmp.Or(p.Cells, p.Text))
		im.preview.showTab(contentTab)
		im.editor.markChanged()
	case asContent:
		im.pasteContent(p)
	}
}

// pasteContent takes copied cells as a table, or else copied text as a notice, or says why it cannot.
func (im *importer) pasteContent(p Pasted) {
	if listtext.IsBulleted(p.Cells) { // the tabs in Word's lists do not separate cells
		p = Pasted{Text: p.Cells}
	}
	if im.pasteCells(p.Cells) != pasteRefused {
		return
	}
	if im.pastePost(cmp.Or(p.Text, p.Cells)) != pasteRefused {
		return
	}

	switch {
	case !utf8.ValidString(p.Text):
		im.route.nav.Warn(phrase.T("pasted.no_text"))
	case strings.TrimSpace(p.Text) != "" && im.route.nav.Contains(pageEdit):
		im.route.nav.Warn(phrase.T("pasted.has_text"))
	default:
		im.route.nav.Warn(phrase.T("editor.line_nothing_copied"))
	}
}
