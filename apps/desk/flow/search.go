package flow

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/internal/text/textmatch"
	"okienko/office/queue"
)

// A search matches a whole or partial ticket number, the eight letters on the paper, or the start of
// a word in the service's name. It covers all tickets that the window knows, not only the open list.
// Enter calls the selected result.

// found returns the tickets that match the typed text, best match first.
func (m Model) found() []queue.Ticket {
	typed := strings.TrimSpace(m.ask.typed)
	if typed == "" {
		return nil
	}
	var hits []hit
	for _, t := range m.office.Tickets {
		if n, ok := m.fits(t, typed); ok && !t.AtClose {
			hits = append(hits, hit{t, n})
		}
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return a.rank - b.rank })
	list := make([]queue.Ticket, 0, len(hits))
	for _, h := range hits {
		list = append(list, h.Ticket)
	}
	return list
}

// hit is a matching ticket; a lower rank is better.
type hit struct {
	queue.Ticket
	rank int
}

// fits reports whether a ticket matches typed. Exact numbers rank before partial ones, and among
// equal matches waiting tickets come first.
func (m Model) fits(t queue.Ticket, typed string) (rank int, ok bool) {
	if fitsShortCode(t, typed) {
		return 0, true
	}
	if rank, ok = fitsNumber(t, typed); !ok {
		rank, ok = 3, textmatch.Begins(m.service(t.Service).Words, typed)
	}
	rank *= 3
	switch {
	case !m.callable(t.ID):
		rank += 2
	case t.Phase != queue.Waiting:
		rank++
	}
	return rank, ok
}

func fitsShortCode(t queue.Ticket, typed string) bool {
	letters, digits := split(strings.ReplaceAll(typed, "-", ""))
	return len(letters) == 8 && digits == "" && letters[:4]+"-"+letters[4:] == queue.ShortCode(t.ID)
}

func fitsNumber(t queue.Ticket, typed string) (rank int, ok bool) {
	letters, digits := split(typed)
	no, err := strconv.Atoi(digits)
	switch {
	case digits == "":
		return 2, letters == t.Series
	case err != nil || letters != "" && letters != t.Series:
		return 0, false
	case no == t.No:
		return 0, true
	}
	return 1, strings.Contains(t.Number()[len(t.Series):], digits)
}

// split splits typed into series letters and digits.
func split(typed string) (letters, digits string) {
	typed = latin.Replace(strings.ToUpper(strings.ReplaceAll(typed, " ", "")))
	i := strings.IndexFunc(typed, unicode.IsDigit)
	if i < 0 {
		return typed, ""
	}
	return typed[:i], typed[i:]
}

// latin replaces Cyrillic letters from a Ukrainian keyboard with their Latin lookalikes.
var latin = strings.NewReplacer(
	"А", "A", "В", "B", "С", "C", "Е", "E", "Н", "H", "І", "I", "К", "K", "М", "M", "О", "O", "Р", "P", "Т", "T", "Х", "X",
)

// typed handles a character typed outside any field: it starts or continues a search.
func (m Model) typed(r rune) (Model, []Intent) {
	switch {
	case !m.signedIn() || m.office == nil || m.emergency.on:
		return m, nil
	case m.ask.writes():
		return m.wrote(m.ask.typed + string(r))
	case !textmatch.InWord(r):
		return m, nil
	}
	m, _ = m.askAbout(searching, "")
	return m.wrote(string(r))
}
