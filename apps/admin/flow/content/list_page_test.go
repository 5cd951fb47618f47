package content_test

import (
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

func submitted(t *testing.T, titles ...string) *window {
	w := as(t, contenttest.Author)
	for _, title := range titles {
		w.Press("new")
		w.Type("title", title, "text", "O zajęciach")
		w.Press("submit")
	}
	return w
}

// key returns the button that a key presses, or "".
func key(w *window, name string) string {
	it, _ := w.Model.Page().ButtonForKey(name)
	return it.ID
}

func find(w *window, text string) {
	w.Press("frame_find")
	w.Send(page.Typed{ID: page.SearchID, Text: text}, page.Picked{ID: page.SearchID})
}

func TestTheBadgeCountsWhatOneMayApprove(t *testing.T) {
	w := submitted(t, "Joga", "Chór")
	badge := func() int { return w.Model.Page().Frame.NavItems[0].Badge }
	equal(t, "the author's", badge(), 0)
	w.SignIn(contenttest.Approver)
	equal(t, "the approver's", badge(), 2)
	w.Pick("shelves", "Do zatwierdzenia (2)")
	w.Press(key(w, "F7"))
	equal(t, "after one approval", badge(), 1)
	equal(t, "the same key again", key(w, "F7"), "")
}

func TestF2AlwaysBeginsANewItem(t *testing.T) {
	w := submitted(t, "Joga")
	equal(t, "at first", key(w, "F2"), "new")
	w.Pick("items", "Joga")
	equal(t, "after a pick", key(w, "F2"), "new")
}

func TestTheSearchLeavesWorkInTheList(t *testing.T) {
	w := submitted(t, "Joga")
	w.Pick("shelves", "=ended")
	find(w, "galeria")
	w.Type("title", "Wystawa")
	find(w, "zajeciach")
	equal(t, "the preview", w.Draws[len(w.Draws)-1].Slide.Content.Title.PL, "Joga")
	find(w, "wystawa")
	w.Press("edit")
	w.WantText("Galeria", "Wystawa")
}

func TestALateApprovalDoesNotCloseOtherWork(t *testing.T) {
	w := submitted(t, "Joga")
	w.SignIn(contenttest.Editor)
	w.Advance(time.Minute)
	w.DefersIntents = true
	w.Press("approve")
	w.Send(feed.Answered{Tag: w.PendingIntents()[0].(feed.Send).Tag, TimedOut: true})
	w.Press("new")
	w.Type("title", "Koncert")
	w.RunPendingIntents()
	w.WantText("Zatwierdzono i opublikowano „Joga”")
	w.Press("publish")
	equal(t, "phase", w.Item("Koncert").Phase, signage.Published)
}

func TestTheCalendarKeepsTheTimeOfDay(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Koncert", "at", "6.12 17:00", "at", "12.12.2026")
	equal(t, "another day", w.Item("Koncert").Live.Content.At, at(12, 12, 17))
	publish(w, "Jarmark", "at", "12.12.2026 17:00", "at", "12.12.2026")
	equal(t, "a deleted time", w.Item("Jarmark").Live.Content.At, at(12, 12, 0))
}

func TestADraftOfAnEarlierVersionOpensAtItsScreens(t *testing.T) {
	w := as(t, contenttest.Editor)
	drop(w, "a.jpg")
	w.Advance(time.Minute)
	w.Saved[contenttest.Editor][0].Tab = "where"
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Edit("a")
	equal(t, "the screens are offered", w.HasControl("audience"), true)
}

// BenchmarkLargeTables measures a step through 500 items and 200 screens, and the history's filters with 300 people.
func BenchmarkLargeTables(b *testing.B) {
	w := contenttest.Open(b, false)
	s, p := &w.State.Signage, &w.State.Queue.Plan
	for i := range 500 {
		id := strconv.Itoa(i)
		edition := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: id}}, Audience: signage.Audience{Everywhere: true}}
		s.Items = append(s.Items, signage.Item{ID: signage.ItemID(id), Version: signage.Version{Phase: signage.Published, Live: &edition}})
		if i < 200 {
			w.AddScreen(signage.ScreenID(id), id, "gok", signage.UsualPanel)
		} else {
			p.People = append(p.People, plan.Person{ID: plan.PersonID(id), Name: id})
		}
	}
	w.Restart()
	for entry, table := range map[string]string{"tab_content": "items", "tab_screens": "screens", "tab_trace": "found"} {
		w.Press(entry)
		b.Run(entry, func(b *testing.B) {
			for b.Loop() {
				m, _ := flow.Update(w.Model, page.Picked{ID: table, Row: "7"})
				m.Page()
			}
		})
	}
}

func TestANewItemIsSelectedThoughItsAnswerComesFirst(t *testing.T) {
	w := contenttest.Open(t, false)
	w.Press("tab_content", "new")
	w.Type("title", "Woda")
	w.Press("publish", "new")
	w.Type("title", "Liga")
	w.DefersIntents = true
	w.Press("publish")
	for _, i := range w.PendingIntents() {
		if send, is := i.(feed.Send); is {
			w.Send(feed.Answered{Tag: send.Tag})
			w.ApplyCommand(send.Command)
		}
	}
	list, _ := w.Model.Page().Block("items")
	equal(t, "rows", len(list.Rows), 2)
	for _, row := range list.Rows {
		equal(t, row.Text.Literal+" is selected", row.On, row.Text.Literal == "Liga")
	}
}

func TestTheFilterGetsAnItemsTextAndDate(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Zebranie", "text", "W świetlicy.", "at", "5.12 17:00")
	list, _ := w.Model.Page().Block("items")
	equal(t, "found by", strings.Fields(list.Rows[0].Keywords), []string{"W", "świetlicy.", "5.12.2026", "17:00"})
}
