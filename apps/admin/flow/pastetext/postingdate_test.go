package pastetext_test

import (
	"testing"

	"okienko/apps/admin/flow/pastetext"
)

func TestOnlyADayOfPostingIsAStamp(t *testing.T) {
	for top, want := range map[string]bool{
		"2026-10-19": true, "16 października 2026\n\nBAL": true, "Opublikowano 16.10.2026 przez admin": true,

		"7 listopada 2026": false, "19 października": false, "19.10.2026, godz. 18:00": false, "Bal": false, "Dodano 2 listopada nowy kurs": false,
	} {
		got, found := pastetext.WithoutPostingDate("Bal", top+"\nWstęp wolny.", now)
		if found != want || found && got != "Wstęp wolny." {
			t.Errorf("%q: got %q and %v, want %v", top, got, found, want)
		}
	}
}

func TestAGreetingAboveAStampStays(t *testing.T) {
	const want = "Uwaga!\nWstęp wolny."
	if got, _ := pastetext.WithoutPostingDate("Bal", "Uwaga!\n\n16.10.2026\nWstęp wolny.", now); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
