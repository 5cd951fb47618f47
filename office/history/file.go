package history

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"okienko/office/queue"
)

// The first line of a file names its format. A day is written in the oldest format that can hold it, so that an older
// program refuses only what it would misread, and all releases write the same bytes for the same day.
const (
	fileMagic           = "okienko day 1\n"
	erasedMagic         = "okienko day 2\n" // names were erased; an older program would read that as a day without staff
	displayReportsMagic = "okienko day 3\n" // calls have the displays' reports; erased or not
	familyMagic         = "okienko day 4\n" // it has a family, or an early arrival whose wait had not begun
	correctedMagic      = "okienko day 5\n" // it has a correction or an appointment's scope, which an older program would count wrongly
)

// isCorrection reports whether a move records a correction of its ticket, which needs format 5.
func isCorrection(m queue.Move) bool {
	return m.Remark || m.Through != 0 || m.What == queue.PlaceCorrected
}

// magic returns the first line of the oldest format that can hold the day.
func (d Day) magic() string {
	hasScopeOrCorrection := func(t Ticket) bool { return t.Scope != queue.Scope{} || slices.ContainsFunc(t.Moves, isCorrection) }
	hasScope := func(a queue.Appointment) bool { return a.Scope != queue.Scope{} }
	if slices.ContainsFunc(d.Tickets, hasScopeOrCorrection) || slices.ContainsFunc(d.NoShows, hasScope) {
		return correctedMagic
	}

	isFamilyOrEarly := func(t Ticket) bool { return t.People != 0 || t.CameEarly }
	isFamily := func(a queue.Appointment) bool { return a.People != 0 }
	if slices.ContainsFunc(d.Tickets, isFamilyOrEarly) || slices.ContainsFunc(d.NoShows, isFamily) {
		return familyMagic
	}

	for _, t := range d.Tickets {
		// Call is set where the displays' reports are kept.
		if slices.ContainsFunc(t.Moves, func(m queue.Move) bool { return m.Call != 0 }) {
			return displayReportsMagic
		}
	}

	if d.Erased != Nothing {
		return erasedMagic
	}
	return fileMagic
}

// Encode returns the contents of a day's file: a format line, a line for the day and a line per
// ticket. The encoding is deterministic; compression is left to storage.
func (d Day) Encode() ([]byte, error) {
	var b bytes.Buffer
	b.WriteString(d.magic())
	lines := json.NewEncoder(&b)

	if err := lines.Encode(d); err != nil {
		return nil, fmt.Errorf("encode the day %s: %w", d.Date, err)
	}
	for _, t := range d.Tickets {
		if err := lines.Encode(t); err != nil {
			return nil, fmt.Errorf("encode the day %s: ticket %s%03d: %w", d.Date, t.Series, t.No, err)
		}
	}
	return b.Bytes(), nil
}

// Decode parses a day's file. Integrity is checked separately, against the file's address.
func Decode(b []byte) (Day, error) {
	var d Day
	lines, err := readHead(b, &d)
	if err != nil {
		return d, err
	}

	for n := 1; len(lines) > 0; n++ {
		var t Ticket
		if err := readLine(&lines, &t); err != nil {
			return d, fmt.Errorf("read the file of %s: ticket %d: %w", d.Date, n, err)
		}
		d.Tickets = append(d.Tickets, t)
	}

	if len(d.Tickets) != d.Count {
		return d, fmt.Errorf("read the file of %s: it holds %d tickets and should hold %d", d.Date, len(d.Tickets), d.Count)
	}
	return d, nil
}

// HeadLines is the number of lines before the first ticket in a day's file.
const HeadLines = 2

// DecodeChanges returns a day that has only its audit trail, Day.Traced. It is much quicker than
// [Decode], and needs only the first [HeadLines] of the file.
func DecodeChanges(b []byte) (Day, error) {
	d, _, err := readChanges(b)
	return d, err
}

// readChanges is like [DecodeChanges], and also returns the tickets' lines.
func readChanges(file []byte) (Day, []byte, error) {
	var head struct {
		Traced []queue.Traced `json:"traced"`
	}
	lines, err := readHead(file, &head)
	return Day{Traced: head.Traced}, lines, err
}

// DecodeNumber returns a day that has only the tickets with a number, such as "A012", and the audit
// trail if that may mention the number. It is much quicker than [Decode], since it decodes few lines.
func DecodeNumber(b []byte, number string) (Day, error) {
	rest, err := cutFormat(b)
	if err != nil {
		return Day{}, err
	}
	head, lines, _ := bytes.Cut(rest, []byte("\n"))

	var d Day
	quoted, _ := json.Marshal(number) // a string cannot fail
	if bytes.Contains(head, bytes.Trim(quoted, `"`)) {
		d, err = DecodeChanges(b)
		if err != nil {
			return Day{}, err
		}
	}

	tickets, err := decodeTickets(lines, func(line []byte) bool { return mayHaveNumber(line, number) })
	if err != nil {
		return Day{}, err
	}
	d.Tickets = slices.DeleteFunc(tickets, func(t Ticket) bool { return t.Number() != number })
	return d, nil
}

// DecodeMentions returns a day that has only its audit trail and the tickets that may have any of
// some texts as a value, such as a clerk's name. It is much quicker than [Decode] if few tickets do.
func DecodeMentions(b []byte, texts ...string) (Day, error) {
	d, lines, err := readChanges(b)
	if err != nil {
		return Day{}, err
	}

	// The opening quote is left out, since a search is slow if its first byte is common.
	var endings [][]byte
	for _, text := range texts {
		quoted, _ := json.Marshal(text) // a string cannot fail
		endings = append(endings, quoted[1:])
	}

	d.Tickets, err = decodeTickets(lines, func(line []byte) bool {
		return slices.ContainsFunc(endings, func(ending []byte) bool { return bytes.Contains(line, ending) })
	})
	return d, err
}

// decodeTickets decodes the tickets' lines for which isWanted returns true.
func decodeTickets(lines []byte, isWanted func(line []byte) bool) (tickets []Ticket, err error) {
	n := 0
	for line := range bytes.Lines(lines) {
		n++
		if !isWanted(line) {
			continue
		}

		var t Ticket
		if err := readLine(&line, &t); err != nil {
			return nil, fmt.Errorf("read a day's file: ticket %d: %w", n, err)
		}
		tickets = append(tickets, t)
	}
	return tickets, nil
}

// mayHaveNumber reports whether a number ends with the digits of Ticket.No in a ticket's line. In
// every format only strings precede that field, and they cannot imitate it: their quotes are escaped.
func mayHaveNumber(line []byte, number string) bool {
	_, rest, _ := bytes.Cut(line, []byte(`,"no":`))
	digits, _, _ := bytes.Cut(rest, []byte(","))
	return strings.HasSuffix(number, string(digits))
}

// readHead checks a file's format, decodes the day's line into head, and returns the tickets' lines.
func readHead(file []byte, head any) ([]byte, error) {
	lines, err := cutFormat(file)
	if err != nil {
		return nil, err
	}

	if err := readLine(&lines, head); err != nil {
		return nil, fmt.Errorf("read a day's file: its head: %w", err)
	}
	return lines, nil
}

// cutFormat checks a file's first line, and returns the lines after it.
func cutFormat(file []byte) ([]byte, error) {
	format, lines, _ := bytes.Cut(file, []byte("\n"))
	knownFormats := []string{fileMagic, erasedMagic, displayReportsMagic, familyMagic, correctedMagic}
	if !slices.Contains(knownFormats, string(format)+"\n") {
		return nil, fmt.Errorf("read a day's file: this is none that this program knows")
	}
	return lines, nil
}

// readLine decodes and consumes the next line.
func readLine(rest *[]byte, v any) error {
	text, after, whole := bytes.Cut(*rest, []byte("\n"))
	if !whole {
		return fmt.Errorf("it ends too early")
	}
	*rest = after
	return json.Unmarshal(text, v)
}
