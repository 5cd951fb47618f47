package flow_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/office/signage"
)

// hearWhole publishes a text, and returns what a listener hears of it on all of its screens.
func hearWhole(k *kiosktest.Kiosk, text string) (heard string) {
	content := signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Komunikat"}, Text: signage.Text{PL: text}}
	k.Publish("", "notice", signage.Edition{Content: content})
	k.InstallVoices(languages...)
	k.PlugHeadphones(true)
	for _, id := range []string{"large", "help", "titles", "posting:0"} {
		k.Choose(id)
	}
	for k.Screen().Name == "text" {
		heard += k.Heard()
		k.Press(flow.Select)
	}
	return heard
}

func TestANoticeLosesNoHouseNumberPriceOrFloor(t *testing.T) {
	const text = "Bez wody będą domy przy ul. Polnej 20-140 oraz ul. Leśnej.\nDopłata wynosi 50-200 zł na osobę.\n" +
		"Kasa jest w pokoju 3 (parter).\nKoncert 04 marca 2027 r. o godz. 17.00."
	wantAll(t, hearWhole(newKiosk(), text),
		"przy ulicy Polnej od dwudziestu do stu czterdziestu oraz ulicy Leśnej.",
		"od pięćdziesięciu do dwustu złotych na osobę.",
		"w pokoju trzy, parter.",
		"czwartego marca dwa tysiące dwudziestego siódmego roku o godzinie siedemnastej.")
}

func TestTurningThePageDividesNoDateAndNoAmount(t *testing.T) {
	const repeats = 12
	text := strings.Repeat("wnioski od 1 do 15 lutego, dotacja to 12 000 zł, a ", repeats)
	for _, machine := range kiosktest.Machines() {
		heard := hearWhole(kiosktest.NewKiosk(machine.Config, kiosktest.Office()), text)
		for _, want := range []string{"od pierwszego do piętnastego lutego", "dwanaście tysięcy złotych"} {
			if got := strings.Count(heard, want); got != repeats {
				t.Errorf("%s: %q is heard %d times, want %d, in %q", machine.Name, want, got, repeats, heard)
			}
		}
	}
}

func TestNoticesFollowLargeLetters(t *testing.T) {
	for _, machine := range slices.Concat(kiosktest.Machines(), kiosktest.SmallMachines()) {
		for _, modes := range [][]string{nil, {"low"}, {"contrast"}, {"contrast", "low"}} {
			k := kiosktest.NewKiosk(machine.Config, kiosktest.Office())
			touchAll(k, modes...)
			usual, _ := k.Style().PassageSize()
			k.Touch("large")

			want := 1.3 * usual
			if machine.Name == "1080x1920" && !k.Style().Low { // it has room for letters as large as those of its menu
				want = 1.34 * k.Style().Text
			}
			if large, _ := k.Style().PassageSize(); large < want {
				t.Errorf("%s %v: a notice has %.0f pixels with large letters and %.0f without, want at least %.0f",
					machine.Name, modes, large, usual, want)
			}
		}
	}
}
