package signage

import (
	"regexp"
	"slices"
)

// withoutRetracted drops the editions, and the events of a list, that a correction takes back, and lets none outlast
// it. It only takes away, so nothing unapproved reaches a screen.
func withoutRetracted(posts []*Post, draft *Post) (rest []*Post) {
	corrected := &draft.Content
	for _, old := range posts {
		kept := *old
		if end := draft.Schedule.Until; end != 0 && (old.Schedule.Until == 0 || end < old.Schedule.Until) {
			if end <= old.Schedule.From {
				continue
			}
			kept.Schedule.Until, kept.ForEver = end, false
		}
		kept.Content.Data.Events = without(old.Content.Data.Events, func(was Event) bool {
			return !slices.ContainsFunc(corrected.Data.Events, func(e Event) bool {
				return e.From == was.From && !isChanged(was.Place, e.Place) && !takesBack(was.Title, e.Title)
			})
		})
		isMoved := isChanged(old.Content.At, corrected.At) || isChanged(old.Content.Place, corrected.Place)
		isEmptied := len(old.Content.Data.Events) > 0 && len(kept.Content.Data.Events) == 0 && old.Content.Source == ""
		// A warning with an old detail, such as a water tanker's hour, does less harm than no warning.
		stillWarns := corrected.Kind == Outage || old.Content.Ending() == FurtherNotice && corrected.Ending() == FurtherNotice
		isTakenBack := !stillWarns && takesBack(old.Content.shownWords(), corrected.shownWords())
		if !isMoved && !isEmptied && !isTakenBack && !isLifted(&old.Content, corrected) {
			rest = append(rest, &kept)
		}
	}
	return rest
}

// isLifted reports whether what held until further notice has given way to something else, such as an all-clear. A new
// title alone may only name one more village, and an end alone leaves the warning true until then.
func isLifted(was, is *Content) bool {
	return was.Ending() == FurtherNotice && is.Ending() != FurtherNotice && was.MainTitle() != is.MainTitle()
}

// isChanged reports whether a fact was given, and is now another or none.
func isChanged[T comparable](was, is T) bool {
	var none T
	return was != none && was != is
}

// numbers leaves out zeros in front, so that "8.00", "08:00" and "8" are the same.
var numbers = regexp.MustCompile(`[1-9]\d*`)

// takesBack reports whether a new text lacks a number of the old one, such as an hour or a price, or adds a word such as
// "cancelled".
func takesBack(was, is string) bool {
	kept := numbers.FindAllString(is, -1)
	for _, n := range numbers.FindAllString(was, -1) {
		i := slices.Index(kept, n)
		if i < 0 {
			return true
		}
		kept = slices.Delete(kept, i, i+1)
	}
	return OmitsCorrection(was, is)
}

// shownWords returns the title, text and typed date that screens show in the content's own language.
func (c Content) shownWords() string {
	words := c.Text.Own(c.Main()) + "\n" + c.Timing.AsTyped
	if c.Untitled {
		return words
	}
	return c.MainTitle() + "\n" + words
}
