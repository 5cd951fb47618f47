package content

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A list of contacts is edited as text, one contact in a line:
//
//	Anna Nowak; Taxes; pok. 12; tel. 22 123 45 67; anna@example.org
//
// "pok." is Polish for a room, and "wew." for a telephone's extension. The parts may come in any
// order, and cells that were copied from a spreadsheet are converted to such lines.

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

func contactLine(c signage.Contact) string {
	if c.Room != "" {
		c.Room = "pok. " + c.Room
	}
	if c.Phone != "" {
		c.Phone = "tel. " + c.Phone
	}
	return strings.Join(slices.DeleteFunc([]string{c.Name, c.Role, c.Room, c.Phone, c.Mail}, func(s string) bool { return s == "" }), "; ")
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

// withoutTabs turns copied cells into lines of contacts. A row of headings gives no line, but says
// how to read the cells below it: "12" under "Wew." is an extension and no room, and "Imię" and
// "Nazwisko" make one name.
func withoutTabs(text string) string {
	var lines, headings []string
	for line := range strings.SplitSeq(text, "\n") {
		switch cells := strings.Split(line, "\t"); {
		case len(cells) == 1:
			lines = append(lines, line)
		case areContactHeadings(line):
			headings = builder.Map(cells, func(cell string) string { return textmatch.Fold(strings.TrimSpace(cell)) })
		default:
			lines = append(lines, strings.Join(underHeadings(cells, headings), "; "))
		}
	}
	return strings.Join(lines, "\n")
}

// headedBy matches a heading that begins with one of some words, perhaps after "nr" or "adres".
func headedBy(words string) *regexp.Regexp {
	return regexp.MustCompile(`^((nr|numer|adres)[. ]+)?(` + words + `)($|\PL)`)
}

// contactColumn matches a column's heading in lower case without accents, such as "nr tel." or
// "pokoj". Its label is put before bare digits, so that readContact gets "pok. 12" for "12".
type contactColumn struct {
	*regexp.Regexp
	label string
}

var (
	nameHeading    = headedBy(`imie|nazwisko|(first |last |sur)?name|ім.я|прізвище`)
	contactColumns = []contactColumn{ // the first that matches counts
		{headedBy(`(tel\pL*[. ]+)?(wew\pL*|ext|extension)`), "wew. "},
		{headedBy(`tel|telefon[uy]?|kom|komorka|(tele)?phone|mobile|тел|телефон`), "tel. "},
		{headedBy(`faksu?|fax|факс`), "fax "},
		{headedBy(`pok|pokoju?|room|каб|кабінет`), "pok. "},
		{headedBy(`(e-?)?mail`), ""},
		{nameHeading, ""},
	}
	bareDigits = regexp.MustCompile(`^[+(]*\d`) // "12", "+48 22…", "(22) 123…"
)

// columnOf returns the index in contactColumns that matches a heading, or -1.
func columnOf(heading string) int {
	return slices.IndexFunc(contactColumns, func(c contactColumn) bool { return c.MatchString(heading) })
}

// areContactHeadings reports whether a line is a row of headings. One cell that is exactly a known
// heading is enough. Of cells that only begin like one it takes two, since "Telefon zaufania" is a
// contact.
func areContactHeadings(line string) bool {
	// A cell that is exactly a heading scores 2, and a cell that begins like one scores 1. A line
	// with digits or a mail address is a contact whatever its score.
	known := 0
	for _, cell := range builder.Map(strings.Split(textmatch.Fold(line), "\t"), strings.TrimSpace) {
		if at := columnOf(cell); at >= 0 && contactColumns[at].FindString(cell) == cell {
			known += 2
		} else if at >= 0 {
			known++
		}
	}
	return known >= 2 && !strings.ContainsAny(line, "@0123456789")
}

// underHeadings returns a row's cells with the whole name first, bare digits labelled, and no
// leading ordinal.
func underHeadings(cells, headings []string) []string {
	var name, others []string
	for i, cell := range builder.Map(cells, strings.TrimSpace) {
		switch {
		case i >= len(headings):
			others = append(others, cell)
		case nameHeading.MatchString(headings[i]):
			name = append(name, cell)
		case columnOf(headings[i]) >= 0 && bareDigits.MatchString(cell):
			others = append(others, contactColumns[columnOf(headings[i])].label+cell)
		case i > 0 || !ordinal.MatchString(cell): // only a row's number in the first column is dropped
			others = append(others, cell)
		}
	}

	if len(name) == 0 {
		return others
	}
	return slices.Insert(others, 0, strings.Join(name, " "))
}

// The groups of phonePart and roomPart. Only one of the two has the value.
const (
	afterLabel   = 1 // as in "pok. 12"
	withoutLabel = 2
)

var (
	// phonePart matches "tel. 123", "22 123 45 67" and "wew. 12".
	phonePart = regexp.MustCompile(`(?i)^(?:(?:tel|тел)[.: ]+(.+)|([+(]*\d[\d ()/-]{5,}\d.*|wew\.? ?\d+))$`)

	// roomPart matches "pok. 12" and "12a".
	roomPart = regexp.MustCompile(`(?i)^(?:(?:pok|pokój|room|каб|кабінет)[.: ]+(.+)|(\d{1,3}\pL?))$`)

	// ordinal matches the number of a row, such as "3.".
	ordinal = regexp.MustCompile(`^\d{1,2}\.?$`)
)

// servicePart matches the short numbers of emergency and public services, such as "112" and
// "19 115".
var servicePart = regexp.MustCompile(`^(112|9[89]\d|19 ?\d{3}|11[68]\d{3})$`)

// readContact parses one line. It recognises mail addresses, telephones and rooms by their form.
// The first other part is the name, and the rest is the role.
func readContact(line string) (c signage.Contact, problem phrase.Text) {
	parts := strings.Split(line, ";")
	if len(parts) == 1 {
		parts = strings.Split(line, ",")
	}
	parts = builder.Map(parts, strings.TrimSpace)
	hasPhone := slices.ContainsFunc(parts, phonePart.MatchString)

	for i, part := range parts {
		// to is the field that gets the part. What is not recognised goes into the role.
		to := &c.Role
		phone := phonePart.FindStringSubmatch(part)
		room := roomPart.FindStringSubmatch(part)
		switch {
		case part == "", i == 0 && len(parts) > 1 && ordinal.MatchString(part):
			continue
		case strings.Contains(part, "@"):
			to = &c.Mail
		case phone != nil:
			to, part = &c.Phone, phone[afterLabel]+phone[withoutLabel]
		case c.Name == "":
			to = &c.Name
		case !hasPhone && servicePart.MatchString(part):
			to = &c.Phone
		case room != nil && (room[afterLabel] != "" || hasPhone): // without a telephone, a bare number may be an extension
			to, part = &c.Room, room[afterLabel]+room[withoutLabel]
		}
		// A second part for the same field, such as another telephone, follows after a comma.
		problem = setText(to, strings.TrimPrefix(*to+", "+part, ", "), signage.MaxCell)
		if !problem.Empty() {
			break
		}
	}
	return c, problem
}
