package monthnames

import (
	"regexp"
	"slices"
	"testing"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/textmatch"
)

func TestEveryWordNamesOneMonth(t *testing.T) {
	all := slices.Concat(Whole, Short, []List{Roman, Polish.Abbreviated, English.Abbreviated, Ukrainian.Abbreviated})
	numbers := Numbers(all...)
	pattern := regexp.MustCompile("^" + Pattern(all...) + "$")
	for _, list := range all {
		for i, word := range list {
			folded := textmatch.Fold(word)
			if numbers[folded] != i+1 || !pattern.MatchString(folded) {
				t.Errorf("%q: got month %d, want %d and a match", word, numbers[folded], i+1)
			}
		}
	}
}

func TestDatesAreReadAsWindowsWriteThem(t *testing.T) {
	for lang, names := range map[string]Names{"pl": Polish, "en": English, "uk": Ukrainian} {
		for i, got := range names.InDate {
			if want := i18n.Month(lang, time.Month(i+1)); got != want {
				t.Errorf("%s: got %q, want %q", lang, got, want)
			}
		}
	}
}
