package convert

import (
	"cmp"
	"io"
	"iter"
	"maps"
	"mime/quotedprintable"
	"slices"
	"strings"

	"okienko/internal/sheets/table"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/text/textfile"
	"okienko/office/signage"
)

// property is a line of a vCard, such as TEL;TYPE=WORK:22 708 91 01.
type property struct {
	name       string
	parameters []string // names and values alike, in upper case: version 2.1 omits the names
	value      string   // not yet decoded, in a card from cardsIn
}

func (p property) has(parameter string) bool { return slices.Contains(p.parameters, parameter) }

// charset returns the encoding that the property names, or "" if it names none.
func (p property) charset() string {
	at := slices.Index(p.parameters, "CHARSET") + 1
	if at == 0 || at == len(p.parameters) {
		return ""
	}
	return p.parameters[at]
}

// card is one vCard of version 2.1, 3 or 4.
type card []property

// readContacts reads a vCard file. It skips cards with nothing to show as a name.
func readContacts(data []byte, chosenEncoding string) (Imported, error) {
	text := plaintext.Decode(string(data))
	encodings, err := encodingsByCharset(text, chosenEncoding, plaintext.HasByteOrderMark(string(data)))
	if err != nil {
		return Imported{}, err
	}

	imported := Imported{Kind: signage.Contacts, Notes: []phrase.Text{phrase.T("convert.note_private")}}
	for c := range cardsIn(text) {
		for i, p := range c {
			encoding := encodings[p.charset()]
			c[i].value = textfile.Decode([]byte(p.value), encoding)
			if encoding != textfile.UTF8 {
				imported.Encoding = encoding
			}
		}

		found := c.contact()
		if found.Name == "" {
			continue
		}
		if len(imported.Data.Contacts) == signage.MaxEntries {
			imported.Notes = append(imported.Notes, textWithLimits("convert.note_contacts"))
			break
		}
		imported.Data.Contacts = append(imported.Data.Contacts, found)
	}

	if len(imported.Data.Contacts) == 0 {
		return Imported{}, noContacts
	}
	return imported, nil
}

// encodingsByCharset returns the encoding of the properties that name each charset, or none. The
// labels of a file with a byte-order mark never contradict UTF-8, since an editor has converted it.
func encodingsByCharset(text, chosen string, hasMark bool) (map[string]string, error) {
	values := make(map[string][]byte)
	for c := range cardsIn(text) {
		for _, p := range c {
			values[p.charset()] = append(values[p.charset()], p.value+"\n"...)
		}
	}

	encodings := make(map[string]string)
	for _, charset := range slices.Sorted(maps.Keys(values)) {
		name, err := textfile.EncodingOf(values[charset], chosen, charset)
		if !hasMark && textfile.HasTwoReadings(values[charset], charset) {
			name, err = textfile.Choice(values[charset], chosen)
		}
		if err != nil {
			return nil, err
		}
		encodings[charset] = name
	}
	return encodings, nil
}

// cardsIn yields the cards in text one at a time, so that a large file takes little more memory
// than its text.
func cardsIn(text string) iter.Seq[card] {
	const maxProperties = 1000
	return func(yield func(card) bool) {
		var current card
		for rest := lineEnds.Replace(text); rest != ""; {
			var p property
			p, rest = cutProperty(rest)
			if p.name == "END" {
				if !yield(current) {
					return
				}
				current = nil
			} else if p.name != "" && len(current) < maxProperties {
				current = append(current, p)
			}
		}
	}
}

var (
	lineEnds = strings.NewReplacer("\r\r\n", "\n", "\r\n", "\n", "\r", "\n")
	unfolder = strings.NewReplacer("\n ", "", "\n\t", "") // joins indented lines to the line above
)

// cutProperty parses the first line of text, and returns the text after it. If the line is not a
// property, p has no name.
func cutProperty(text string) (p property, rest string) {
	line, rest := cutLine(text, false)
	head, value, ok := strings.Cut(unfolder.Replace(line), ":")
	words := strings.FieldsFunc(strings.ToUpper(head), func(r rune) bool { return strings.ContainsRune(`;,=" `, r) })
	if !ok || len(words) == 0 {
		return p, rest
	}

	name := words[0][strings.LastIndexByte(words[0], '.')+1:] // without a group, such as "item1."
	p = property{name: name, parameters: words[1:], value: value}

	// Quoted-printable text has its own way to continue a line, so the line is read again.
	if p.has("QUOTED-PRINTABLE") {
		line, rest = cutLine(text, true)
		_, value, _ = strings.Cut(unfolder.Replace(strings.ReplaceAll(line, "=\n", "")), ":")
		unquoted, _ := io.ReadAll(quotedprintable.NewReader(strings.NewReader(value))) // up to the first error
		p.value = string(unquoted)
	}
	return p, rest
}

// cutLine splits off the first line of text, together with the lines that continue it. Such a line
// is indented or, if quoted is true, follows a line that ends in "=".
func cutLine(text string, quoted bool) (line, rest string) {
	for i := range len(text) - 1 {
		if text[i] != '\n' {
			continue
		}
		isIndented := text[i+1] == ' ' || text[i+1] == '\t'
		isSoftBreak := quoted && strings.HasSuffix(text[:i], "=")
		if !isIndented && !isSoftBreak {
			return text[:i], text[i+1:]
		}
	}
	return strings.TrimSuffix(text, "\n"), ""
}

// contact returns what a screen shows of the card. A card without a person's name is named after
// its organisation, e-mail address or telephone number.
func (c card) contact() signage.Contact {
	names := append(c.parts("N"), "", "", "") // padded, since a card may omit parts
	family, given, middle := names[0], names[1], names[2]
	fullName := table.CleanCell(given + " " + middle + " " + family)
	organisation := table.CleanCell(strings.Trim(strings.Join(c.parts("ORG"), ", "), ", "))

	found := signage.Contact{Phone: strings.TrimPrefix(c.text("TEL"), "tel:"), Mail: c.text("EMAIL")}
	found.Name = cmp.Or(c.text("FN"), fullName, organisation, found.Mail, found.Phone)
	found.Role = cmp.Or(c.text("TITLE"), c.text("ROLE"), organisation)
	if found.Role == found.Name {
		found.Role = ""
	}
	return found
}

// text returns the whole value of the property that [card.parts] chooses.
func (c card) text(name string) string { return table.CleanCell(strings.Join(c.parts(name), ";")) }

// unescaper resolves the backslash escapes of a value, and turns the semicolons between its parts
// into NULs.
var unescaper = strings.NewReplacer(`\\`, `\`, `\;`, ";", `\,`, ",", `\:`, ":", `\n`, " ", `\N`, " ", ";", "\x00")

// parts returns the parts of the named property. If the card has several such properties, it
// chooses the best for a public screen: a work value, else a preferred value, else the first. It
// never returns a home value, a fax or a pager.
func (c card) parts(name string) []string {
	best, bestRank := "", -1
	for _, p := range c {
		isUnsuitable := p.has("HOME") && !p.has("WORK") || p.has("FAX") || p.has("PAGER")
		if p.name != name || strings.TrimSpace(p.value) == "" || isUnsuitable {
			continue
		}

		rank := 0
		if p.has("WORK") {
			rank += 2
		}
		if p.has("PREF") {
			rank++
		}
		if rank > bestRank {
			best, bestRank = p.value, rank
		}
	}
	return strings.Split(unescaper.Replace(best), "\x00")
}
