package calendartext_test

import (
	"testing"

	"okienko/internal/text/calendartext"
)

func TestOnlyADateThatDoesNotExistIsCalledSo(t *testing.T) {
	const general, missing = "dates.fault_days", "dates.fault_impossible"
	for text, want := range map[string]string{
		"31.04": missing, "30 lutego": missing, "29.02.2027": missing, "31.11 10:00": missing,
		"1-31.06": missing, "od 31.01 do 31.02": missing, "31 April 2027": missing,

		"": general, "31.12": general, "29.02": general, "29.02.2028": general, "30 minut": general,
		"9.30 czwartek": general, "9:30 lutego": general, "1.02.2031.04": general, "po Wielkanocy": general,
	} {
		if got := calendartext.ErrorKey(text, general); got != want {
			t.Errorf("%q: got %s, want %s", text, got, want)
		}
	}
}
