package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/flow/section"
	"okienko/office/plan"
	"okienko/office/signage"
)

const manager plan.PersonID = "zofia"

// isWarned signs somebody in, reports whether their warnings have some words, and turns to the content.
func isWarned(w *window, who plan.PersonID, words string) bool {
	w.SignIn(who)
	if !w.HasControl(string(section.Attention)) {
		return false
	}
	w.Press(string(section.Attention))
	defer w.Press(string(section.Content))
	return strings.Contains(w.Text(), words)
}

// store publishes an edition in the foyer, as any release may have.
func store(w *window, title string, e signage.Edition) {
	e.Content.Title.PL, e.Audience.Screens = title, []signage.ScreenID{"foyer"}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(title)}, Unit: "gok", Edition: e, Phase: signage.Published})
}

func TestAnOutageUntilFurtherNoticeStaysAndIsAskedAbout(t *testing.T) {
	const title = "Woda niezdatna do picia"
	w := asking(t, contenttest.Editor)
	after := func(d time.Duration, want bool) {
		t.Helper()
		w.Advance(d)
		equal(t, "the manager and she are asked", []bool{isWarned(w, manager, title), isWarned(w, contenttest.Editor, title)}, []bool{want, want})
		equal(t, "on the screen", inFoyer(w), []string{title})
	}
	publishOutage(w, title, "od dziś do odwołania")
	after(47*time.Hour, false)
	after(time.Hour, true)
	after(30*day, true)
	w.WantText("czy aktualne?")
	w.Press("still_holds")
	after(6*day, false)
	after(day, true)
	w.Press("withdraw")
	equal(t, "asked about what is taken down", isWarned(w, manager, title), false)
}

func TestWhoeverNeedsApprovalCanSayThatAnOutageHolds(t *testing.T) {
	for who, button := range map[plan.PersonID]string{contenttest.Author: "submit", contenttest.Editor: "publish_here"} {
		w := asking(t, who)
		begin(w, signage.Outage)
		w.Type("title", "Objazd")
		w.TickScreens("Centrum Sportu")
		w.Press(button, "end_none")
		w.ApplyCommand(signage.ApproveItem{Ref: w.Item("Objazd").Ref()})
		for range 2 {
			w.Advance(7 * day)
			equal(t, "asked", isWarned(w, who, "Objazd"), true)
			w.Press("still_holds")
			equal(t, "afterwards", []any{isWarned(w, who, "Objazd"), w.ShownTitle("foyer"), w.ShownTitle("pool")}, []any{false, "Objazd", "Objazd"})
		}
	}
}

func TestOrdinaryItemsRaiseNoDoubt(t *testing.T) {
	w := asking(t, contenttest.Editor)
	publishOutage(w, "Remont", "od dziś do 20.12")
	publishOutage(w, "Objazd", "od 4.01 do odwołania")
	publishOutage(w, "Prąd", "dziś 8-14")
	publish(w, "Kasa", "at", "do odwołania")
	publish(w, "Bieg", "at", "20.12", "text", "Organizator ma prawo do odwołania biegu.")
	w.Advance(10 * day)
	w.SignIn(contenttest.Editor)
	equal(t, "shown and told", append(inFoyer(w), statusLine(w)), []string{"Bieg", "Kasa", "Objazd", "Remont", ""})
}

func TestAStoredEndBesideFurtherNoticeIsKeptAndPointedOut(t *testing.T) {
	for _, c := range []signage.Content{
		{Kind: signage.Outage, At: at(11, 23, 0)}, {Kind: signage.Notice, Text: signage.Text{PL: "Nie pij jej do odwołania."}},
	} {
		for answer, shown := range map[string]string{"keep_for_ever": "Woda", "keep_end": ""} {
			w := contenttest.Open(t, true)
			store(w, "Woda", signage.Edition{Content: c, Schedule: signage.Schedule{Until: at(11, 26, 0)}})
			equal(t, "told before", isWarned(w, manager, "będzie wyświetlana tylko do 25 listopada"), true)
			w.Advance(7 * day)
			equal(t, "told after", []any{isWarned(w, contenttest.Editor, "była wyświetlana"), w.ShownTitle("foyer")}, []any{true, ""})
			w.Press(answer)
			equal(t, answer, []any{isWarned(w, manager, "Woda"), w.ShownTitle("foyer")}, []any{false, shown})
		}
	}
}

func TestAScreenThatHasRunOutOfContentIsAmongTheWarnings(t *testing.T) {
	notice := signage.Content{Kind: signage.Notice}
	for name, c := range map[string]struct {
		other  signage.Schedule
		layout signage.Layout
		want   bool
	}{
		"all has ended":         {signage.Schedule{Until: at(11, 24, 0)}, signage.ContentAlone, true},
		"more comes in a month": {signage.Schedule{From: at(12, 24, 0)}, signage.Beside, true},
		"more comes tomorrow":   {signage.Schedule{From: at(11, 25, 8)}, signage.Beside, false},
		"one stays":             {signage.Schedule{}, signage.ContentAlone, false},
		"one is for evenings":   {signage.Schedule{Parts: []signage.DayPart{{From: 18 * 60, To: 22 * 60}}}, signage.ContentAlone, false},
		"one is for Sundays":    {signage.Schedule{Weekdays: []time.Weekday{time.Sunday}}, signage.ContentAlone, false},
		"it shows the queue":    {signage.Schedule{Until: at(11, 24, 0)}, signage.QueueAlone, false},
	} {
		w := contenttest.Open(t, true)
		w.State.Signage.Screens[0].Settings.Layout = c.layout
		store(w, "Dziś", signage.Edition{Content: notice, Schedule: signage.Schedule{Until: at(11, 24, 0)}})
		store(w, "Inne", signage.Edition{Content: notice, Schedule: c.other})
		equal(t, "warned of screens that never had content", isWarned(w, manager, "skończyły się"), false)
		w.Advance(day)
		for _, who := range []plan.PersonID{manager, contenttest.Editor} {
			equal(t, name, isWarned(w, who, "skończyły się treści: Foyer."), c.want)
		}
	}
}

func TestAnUrgentNoticeWithoutAnEndIsAskedAboutLikeAnOutage(t *testing.T) {
	const title = "Nie pij wody"
	w := asking(t, contenttest.Editor)
	store(w, title, signage.Edition{Content: signage.Content{Kind: signage.Notice}, Urgent: true, ForEver: true})
	w.Advance(day)
	equal(t, "asked after a day", isWarned(w, contenttest.Editor, title), false)
	w.Advance(day)
	equal(t, "asked after two", isWarned(w, contenttest.Editor, title), true)
	w.Press("still_holds")
	equal(t, "asked after the answer", isWarned(w, contenttest.Editor, title), false)
}
