package lists

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/internal/ui/screen"
	"okienko/office/queue"
)

// A search matches a whole or partial ticket number, the eight letters on the paper, or the start of
// a word in the service's name. It covers all tickets that the window knows, not only the open list.
// Enter calls the selected result if this desk can, and a click opens its card.
//
// The search has a second use. The holder of an appointment may have taken an ordinary ticket instead of checking in.
// The clerk then looks for that ticket, to join it to the appointment, and finds only those that can be joined.

// matches returns the tickets that match the typed text, best match first.
func matches(w part.Window) []queue.Ticket {
	typed := strings.TrimSpace(w.Question.Text)
	isForHolder := card.IsLookingForHolder(w)
	if typed == "" && isForHolder {
		return likelyHolders(w)
	}
	if typed == "" {
		return nil
	}
	var hits []hit
	for _, t := range w.Office.Tickets {
		rank, ok := rankMatch(w, t, typed)
		if !ok || t.AtClose { // AtClose: the day's closing has ended the ticket
			continue
		}
		if !isForHolder || card.MayHold(w, t) {
			hits = append(hits, hit{t, rank})
		}
	}
	slices.SortStableFunc(hits, func(a, b hit) int { return a.rank - b.rank })
	list := make([]queue.Ticket, 0, len(hits))
	for _, h := range hits {
		list = append(list, h.Ticket)
	}
	return list
}

// likelyHolders returns the tickets that the holder of an appointment may have, those for the booked service first.
func likelyHolders(w part.Window) []queue.Ticket {
	b, _ := w.Bookings().Booking(card.BookingToJoin(w))
	var same, others []queue.Ticket
	for _, t := range w.Office.Tickets {
		switch {
		case t.Phase == queue.Finished || !card.MayHold(w, t):
		case t.Service == b.Service:
			same = append(same, t)
		default:
			others = append(others, t)
		}
	}
	return append(same, others...)
}

// hit is a matching ticket; a lower rank is better.
type hit struct {
	queue.Ticket
	rank int
}

// The ways in which a ticket can match, the best first.
const (
	byWholeNumber = iota
	byPartOfNumber
	bySeries
	byService
)

// rankMatch reports whether a ticket matches typed. Exact numbers rank before partial ones, and among
// equal matches waiting tickets come first.
func rankMatch(w part.Window, t queue.Ticket, typed string) (rank int, ok bool) {
	if matchesShortCode(t, typed) {
		return 0, true // the best rank
	}
	rank, ok = rankNumber(t, typed)
	if !ok {
		rank, ok = byService, textmatch.Begins(w.ServiceName(t.Service).Words, typed)
	}
	// Each way has three ranks: waiting, otherwise callable, and not callable here.
	rank *= 3
	switch {
	case !w.CanCall(t.ID):
		rank += 2
	case t.Phase != queue.Waiting:
		rank++
	}
	return rank, ok
}

// matchesShortCode reports whether typed is the code on the ticket's paper, such as "ABCD-EFGH", with or without the dash.
func matchesShortCode(t queue.Ticket, typed string) bool {
	letters, digits := splitNumber(strings.ReplaceAll(typed, "-", ""))
	return len(letters) == 8 && digits == "" && letters[:4]+"-"+letters[4:] == queue.ShortCode(t.ID)
}

func rankNumber(t queue.Ticket, typed string) (rank int, ok bool) {
	letters, digits := splitNumber(typed)
	number, err := strconv.Atoi(digits)
	switch {
	case digits == "":
		return bySeries, letters == t.Series
	case err != nil, letters != "" && letters != t.Series:
		return 0, false
	case number == t.No:
		return byWholeNumber, true
	}
	return byPartOfNumber, strings.Contains(t.Number()[len(t.Series):], digits)
}

// splitNumber splits typed into series letters and digits.
func splitNumber(typed string) (letters, digits string) {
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

// searchChoices returns the search results as choices.
func searchChoices(w part.Window) []viewmodel.Choice {
	var all []viewmodel.Choice
	for _, t := range matches(w) {
		r := row(w, t)
		if t.Phase == queue.Waiting && !t.IsEarly(w.Now) { // bare minutes would be taken for the wait to come
			r.End = phrase.Plural("desk.waited", w.MinutesSince(t.Reference))
		}
		all = append(all, viewmodel.Choice{ID: string(t.ID), Letter: r.Letter, Number: r.Number, Text: r.Service, End: r.End, Detail: stateText(w, t)})
	}
	return all
}

// stateText returns why this desk cannot call a ticket, or else its phase if its row shows only a
// time.
func stateText(w part.Window, t queue.Ticket) phrase.Text {
	why := whyNotCallable(w, t)
	if !why.Empty() {
		return why
	}
	switch t.Phase {
	case queue.Called, queue.Serving, queue.Parked, queue.Finished:
		return phrase.T("desk.state." + string(t.Phase))
	}
	return phrase.Text{}
}

// whyNotCallable returns a brief reason why a search result cannot be called here.
func whyNotCallable(w part.Window, t queue.Ticket) phrase.Text {
	if t.Live() && !w.Serves(t.Service) {
		return phrase.T("desk.not_here")
	}
	return phrase.Text{}
}

func searchLine(w part.Window) viewmodel.Line {
	label := "desk.ask_search"
	if card.IsLookingForHolder(w) {
		label = "ticketcard.ask_ticket"
	}
	return viewmodel.Line{Field: w.Field(label, ""), Items: []screen.Item{w.CancelButton()}}
}

func openSelected(w part.Window) { card.OpenFound(w, matches(w)[w.Question.Cursor].ID) }

// acceptSearch calls the selected result, or opens its card if it cannot be called or is to be joined to an appointment.
func acceptSearch(w part.Window) []part.Intent {
	found := matches(w)
	if w.Question.Cursor >= len(found) {
		return nil
	}
	if card.IsLookingForHolder(w) {
		openSelected(w)
		return nil
	}
	const detailsShown = true // otherwise a ticket with needs or notes would open its card first
	return callOrOpenCard(w, found[w.Question.Cursor].ID, detailsShown)
}
