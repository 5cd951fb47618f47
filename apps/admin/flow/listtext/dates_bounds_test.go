package listtext

import (
	"strings"
	"testing"

	"okienko/office/calendar"
)

var newYear = calendar.Date{Year: 2027, Month: 1, Day: 1}

func TestEndlessNumberingIsNotSearchedForADate(t *testing.T) {
	if date, _ := findDate(strings.Repeat("99. ", 20)+"16.04.2027 Koncert", newYear); date != "" {
		t.Errorf("got %q, want no date", date)
	}
}

func TestNumbersBeyondTwoDatesAreNotRead(t *testing.T) {
	work := func(numbers int) float64 {
		return testing.AllocsPerRun(3, func() { cutDate(strings.Repeat("99 ", numbers), newYear) })
	}
	if few, many := work(12), work(45); many > 1.5*few {
		t.Errorf("got %v allocations for many numbers and %v for twelve, want about as many", many, few)
	}
}

func TestANumberedEventKeepsItsWholeDate(t *testing.T) {
	for _, want := range []string{"16.04.2027", "16.04.2027 18:00:00 - 17.04.2027 20:00:00"} {
		if date, rest := findDate("1. 2. "+want+" Koncert", newYear); date != want || rest != "Koncert" {
			t.Errorf("got %q and %q, want %q and Koncert", date, rest, want)
		}
	}
}
