package slide

import (
	"slices"
	"strings"
	"testing"

	"okienko/office/signage"
)

func TestAnAccountNumberStaysInOneLine(t *testing.T) {
	const number = "12 1020 1026 0000 1502 0274 1234"
	s := signage.Slide{Content: signage.Content{
		Kind: signage.Notice, Title: signage.Text{PL: "Numer konta"}, Text: signage.Text{PL: "Opłata za rejestrację i prawo jazdy: " + number},
	}}
	for _, screen := range []signage.Screen{landscape, usual["beside"]} {
		var lines []string
		for _, e := range compose(s, lookAt(screen)).elements {
			lines = append(lines, strings.ReplaceAll(e.text, noBreak, " "))
		}
		if !slices.ContainsFunc(lines, func(line string) bool { return strings.Contains(line, number) }) {
			t.Errorf("the number is broken: %q", lines)
		}
	}
	if keepsTogether("2025,", "2026") {
		t.Error("a list of years cannot be broken")
	}
}
