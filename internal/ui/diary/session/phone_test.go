package session

import "testing"

func TestOnlyALandlineIsRegrouped(t *testing.T) {
	for stored, want := range map[string]string{
		"227 571 122": "22 757 11 22",
		"601 234 567": "601 234 567",
		"801 234 567": "801 234 567",
		"+37121234":   "+37121234",
		"":            "",
	} {
		if got := GroupPhone(stored); got != want {
			t.Errorf("%q: got %q, want %q", stored, got, want)
		}
	}
}
