package convert

import (
	"cmp"
	"io"
	"mime/quotedprintable"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/htmlindex"

	"okienko/internal/lists"
	"okienko/internal/phrase"
	"okienko/internal/table"
	"okienko/office/signage"
)

// property is a line of a vCard, such as TEL;TYPE=WORK:22 708 91 01.
type property struct {
	name       string
	parameters []string // names and values alike, in upper case: version 2.1 omits the names
	value      string
}

func (p property) has(parameter string) bool { return slices.Contains(p.parameters, parameter) }

// card is one vCard of version 2.1, 3 or 4.
type card []property

func readContacts(data []byte) (Imported, error) {
	imported := Imported{Kind: signage.Contacts, Notes: []phrase.Text{phrase.T("convert.note_private")}}
	var current card
	for _, p := range properties(lists.Decode(data)) {
		if p.name != "END" {
			current = append(current, p)
			continue
		}
		if c := current.contact(); c.Name != "" {
			imported.Data.Contacts = append(imported.Data.Contacts, c)
		}
		current = nil
	}
	switch all := imported.Data.Contacts; {
	case len(all) == 0:
		return Imported{}, noContacts
	case len(all) > signage.MaxEntries:
		imported.Data.Contacts = all[:signage.MaxEntries]
		imported.Notes = append(imported.Notes, limited("convert.note_contacts"))
	}
	return imported, nil
}

var unfolder = strings.NewReplacer("\n ", "", "\n\t", "")

func properties(text string) (all []property) {
	text = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n").Replace(text)
	lines := strings.Split(unfolder.Replace(text), "\n")
	for i := 0; i < len(lines); i++ {
		head, value, ok := strings.Cut(lines[i], ":")
		words := strings.FieldsFunc(strings.ToUpper(head), func(r rune) bool { return strings.ContainsRune(`;,=" `, r) })
		if !ok || len(words) == 0 {
			continue
		}
		p := property{words[0][strings.LastIndexByte(words[0], '.')+1:], words[1:], value} // without a group, "item1."
		if p.has("QUOTED-PRINTABLE") {
			pieces := []string{value}
			for ; strings.HasSuffix(lines[i], "=") && i+1 < len(lines); i++ {
				pieces = append(pieces, lines[i+1])
			}
			p.value = p.unquoted(strings.Join(pieces, "\n"))
		}
		all = append(all, p)
	}
	return all
}

// unquoted decodes quoted-printable text, as far as it is sound.
func (p property) unquoted(text string) string {
	raw, _ := io.ReadAll(quotedprintable.NewReader(strings.NewReader(text)))
	if at := slices.Index(p.parameters, "CHARSET"); at >= 0 && at+1 < len(p.parameters) && !utf8.Valid(raw) {
		if charset, err := htmlindex.Get(p.parameters[at+1]); err == nil {
			raw, _ = charset.NewDecoder().Bytes(raw)
		}
	}
	return lists.Decode(raw)
}

// contact names a card without a name by what else it has.
func (c card) contact() signage.Contact {
	n := append(c.parts("N"), "", "", "") // family, given and middle names
	organisation := table.Cell(strings.Trim(strings.Join(c.parts("ORG"), ", "), ", "))
	found := signage.Contact{Phone: strings.TrimPrefix(c.text("TEL"), "tel:"), Mail: c.text("EMAIL")}
	found.Name = cmp.Or(c.text("FN"), table.Cell(n[1]+" "+n[2]+" "+n[0]), organisation, found.Mail, found.Phone)
	found.Role = cmp.Or(c.text("TITLE"), c.text("ROLE"), organisation)
	if found.Role == found.Name {
		found.Role = ""
	}
	return found
}

func (c card) text(name string) string { return table.Cell(strings.Join(c.parts(name), ";")) }

// unescaper turns the semicolons between parts into NULs.
var unescaper = strings.NewReplacer(`\\`, `\`, `\;`, ";", `\,`, ",", `\:`, ":", `\n`, " ", `\N`, " ", ";", "\x00")

// parts returns the parts of the property that best suits a public screen: one for work, else the
// preferred, else the first. It is never one for home, a fax or a pager.
func (c card) parts(name string) []string {
	best, most := "", -1
	for _, p := range c {
		if p.name != name || strings.TrimSpace(p.value) == "" || p.has("HOME") && !p.has("WORK") || p.has("FAX") || p.has("PAGER") {
			continue
		}
		rank := 0
		if p.has("WORK") {
			rank += 2
		}
		if p.has("PREF") {
			rank++
		}
		if rank > most {
			best, most = p.value, rank
		}
	}
	return strings.Split(unescaper.Replace(best), "\x00")
}
