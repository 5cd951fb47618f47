package content

import (
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/signage"
)

// A contact is typed as one line, whose parts may come in any order:
//
//	Anna Nowak; Taxes; pok. 12; tel. 22 123 45 67; anna@example.org
//
// "pok." is Polish for a room, and "wew." for a telephone's extension. This file writes and reads
// such a line. Mail addresses, telephones and rooms are recognised by their form. The first other
// part is the name, and the rest is the role.

func contactLine(c signage.Contact) string {
	if c.Room != "" {
		c.Room = "pok. " + c.Room
	}
	if c.Phone != "" {
		c.Phone = "tel. " + c.Phone
	}
	return strings.Join(slices.DeleteFunc([]string{c.Name, c.Role, c.Room, c.Phone, c.Mail}, func(s string) bool { return s == "" }), "; ")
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

// readContact parses one line, or returns what is wrong with it.
func readContact(line string) (c signage.Contact, problem phrase.Text) {
	parts := contactParts(line)
	hasPhone := slices.ContainsFunc(parts, phonePart.MatchString)
	for _, part := range parts {
		field, value := fieldFor(&c, part, hasPhone)
		if *field != "" { // a second telephone, for example, follows after a comma
			value = *field + ", " + value
		}
		if problem := setText(field, value, signage.MaxCell); !problem.Empty() {
			return c, problem
		}
	}
	return c, phrase.Text{}
}

// contactParts divides a line at its semicolons or, if it has none, at its commas. It leaves out
// empty parts, and the number of a row.
func contactParts(line string) []string {
	parts := strings.Split(line, ";")
	if len(parts) == 1 {
		parts = strings.Split(line, ",")
	}
	parts = builder.Map(parts, strings.TrimSpace)
	if len(parts) > 1 && ordinal.MatchString(parts[0]) {
		parts = parts[1:]
	}
	return slices.DeleteFunc(parts, func(part string) bool { return part == "" })
}

// fieldFor returns the field of c that a part belongs in, and the part without its label. hasPhone
// says whether the line has a telephone number. Without one, a bare number may be an extension, and
// so is no room.
func fieldFor(c *signage.Contact, part string, hasPhone bool) (field *string, value string) {
	if strings.Contains(part, "@") {
		return &c.Mail, part
	}
	if phone := phonePart.FindStringSubmatch(part); phone != nil {
		return &c.Phone, phone[afterLabel] + phone[withoutLabel]
	}
	if c.Name == "" {
		return &c.Name, part
	}
	if !hasPhone && servicePart.MatchString(part) {
		return &c.Phone, part
	}
	if room := roomPart.FindStringSubmatch(part); room != nil && (room[afterLabel] != "" || hasPhone) {
		return &c.Room, room[afterLabel] + room[withoutLabel]
	}
	return &c.Role, part
}
