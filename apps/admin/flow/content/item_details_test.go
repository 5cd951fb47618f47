package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/status/feed"
	"okienko/office/signage"
)

func TestDetailsNameNoPresentScreenForADraftOrWhatWasTakenDown(t *testing.T) {
	w := as(t, contenttest.Editor)
	after := func(button string, want bool) {
		t.Helper()
		w.Press(button)
		w.Pick("items", string(w.Item("Skan").ID))
		equal(t, "screens are named after "+button, strings.Contains(w.Text(), "Gdzie  Na"), want)
	}
	drop(w, "Skan.jpg")
	w.Type("until", "30.06")
	after("save", false)
	w.Edit("Skan")
	after("publish", true)
	w.Edit("Skan")
	w.Type("text", "Poprawka")
	after("save", true) // the published edition stays up
	after("withdraw", false)
	after("hang_again", true)
	after("delete", false)
}

func TestDetailsGiveNoTimeOfShowingForWhatWasTakenDown(t *testing.T) {
	for _, button := range []string{"withdraw", "delete"} {
		w := as(t, contenttest.Editor)
		publish(w, "Zebranie", "at", "5.12")
		w.WantText("Od teraz do 5 grudnia")

		w.Press(button)
		w.Pick("items", string(w.Item("Zebranie").ID))
		equal(t, "a time of showing after "+button, strings.Contains(w.Text(), "Od teraz"), false)
	}
}

func TestAnEndedItemSaysWhereItRan(t *testing.T) {
	w := contenttest.Open(t, false)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "fair"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Kiermasz"}},
		Audience: signage.Audience{Everywhere: true},
		Schedule: signage.Schedule{Until: w.Now.Add(week)},
	}})
	w.Advance(2 * week)
	find(w, "Kiermasz")
	w.WantText("Gdzie wyświetlano", "Na 3 ekranach", "Pierwsza publikacja")

	w.State.Signage.Plays = []signage.Record{{
		Edition: signage.EditionID{Item: "fair"},
		Counts:  []signage.Count{{Period: "2026-11-23", Screen: "pool"}, {Period: "2026-11-24", Screen: "pool"}},
	}}
	w.Send(feed.Update{State: w.State, Now: w.Now})
	w.WantText("Na 1 ekranie: Pływalnia")
}

func TestOnlyAnItemThatWasShownSaysWhereItRan(t *testing.T) {
	for from, wasShown := range map[string]bool{"": true, "30.11": false} {
		w := as(t, contenttest.Editor)
		w.Press("new")
		w.Type("title", "Kiermasz", "from", from)
		w.Press("publish", "withdraw")
		equal(t, "from "+from, strings.Contains(w.Text(), "Gdzie wyświetlano"), wasShown)
	}
}

func TestAShownItemThatWaitsOnlyForOthersCanBeTakenDown(t *testing.T) {
	w := urgentDraft(t, false, "gok", "cs")
	w.Press("publish_here")
	equal(t, "it can be returned to its own author", w.HasControl("return"), false)
	w.Press("withdraw")
	equal(t, "the foyer", w.ShownTitle("foyer"), "")
}

func TestAnItemLeadsToItsOwnPlays(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Bal")
	publish(w, "Koncert")
	w.Advance(time.Minute) // so that no draft is left on the disk
	played := func(title string, counts ...signage.Count) signage.Record {
		return signage.Record{Edition: signage.EditionID{Item: w.Item(title).ID, Unit: "gok", Label: title}, Counts: counts}
	}
	w.State.Signage.Plays = []signage.Record{
		played("Bal", signage.Count{Period: "2026-11-23", Screen: "library", Tally: signage.Tally{Times: 5}}),
		played("Koncert",
			signage.Count{Period: "2026-09", Screen: "foyer", Tally: signage.Tally{Times: 30}},
			signage.Count{Period: "2026-11-23", Screen: "foyer", Tally: signage.Tally{Times: 4}}),
	}
	w.Restart()

	w.SignIn(contenttest.Author)
	w.Pick("items", "Koncert")
	equal(t, "offered to somebody who may not open the report", w.HasControl("plays"), false)

	w.SignIn(contenttest.Editor)
	w.Pick("items", "Koncert")
	equal(t, "linked in the details", hasBlock(w, "plays_link"), true)
	w.Press("plays")
	rows := rowsIn(w, "table")
	equal(t, "subject, first day and rows", []any{w.Model.Page().Subtitle.Literal, fieldValue(w, "from"), len(rows)}, []any{"Koncert", "1.09.2026", 2})
	equal(t, "screen and plays", []string{rows[1].Text.Literal, rows[1].Cells[0].Text.Literal}, []string{"Foyer", "34"})

	w.Press("back", "plays")
	equal(t, "the report of all items", namesIn(w, "table")[1:], []string{"Bal", "Koncert"})
}
