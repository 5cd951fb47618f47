package content

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/builder"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

const contactLines = "contact_lines"

// contactsField has all contacts as text, a line each, which is quicker than a form for each.
func (s *sheet) contactsField() {
	b := s.field(contactLines, contactsText(s.work.Post.Content.Data.Contacts), s.setContacts)
	b.Long, b.Hint = true, phrase.T("editor.contacts_hint")
}

func contactsText(all []signage.Contact) string {
	return strings.Join(builder.Each(all, contactLine), "\n")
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

// setContacts reads the lines. One that has not been touched keeps its contact as it is.
func (m *Model) setContacts(text string) phrase.Text {
	d := &m.work.Post.Content.Data
	before := builder.Each(d.Contacts, contactLine)
	var all []signage.Contact
	for line := range strings.SplitSeq(text, "\n") {
		c, fault := readContact(line)
		if i := slices.Index(before, line); i >= 0 {
			c = d.Contacts[i]
		} else if !fault.Empty() {
			return fault
		}
		if c != (signage.Contact{}) {
			all = append(all, c)
		}
	}
	if len(all) > signage.MaxEntries {
		return phrase.T("editor.fault.many_contacts", "Most", strconv.Itoa(signage.MaxEntries))
	}
	d.Contacts = all
	return phrase.Text{}
}

func (m *Model) pasteContacts(cells string) {
	m.work = m.work.clone()
	text := contactsText(m.work.Post.Content.Data.Contacts)
	if typed, found := m.work.Typed[contactLines]; found {
		text = typed.Text
	}
	m.turnPart(contentPart)
	text = tidyLines(text + "\n" + withoutTabs(cells))
	m.work.Typed[contactLines] = Typing{text, m.setContacts(text), m.work.Position}
	m.changed()
}

func withoutTabs(cells string) string { return strings.ReplaceAll(cells, "\t", "; ") }

// Each has the value in one of two groups: after its label, or bare.
var (
	phonePart = regexp.MustCompile(`(?i)^(?:(?:tel|тел)[.: ]+(.+)|([+(]*\d[\d ()/-]{5,}\d.*|wew\.? ?\d+))$`)
	roomPart  = regexp.MustCompile(`(?i)^(?:(?:pok|pokój|room|каб|кабінет)[.: ]+(.+)|(\d{1,3}\pL?))$`)
	ordinal   = regexp.MustCompile(`^\d{1,2}\.?$`)
)

// readContact tells the parts of a line by their look. Of the others, the first is the name.
func readContact(line string) (c signage.Contact, fault phrase.Text) {
	parts := strings.Split(line, ";")
	if len(parts) == 1 {
		parts = strings.Split(line, ",")
	}
	for i, part := range builder.Each(parts, strings.TrimSpace) {
		to := &c.Role
		switch phone, room := phonePart.FindStringSubmatch(part), roomPart.FindStringSubmatch(part); {
		case part == "", i == 0 && len(parts) > 1 && ordinal.MatchString(part):
			continue
		case strings.Contains(part, "@"):
			to = &c.Mail
		case phone != nil:
			to, part = &c.Phone, phone[1]+phone[2]
		case c.Name == "":
			to = &c.Name
		case room != nil && (room[1] != "" || slices.ContainsFunc(parts, func(p string) bool { return phonePart.MatchString(strings.TrimSpace(p)) })):
			to, part = &c.Room, room[1]+room[2] // a bare number may also be 112, so only beside a telephone
		}
		if fault = setText(to, strings.TrimPrefix(*to+", "+part, ", "), signage.MaxCell); !fault.Empty() {
			break
		}
	}
	return c, fault
}
