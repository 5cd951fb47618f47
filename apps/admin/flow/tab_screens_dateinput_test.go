package flow

import (
	"fmt"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/signage"
	"okienko/test/kit/dayphrases"
)

func TestTheProofOfPlayTakesEveryPhraseForADay(t *testing.T) {
	g := withScreens(t)
	for g.now.Time().UTC().Weekday() != time.Monday {
		g.now = g.now.Add(24 * time.Hour)
	}
	monday := calendar.DateOf(g.now.Time(), time.UTC)
	var plays []signage.Play
	for back := range 7 {
		day := monday.AddDays(-back)
		tally := signage.Tally{Times: day.Day, Seconds: 60}
		plays = append(plays, signage.Play{Edition: signage.EditionID{Item: "1", Label: "Yoga"}, Date: day, Tally: tally})
	}
	g.screenSays(signage.ReportPlays{Machine: "foyer", Batch: "1", Plays: plays})
	g.signInAs("zofia", pins["zofia"])
	g.press(string(section.Screens))
	g.press("plays")
	for _, p := range dayphrases.On(monday) {
		g.write("from", p.Text)
		g.write("to", p.Text)
		if monday.Before(p.Back) {
			g.reads(i18n.Localize("en", phrase.T("plays.none")))
		} else {
			g.reads(fmt.Sprintf("Yoga %d 1.0", p.Back.Day))
		}
	}
}
