package content

import (
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A list of contacts is edited as text in one box, with a line for each contact. This file keeps the
// box and the edited item's contacts together. contactLine writes a line, readContact reads one, and
// withoutTabs makes such lines of cells that were copied from a spreadsheet.

// contactLines is the ID of the field.
const contactLines = "contact_lines"

// contactsField adds the box with all contacts, which is quicker to fill than a form for each.
func (pb *rowPages) contactsField() {
	b := pb.fields.parsedField(contactLines, contactsText(pb.editor.buffer.Edition.Content.Data.Contacts), pb.editor.setContacts)
	b.Multiline = true
	b.Hint = phrase.T("editor.contacts_hint")
}

func contactsText(all []signage.Contact) string {
	return strings.Join(builder.Map(all, contactLine), "\n")
}

// setContacts parses the box's text into the item's contacts, or returns what is wrong with it. A
// line that is unchanged keeps its contact exactly as it is.
func (it editedItem) setContacts(text string) phrase.Text {
	data := &it.buffer.Edition.Content.Data
	before := builder.Map(data.Contacts, contactLine)
	var all []signage.Contact
	for line := range strings.SplitSeq(text, "\n") {
		c, problem := readContact(line)
		if i := slices.Index(before, line); i >= 0 {
			c = data.Contacts[i]
		} else if !problem.Empty() {
			return problem
		}
		if c != (signage.Contact{}) {
			all = append(all, c)
		}
	}

	if len(all) > signage.MaxEntries {
		return phrase.T("editor.fault.many_contacts", "Most", strconv.Itoa(signage.MaxEntries))
	}
	data.Contacts = all
	return phrase.Text{}
}

// contactsBoxText returns what the box shows.
func (w *EditBuffer) contactsBoxText() string {
	if typed, found := w.Typed[contactLines]; found {
		return typed.Text
	}
	return contactsText(w.Edition.Content.Data.Contacts)
}

// pasteContacts appends copied cells to the box.
func (it editedItem) pasteContacts(cells string) {
	w := it.buffer
	*w = w.clone()
	text := tidyLines(w.contactsBoxText() + "\n" + withoutTabs(cells))
	problem := it.setContacts(text)
	w.Typed[contactLines] = TypedText{Text: text, Error: problem, Position: w.Position}
}
