package signage

import (
	"regexp"
	"slices"
)

// withoutRetracted drops the editions, and the events of a list, that the corrected content takes back. It only takes
// away, so nothing unapproved reaches a screen.
func withoutRetracted(posts []*Post, corrected *Content) (rest []*Post) {
	for _, old := range posts {
		kept := *old
		kept.Content.Data.Events = without(old.Content.Data.Events, func(was Event) bool {
			return !slices.ContainsFunc(corrected.Data.Events, func(e Event) bool {
				return e.From == was.From && !isChanged(was.Place, e.Place) && !takesBack(was.Title, e.Title)
			})
		})
		isMoved := isChanged(old.Content.At, corrected.At) || isChanged(old.Content.Place, corrected.Place)
		isEmptied := len(old.Content.Data.Events) > 0 && len(kept.Content.Data.Events) == 0 && old.Content.Source == ""
		if !isMoved && !isEmptied && !takesBack(old.Content.shownWords(), corrected.shownWords()) {
			rest = append(rest, &kept)
		}
	}
	return rest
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

// shownWords returns the title and text that screens show in the content's own language.
func (c Content) shownWords() string {
	if c.Untitled {
		return c.Text.Own(c.Main())
	}
	return c.MainTitle() + "\n" + c.Text.Own(c.Main())
}
