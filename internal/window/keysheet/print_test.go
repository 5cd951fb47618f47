package keysheet

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/devices/ticket"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/keycopy"
)

func widestSheet(lang string) keycopy.Sheet {
	return keycopy.Sheet{
		Key:    "AGE-SECRET-KEY-1" + strings.Repeat(" WWWW", 14) + " WW",
		Office: "Urząd Miasta i Gminy w Nowym Mieście nad Pilicą, Wydział Spraw Obywatelskich",
		Lang:   lang,
	}
}

func TestThePrintedSheetIsOnePage(t *testing.T) {
	for _, lang := range i18n.Codes() {
		if pages := ticket.Pages(newSheet(widestSheet(lang), time.Date(2026, 11, 23, 9, 0, 0, 0, time.UTC)).document()); len(pages) != 1 {
			t.Errorf("%s: got %d pages, want 1", lang, len(pages))
		}
	}
}
