package i18n

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"okienko/internal/text/spoken"
)

// spokenGroups are the groups whose texts a kiosk, a desk or a hall may read aloud.
var spokenGroups = []string{"agenda", "answer", "arrival", "comeback", "common", "desk", "hall", "kiosk", "pin", "refusal", "service", "speech", "standing"}

// undeclined matches an hour in the nominative after a preposition, and a "one" that does not agree with its noun.
var undeclined = map[string]*regexp.Regexp{
	"pl": wholeWords(`(?:o|od|do|z|na|po|za|przed|około|między|godzinie) dziesiąta|jeden \pL+[aę]|jedna \pL+ę`),
	"uk": wholeWords(`(?:о|від|до|з|на|після|перед|близько|раніше|між) десята|один \pL+[ау]|одна \pL+у`),
}

func TestSpokenNumbersAreDeclined(t *testing.T) {
	for lang, wrong := range undeclined {
		for key := range catalogue(t, lang) {
			if group, _, _ := strings.Cut(key, "."); !slices.Contains(spokenGroups, group) || strings.HasPrefix(key, "common.brief.") {
				continue
			}
			said := spoken.Text(lang, Translate(lang, key, 1, map[string]string{"Time": "10:00", "time": "10:00", "from": "10:00"}), nil)
			if found := wrong.FindString(said); found != "" {
				t.Errorf("%s: got %q, want %q declined: add the word to package spoken", key, said, strings.TrimSpace(found))
			}
		}
	}
}
