package cancelform

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"okienko/internal/text/phrase"
	"okienko/internal/text/textmatch"
	"okienko/office/signage"
)

// relation says how likely an announcement is to be about a chosen event. Lower values are
// likelier.
type relation int

const (
	isSameEvent     relation = iota // it has the event's title and time
	sharesWords                     // it shares words with the event, and no date contradicts that
	mayMentionEvent                 // one of the two is a poster or a film without words, which may show the other
	isOfOtherDay                    // it shares words but is on another day, such as the deadline for signing up
	isUnrelated                     // it is not listed
)

// candidate is an announcement that the form offers to cancel or restore together with the chosen
// ones.
type candidate struct {
	signage.Announcement
	relation relation
	words    int // the number of words that it shares with them
}

// reason says why a likely candidate is listed. It is empty for the less likely ones.
func (c candidate) reason() phrase.Text {
	switch c.relation {
	case isSameEvent:
		return phrase.T("calloff.same_event")
	case sharesWords:
		return phrase.T("calloff.similar")
	}
	return phrase.Text{}
}

// candidates returns the announcements that may be of the same event as the chosen ones, the
// likeliest first.
func (o Env) candidates(chosen []signage.Announcement) (all []candidate) {
	if len(chosen) == 0 {
		return nil
	}

	sameDays := o.onSameDays(chosen)
	for _, a := range sameDays {
		words := sharedWords(a, chosen)
		if relation := o.relationOf(a, chosen, words); relation != isUnrelated {
			all = append(all, candidate{a, relation, words})
		}
	}
	// Rows of other days are left out, since a weekly class would fill the list with its own dates.
	for _, a := range except(o.ofUnit(chosen[0].Item.Unit), sameDays) {
		if a.IsRow() {
			continue
		}
		if words := sharedWords(a, chosen); words > 0 {
			all = append(all, candidate{a, isOfOtherDay, words})
		}
	}

	slices.SortStableFunc(all, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(a.relation, b.relation), cmp.Compare(b.words, a.words))
	})
	return all
}

// relationOf classifies one of the results of [Env.onSameDays]. words is the number of words that
// it shares with the chosen announcements.
//
// A common day alone relates nothing. The exception is a poster or a film that has no words to
// compare (isUnreadable), and the last two cases handle it. If the chosen item is such a poster, a
// dated announcement is listed if the poster ends on its day or otherwise names it. If a is such a
// poster, it is listed if it stays published until the chosen event.
func (o Env) relationOf(a signage.Announcement, chosen []signage.Announcement, words int) relation {
	hasTitleAndTime := func(event signage.Announcement) bool {
		return !isUndated(a) && startTime(a) == startTime(event) && strings.EqualFold(title(a), title(event))
	}
	// A title such as "Bal" is too short to count among the shared words.
	sharesTitle := func(event signage.Announcement) bool {
		return hasTitleOf(a, event) || hasTitleOf(event, a)
	}

	switch {
	case slices.ContainsFunc(chosen, hasTitleAndTime):
		return isSameEvent
	case words > 0 || slices.ContainsFunc(chosen, sharesTitle):
		return sharesWords
	case isUndated(chosen[0]):
		if isUnreadable(chosen[0].Item) && !isUndated(a) && o.namesEvent(chosen[0].Item, a) {
			return mayMentionEvent
		}
	case isUndated(a) && isUnreadable(a.Item) && o.mayMention(a.Item, chosen):
		return mayMentionEvent
	}
	return isUnrelated
}

// hasTitleOf reports whether a contains the whole title of another announcement. A title that has
// only stock words, such as "Zapraszamy", does not count.
func hasTitleOf(a, other signage.Announcement) bool {
	ownWords := slices.DeleteFunc(strings.Fields(title(other)), isStockWord)
	return len(ownWords) > 0 && textmatch.MatchesPrefixes(wordsOf(a), title(other))
}

// sharedWords returns the highest number of title words that a has in common with any of the chosen
// announcements.
func sharedWords(a signage.Announcement, chosen []signage.Announcement) (most int) {
	for _, other := range chosen {
		most = max(most, wordsOfTitleIn(a, other), wordsOfTitleIn(other, a))
	}
	return most
}

// wordsOfTitleIn counts the words of one announcement's title that another has in its title or text.
func wordsOfTitleIn(a, other signage.Announcement) (count int) {
	text := wordsOf(other)
	for word := range strings.FieldsSeq(title(a)) {
		if !isStockWord(word) && hasWordOf(text, word) {
			count++
		}
	}
	return count
}

// wordsOf returns an announcement's title, followed by its text unless it is a row of a programme.
func wordsOf(a signage.Announcement) string {
	if a.IsRow() {
		return title(a)
	}
	c := shownContent(a.Item)
	return title(a) + "\n" + c.Text.Own(c.Main())
}

// stockWords appear in the titles of notices about anything, so sharing one of them means nothing.
var stockWords = []string{
	"ogłoszenie", "komunikat", "informacja", "uwaga", "plakat", "gmina", "gminy", "gminny", "oraz",
	"notice", "poster", "with", "оголошення", "увага",
}

// invitationStems begin the words that any invitation may have. [hasWordOf] ignores endings, so every
// form must be left out: "zaprasza" in a title would match "zapraszamy" in a text.
var invitationStems = []string{"zaprasz", "zapros", "serdeczn", "invit", "запрош"}

func isStockWord(word string) bool {
	word = strings.ToLower(strings.TrimFunc(word, unicode.IsPunct))
	beginsWord := func(stem string) bool { return strings.HasPrefix(word, stem) }
	return slices.Contains(stockWords, word) || slices.ContainsFunc(invitationStems, beginsWord)
}
