package view_test

import (
	"testing"

	"okienko/apps/hall/flow"
	"okienko/office/plan"
)

// withAhead gives a board a long line about the coming week.
func withAhead(b flow.Board) flow.Board {
	b.Ahead = plan.Names{
		PL: "26 listopada – 4 grudnia: w dni pracy czynne 7:00–13:00",
		EN: "26 November – 4 December: open 7:00–13:00 on working days",
		UK: "26 листопада – 4 грудня: у робочі дні 7:00–13:00",
	}.In(b.Lang)
	return b
}

func besideSlides(b flow.Board) flow.Board {
	b.Zoned = true
	return b
}

func TestTheLineAboutTheComingWeekMakesNoNumberIllegible(t *testing.T) {
	for _, b := range []flow.Board{busy("pl"), rushOfFour("pl"), rushOfTwelve("pl")} {
		without, _ := onCanvas(t, b, 1920, 1080)
		with, _ := onCanvas(t, withAhead(b), 1920, 1080)
		if got, want := with.NumberSize(), min(b.Legible, without.NumberSize()); got < want {
			t.Errorf("%d calls: got numbers of %v, want at least %v", len(b.Calls), got, want)
		}
	}
}
