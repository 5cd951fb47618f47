package view_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"okienko/apps/hall/flow"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// On 43 inches at five metres, a text of 58 pixels has capitals of 1/250 of the distance.
const legibleWordSize = 57.5

func TestEveryWaitingNumberIsLegibleOnTheFirstPage(t *testing.T) {
	for _, size := range shapes {
		for _, lang := range i18n.Codes() {
			b := withAhead(commune(lang))
			b.Calls = b.Calls[:1]
			b.Queues[1].WaitingFrom = []string{"B083", "D002"}
			b.Zoned = min(size.Width, size.Height) == 768
			setAnswer(&b.Queues[4], resting(waits(3, 20, 30)), lang)
			b.Turn = 1

			_, c := onCanvas(t, b, size.Width, size.Height)
			seen := textSizes(c)
			for _, q := range b.Queues {
				for _, number := range q.WaitingFrom {
					if seen[number] < legibleWordSize {
						t.Errorf("%v in %s: %s is set in %.0f pixels", size, lang, number, seen[number])
					}
				}
			}
			for _, text := range []phrase.Text{phrase.T("hall.waiting_from"), b.Queues[4].Notes[0], b.CallOrder} {
				if seen[i18n.Localize(lang, text)] == 0 {
					t.Errorf("%v in %s: %s is not shown", size, lang, text.Key)
				}
			}
		}
	}
}

func TestTheListDropsNoticesThenWaitsThenNames(t *testing.T) {
	const today = "Dziś: czynne 9:30–12:00"
	var steps []string
	for n := 1; n <= 24; n++ {
		b := withAhead(sample("pl"))
		b.TodaysNotice = today
		b.Queues = nil
		for i := range n {
			number := fmt.Sprintf("%c101", 'A'+i)
			b.Queues = append(b.Queues, flow.Queue{Name: "Sprawy obywatelskie", WaitingFrom: []string{number}, Wait: phrase.BriefWaitLimit(30)})
		}

		_, c := onCanvas(t, b, 1920, 1080)
		seen := textSizes(c)
		last := b.Queues[n-1]
		if seen["A101"] == 0 || seen[last.WaitingFrom[0]] == 0 {
			t.Errorf("%d queues need pages", n)
		}

		var shown []string
		for _, part := range []struct{ name, text string }{
			{"ahead", b.CalendarNotice}, {"today", today}, {"wait", i18n.Localize("pl", last.Wait)}, {"name", last.Name},
		} {
			if seen[part.text] > 0 {
				shown = append(shown, part.name)
			}
		}
		steps = append(steps, strings.Join(shown, " "))
	}

	want := []string{"ahead wait name", "today name", "today"}
	if got := slices.Compact(steps); !slices.Equal(got, want) {
		t.Errorf("a growing list shows %q, want %q", got, want)
	}
}

func TestNotesTakeTurnsBelowTheNumbers(t *testing.T) {
	b := besideSlides(commune("pl"))
	b.Calls = b.Calls[:1]
	for i := range b.Queues {
		b.Queues[i].Notes = []phrase.Text{phrase.Literal(fmt.Sprint("przerwa do 11:0", i))}
	}

	v, c := onCanvas(t, b, 768, 1080)
	seen := map[string]float32{}
	for b.Turn = range len(b.Queues) {
		v.Show(b)
		page := textSizes(c)
		if page["A050"] == 0 || page["K039"] == 0 {
			t.Errorf("turn %d hides a number", b.Turn)
		}
		maps.Copy(seen, page)
	}
	for _, q := range b.Queues {
		if seen[i18n.Localize("pl", q.Notes[0])] == 0 {
			t.Errorf("the note of %s never has its turn", q.Letters)
		}
	}
}

func TestEightQueuesAndBothLinesShareOnePage(t *testing.T) {
	for _, lang := range i18n.Codes() {
		b := communeInFull(lang)
		_, c := onCanvas(t, b, 1920, 1080)
		seen := textSizes(c)
		for _, text := range []string{b.Queues[0].Name, b.Queues[7].Name, b.CallAgain[0], i18n.Localize(lang, b.CallOrder)} {
			if seen[text] < 36 {
				t.Errorf("%q is set in %.0f pixels, want at least 36", text, seen[text])
			}
		}
	}
}

func TestANumberToBeCalledAgainDisplacesNoCall(t *testing.T) {
	for _, size := range shapes {
		b := commune("pl")
		b.Zoned = min(size.Width, size.Height) == 768
		v, c := onCanvas(t, b, size.Width, size.Height)
		before := textSizes(c)
		b.CallAgain = []string{"B024"}
		v.Show(b)
		after := textSizes(c)
		for _, one := range b.Calls {
			if got, want := after[one.Number], before[one.Number]; got != want {
				t.Errorf("%v: %s is set in %.0f pixels, want %.0f as before", size, one.Number, got, want)
			}
		}
		if after["B024"] < 57 {
			t.Errorf("%v: B024 is set in %.0f pixels, want at least 57", size, after["B024"])
		}
	}
}

func TestAdviceHasNoHeadingAndKeepsItsSize(t *testing.T) {
	b, short := sample("pl"), phrase.T("answer.nobody_serves")
	b.Queues = []flow.Queue{{Letters: "A", Notes: []phrase.Text{short}}, {Letters: "B", Notes: []phrase.Text{phrase.T("answer.priority_only")}}}
	_, c := onCanvas(t, b, 1920, 1080)
	if seen := textSizes(c); seen[i18n.Localize("pl", short)] < 46 || seen[i18n.Localize("pl", phrase.T("hall.queues"))] > 0 {
		t.Errorf("the sizes are %v, want advice of 46 pixels and no heading", seen)
	}
}

func TestBothLinesStandBesideSlides(t *testing.T) {
	for _, size := range shapes[2:] {
		b := besideSlides(distant(withAhead(commune("en")), 138))
		b.TodaysNotice = b.CalendarNotice
		_, c := onCanvas(t, b, size.Width, size.Height)
		if seen := textSizes(c); seen[b.CalendarNotice] == 0 || seen[i18n.Localize(b.Lang, b.CallOrder)] == 0 {
			t.Errorf("%v: got %v, want who goes first and today's notice", size, seen)
		}
	}
}

func TestInARushTheWaitsGiveWayBeforeANumberToBeCalledAgain(t *testing.T) {
	for _, zone := range shapes[2:] {
		for n := 1; n <= 6; n++ {
			b := besideSlides(distant(withAhead(rush("pl", n)), 177))
			v, c := onCanvas(t, b, zone.Width, zone.Height)
			want := min(b.LegibleSize, v.NumberSize())
			b.CallAgain = []string{"B024"}
			v.Show(b)
			if v.NumberSize() < want {
				t.Errorf("%d calls in %v are set in %.0f pixels, want at least %.0f", n, zone, v.NumberSize(), want)
			}
			staysInZone := b.LegibleSize <= flow.ZoneTextSize(flow.Resized{Width: zone.Width, Height: zone.Height}, n)
			if got := textSizes(c)["B024"]; staysInZone && got < 36 {
				t.Errorf("%d calls in %v: B024 is set in %.0f pixels, want at least 36", n, zone, got)
			}
		}
	}
}

func rushBesideSlides(lang string, awaited int) flow.Board {
	b := besideSlides(rush(lang, awaited))
	b.CallAgain = []string{"A044", "B024"}
	return b
}
