package cancelform

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An announcement is a whole item, such as a poster, or one row of a programme. When an editor cancels
// one, the form also offers the others that may be of the same event. This file finds and ranks them.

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

// reason says why a candidate is listed. It is empty if its own words and date show that.
func (c candidate) reason() phrase.Text {
	switch c.relation {
	case isSameEvent:
		return phrase.T("calloff.same_event")
	case sharesWords:
		return phrase.T("calloff.similar")
	case mayMentionEvent:
		if isUnreadable(c.Item) {
			return phrase.T("calloff.no_words")
		}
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
		if isDayUnknown := isUndated(a) || isUndated(chosen[0]); isDayUnknown {
			words = o.tellingWords(a, chosen)
		}
		if relation := o.relationOf(a, chosen, words); relation != isUnrelated {
			all = append(all, candidate{a, relation, words})
		}
	}
	// Rows of other days are left out, since a weekly class would fill the list with its own dates.
	for _, a := range except(o.ofUnit(chosen[0].Item.Unit), sameDays) {
		if a.IsRow() {
			continue
		}
		if words := o.tellingWords(a, chosen); words > 0 {
			all = append(all, candidate{a, isOfOtherDay, words})
		}
	}

	slices.SortStableFunc(all, func(a, b candidate) int {
		return cmp.Or(cmp.Compare(a.relation, b.relation), cmp.Compare(b.words, a.words))
	})
	return all
}

// tellingWords is [sharedWords] for an announcement whose date does not tie it to the chosen ones.
// Nearly any two notices share a word, so the words count only if both name the same day or have
// the same subject.
func (o Env) tellingWords(a signage.Announcement, chosen []signage.Announcement) (most int) {
	for _, event := range chosen {
		words := sharedWords(a, []signage.Announcement{event})
		if words > most && (o.shareDay(a, event) || shareSubject(a, event)) {
			most = words
		}
	}
	return most
}

// relationOf classifies one of the results of [Env.onSameDays]. words is the number of words that
// it shares with the chosen announcements.
//
// A common day alone relates nothing. The exception is a poster or a film that has no words to
// compare (isUnreadable), and the last two cases handle it. If the chosen item is such a poster, a
// dated announcement is listed if the poster ends on its day or otherwise names it. If a is such a
// poster, it is listed if the chosen event has a day, and a stays published until then.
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
	case isUndated(chosen[0]) && isUnreadable(chosen[0].Item):
		if !isUndated(a) && o.namesEvent(chosen[0].Item, a) {
			return mayMentionEvent
		}
	case isUndated(a) && isUnreadable(a.Item) && len(o.daysOf(chosen[0])) > 0 && o.mayMention(a.Item, chosen):
		return mayMentionEvent
	}
	return isUnrelated
}

// onSameDays returns the announcements on the days of the chosen ones, sorted by date. It looks
// only at the unit (the institution, such as a library) of the first chosen one. A poster often has
// its date only in its picture, so an undated announcement matches every day, and comes last.
// Likewise, if the first chosen one is undated, all of the unit's announcements match.
func (o Env) onSameDays(chosen []signage.Announcement) (all []signage.Announcement) {
	if len(chosen) == 0 {
		return nil
	}

	sameDay := map[string]bool{}
	for _, a := range chosen {
		for _, other := range o.Signage.SameDay(a, o.Now, o.Zone) {
			sameDay[Key(other)] = true
		}
	}

	for _, a := range o.ofUnit(chosen[0].Item.Unit) {
		if sameDay[Key(a)] || isUndated(a) || isUndated(chosen[0]) {
			all = append(all, a)
		}
	}

	slices.SortStableFunc(all, func(a, b signage.Announcement) int {
		return cmp.Compare(cmp.Or(startTime(a), math.MaxInt64), cmp.Or(startTime(b), math.MaxInt64))
	})
	return all
}

// ofUnit returns all of a unit's announcements, the newest item first.
func (o Env) ofUnit(u plan.UnitID) (all []signage.Announcement) {
	for _, i := range slices.Backward(o.Signage.Items) {
		if i.Unit == u {
			all = append(all, o.announcements(i)...)
		}
	}
	return all
}
