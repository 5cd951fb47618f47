package wire

import (
	"slices"
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/signage"
)

func TestWhatTheRulesOfScreensAllowFitsTheLog(t *testing.T) {
	words := func(n int) signage.Text {
		text := strings.Repeat("<", n) // JSON makes six bytes of it
		return signage.Text{PL: text, EN: text, UK: text, Easy: text}
	}
	warning := signage.Warning{Title: words(signage.MaxTitle), Text: words(signage.MaxText)}
	data := signage.Data{Warnings: slices.Repeat([]signage.Warning{warning}, signage.MaxEntries)}
	play := signage.Play{Edition: signage.EditionID{Label: words(signage.MaxTitle).PL}, Date: calendar.Date{Year: 2026, Month: 11, Day: 23}}
	for _, c := range []office.Command{
		signage.ReportSource{Data: &data},
		signage.SaveItem{Edition: signage.Edition{Content: signage.Content{Data: data}}},
		signage.ReportPlays{Plays: slices.Repeat([]signage.Play{play}, signage.MaxPlays)},
	} {
		if _, err := EncodeEnvelope(office.Envelope{Level: office.Level, Command: c}); err != nil {
			t.Error(err)
		}
	}
}
