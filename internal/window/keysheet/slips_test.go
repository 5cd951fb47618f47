package keysheet

import (
	"slices"
	"strings"
	"testing"

	"okienko/internal/devices/ticket"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/pinslips"
)

func TestTenSlipsFitOnOnePage(t *testing.T) {
	slips := slices.Repeat([]pinslips.Slip{{Name: "Małgorzata Brzęczyszczykiewicz-Wiśniewska", PIN: "830194"}}, 9)
	slips = append(slips, pinslips.Slip{Name: "Ola Kot", PIN: "504030"})
	for _, lang := range i18n.Codes() {
		document := slipsDocument(pinslips.Sheet{Slips: slips, Lang: lang})
		if pages := ticket.Pages(document); len(pages) != 1 {
			t.Errorf("%s: got %d pages, want 1", lang, len(pages))
		}
		if last := strings.Join(document.Rows[9], " "); !strings.Contains(last, "Ola Kot") || !strings.Contains(last, "504030") {
			t.Errorf("%s: got the last slip %q, want Ola Kot's name and PIN", lang, last)
		}
	}
}
