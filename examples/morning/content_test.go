package main

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"
	"testing"

	"okienko/examples/lesznowola/screens"
	"okienko/examples/morning/town"
	"okienko/internal/text/noticetext"
	"okienko/office/queue"
	"okienko/office/signage"
)

func putNowhere(data []byte) (signage.File, error) {
	return signage.File{Sum: fmt.Sprintf("%x", sha256.Sum256(data)), Size: int64(len(data))}, nil
}

func TestTheExampleHasNoticesOnTheWeb(t *testing.T) {
	settings, err := town.Example()
	if err != nil {
		t.Fatal(err)
	}
	now := settings.Handover.Time().In(settings.Zone)
	q := &queue.State{Plan: settings.Plan}

	for lang, poster := range map[string]string{"pl": "Zaśpiewaj z nami!", "en": "Sing with us!"} {
		commands, err := contentCommands(screens.Week{Now: now, Hall: "hall", Put: putNowhere}, lang)
		if err != nil {
			t.Fatal(err)
		}

		var s signage.State
		for _, c := range commands {
			if refusal := s.Apply(c, q, settings.Handover); refusal != nil {
				t.Fatalf("%s: %+v is refused: %v", lang, c, refusal)
			}
		}

		notices, _ := noticetext.Today(&s, q, now)
		items := map[signage.ItemID]noticetext.Item{}
		for _, unit := range notices.Units {
			for _, item := range noticetext.Items(unit, lang, now) {
				items[item.ID] = item
			}
		}

		says := func(id signage.ItemID, words string) bool {
			return strings.Contains(fmt.Sprint(items[id].Blocks), words)
		}
		isTable := func(b noticetext.Block) bool { return b.Kind == noticetext.Table }
		for want, holds := range map[string]bool{
			"two pages":                          len(notices.Units) == 2,
			"an urgent outage":                   items[outage].Urgent,
			"an easy-read invitation":            len(items["concert"].Easy) > 0,
			"a cancelled row":                    says("events", "Zapraszamy za tydzień."),
			"a table":                            slices.ContainsFunc(items["budget"].Blocks, isTable),
			"a described poster":                 says("choir", poster),
			"nothing that passes as a visitor's": !slices.ContainsFunc(s.Items, isVisitorsNotice),
		} {
			if !holds {
				t.Errorf("%s: got %+v, want %s", lang, items, want)
			}
		}
	}
}

func TestNoItemOfTheExampleInvitesToTheCancelledEvent(t *testing.T) {
	settings, err := town.Example()
	if err != nil {
		t.Fatal(err)
	}
	week := screens.Week{Now: settings.Handover.Time().In(settings.Zone), Hall: "hall", Put: putNowhere}
	commands, err := contentCommands(week, "pl")
	if err != nil {
		t.Fatal(err)
	}

	var titles, cancelled []string
	for _, command := range commands {
		switch c := command.(type) {
		case signage.SaveItem:
			titles = append(titles, c.Edition.Content.Title.Own("pl"))
		case signage.CancelItems:
			cancelled = append(cancelled, c.Items[0].Rows[0].Title)
		}
	}
	if len(cancelled) != 1 || slices.Contains(titles, cancelled[0]) {
		t.Errorf("got the cancelled events %q, want one that is not among the items %q", cancelled, titles)
	}
}

// Management takes its samples from the same content.
func TestTheWeeksContentIsNotPublicByItself(t *testing.T) {
	items, err := screens.Week{Put: putNowhere}.Items()
	if err != nil || len(items) == 0 {
		t.Fatalf("got %d items and %v, want some", len(items), err)
	}
	for _, item := range items {
		if len(item.Edition.Audience.Web) > 0 {
			t.Errorf("%s names the web", item.Item)
		}
	}
}
