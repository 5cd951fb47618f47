package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/calendartext"
	"okienko/test/kit/daywords"
)

func TestTheEditorTakesEveryPhraseForADay(t *testing.T) {
	for _, p := range daywords.On(daywords.Monday) {
		for _, field := range []string{"at", "from", "until", "except"} {
			w := as(t, contenttest.Editor)
			w.Press("new")
			if field != "at" {
				w.Press("part_when")
			}
			w.Type(field, p.Text)
			got := readBack(w, field)
			w.Type(field, calendartext.Date(p.Ahead))
			if want := readBack(w, field); got != want || got == "" {
				t.Errorf("%q in %s: got %q, want %q", p.Text, field, got, want)
			}
		}
	}
}
