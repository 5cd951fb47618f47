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
	"okienko/widgets"
)

// On 43 inches at five metres, a text of 58 pixels has capitals of 1/250 of the distance.
const legibleWordSize = 57.5

// wantWholeList checks that the texts seen include every name, number and note of a board's list.
func wantWholeList(t *testing.T, what string, b flow.Board, seen map[string]float32) {
	t.Helper()
	all := strings.Join(slices.Collect(maps.Keys(seen)), "\n")
	for _, q := range b.Queues {
		wanted := append([]string{q.Name}, q.Numbers...)
		for _, note := range q.Notes {
			wanted = append(wanted, i18n.Localize(b.Lang, note))
		}
		for _, text := range wanted {
			if !strings.Contains(all, text) {
				t.Errorf("%s: %q is never shown", what, text)
			}
		}
	}
}

func TestTheListKeepsEveryNameAndNumberLegible(t *testing.T) {
	for _, size := range shapes {
		for _, lang := range i18n.Codes() {
			b := withAhead(commune(lang))
			b.Calls = b.Calls[:1]
			b.Zoned = min(size.Width, size.Height) == 768
			setAnswer(&b.Queues[4], resting(waits(3, 20, 30)), lang)
			b.Queues[6].Numbers = nil
			for no := 100; no < 180; no += 2 { // more than a page holds
				b.Queues[6].Numbers = append(b.Queues[6].Numbers, fmt.Sprint("G", no))
			}

			what := fmt.Sprint(size, " in ", lang)
			v, c := onCanvas(t, b, size.Width, size.Height)
			seen := map[string]float32{}
			for b.Turn = range 12 {
				v.Show(b)
				page := textSizes(c)
				maps.Copy(seen, page)
				for text, pixels := range page {
					if strings.HasPrefix(text, "G1") && (pixels < legibleWordSize || page[b.Queues[6].Name] == 0) {
						t.Errorf("%s: %q is set in %.0f pixels, and its name in %.0f", what, text, pixels, page[b.Queues[6].Name])
					}
				}
			}
			wantWholeList(t, what, b, seen)
			if seen[i18n.Localize(lang, phrase.T("hall.waiting"))] == 0 {
				t.Errorf("%s: the list has no heading", what)
			}
		}
	}
}

func TestALongListWidensToHalfOfTheScreenAndThenTurnsPages(t *testing.T) {
	var steps []string
	b := sample("pl")
	b.Queues = nil
	for letter := 'A'; letter < 'M'; letter++ {
		numbers := []string{fmt.Sprintf("%c101", letter), fmt.Sprintf("%c104–%[1]c109", letter)}
		b.Queues = append(b.Queues, flow.Queue{Name: "Geodezja", Numbers: numbers})
		v, c := onCanvas(t, b, 1920, 1080)
		if v.NumberSize() < b.LegibleSize {
			t.Errorf("beside %d queues the call is set in %.0f pixels", len(b.Queues), v.NumberSize())
		}

		var step string
		eachParagraph(c.Content(), func(w *widgets.Paragraph) {
			switch {
			case w.Text() == i18n.Localize("pl", phrase.T("hall.waiting")):
				step = fmt.Sprint(int(w.Position().X/192), "/10") + step
			case strings.HasPrefix(w.Text(), "strona"):
				step += " in pages"
			}
		})
		steps = append(steps, step)
	}

	if got, want := slices.Compact(steps), []string{"6/10", "5/10", "5/10 in pages"}; !slices.Equal(got, want) {
		t.Errorf("a growing list begins at %q of the width, want %q", got, want)
	}
}

func TestTheListDoesNotWidenAtTheCostOfACall(t *testing.T) {
	b := distant(many("pl"), 260)
	v, _ := onCanvas(t, b, 1920, 1080)
	if v.NumberSize() < b.LegibleSize {
		t.Errorf("the calls are set in %.0f pixels, want %.0f", v.NumberSize(), b.LegibleSize)
	}
}

func TestNoticesOfOtherDaysGiveWayToALongList(t *testing.T) {
	for _, c := range []struct {
		board     flow.Board
		showsMore bool
	}{{quiet("pl"), true}, {many("pl"), false}} {
		b := withAhead(c.board)
		b.TodaysNotice = "Dziś: czynne 9:30–12:00"
		_, canvas := onCanvas(t, b, 1920, 1080)
		if seen := textSizes(canvas); (seen[b.CalendarNotice] > 0) != c.showsMore || (seen[b.TodaysNotice] > 0) == c.showsMore {
			t.Errorf("beside %d queues it shows %v", len(b.Queues), seen)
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
	if seen := textSizes(c); seen[i18n.Localize("pl", short)] < 46 || seen[i18n.Localize("pl", phrase.T("hall.waiting"))] > 0 {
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

func TestInARushTheListGivesWayBeforeANumberToBeCalledAgain(t *testing.T) {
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
