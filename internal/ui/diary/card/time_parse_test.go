package card_test

import (
	"testing"

	"okienko/internal/ui/diary/card"
)

func TestATimeIsTypedAsTheCallerSaysIt(t *testing.T) {
	for text, when := range map[string]string{
		"przyszły poniedziałek 10": "30.11 10:00", "next Tuesday at 10:30": "1.12 10:30", "on Tuesday at 10": "24.11 10:00",
		"za 2 tygodnie": "7.12 9:00", "через 10 днів о 11": "3.12 11:00", "w przyszłym tygodniu": "30.11 9:00",
	} {
		h := newHost(t)
		h.begin("podatek", enter, text, enter, enter)
		h.wantTime(when)
	}
}

func TestATimeThatIsNotUnderstoodIsNotCalledTaken(t *testing.T) {
	h := newHost(t)
	h.begin("podatek", enter, "after Easter 10")
	h.shows("not understood")
	h.hides("is free", "A manager can")
}

func TestADateThatCannotBeUsedHasItsCauseNamed(t *testing.T) {
	const passed, missing = "That day has passed", "does not have so many days"
	for text, want := range map[string]string{
		"20.11": passed, "20.11 10": passed, "25.11.2025": passed, "31.11": missing, "31.11 10": missing,
	} {
		h := newHost(t)
		h.begin("podatek", enter, text, enter)
		h.shows(want)
		h.hides("not understood")
		if field, _ := h.page().Block(card.WhenID); field.Value != text {
			t.Errorf("got %q in the field, want %q", field.Value, text)
		}
	}
}
