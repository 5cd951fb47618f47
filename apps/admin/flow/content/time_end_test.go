package content_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

const day = 24 * time.Hour

// inFoyer returns the titles in the foyer's round, sorted.
func inFoyer(w *window) (titles []string) {
	foyer, _ := w.State.Signage.Screen("foyer")
	for _, turn := range w.State.Signage.Round(signage.Query{Screen: foyer, At: w.Now, Zone: contenttest.Zone}) {
		titles = append(titles, turn.Slides[0].Content.MainTitle())
	}
	slices.Sort(titles)
	return slices.Compact(titles)
}

func statusLine(w *window) string { return i18n.Localize("pl", w.Model.Page().Frame.Status.Text) }

// asking returns a window in which the test itself answers "until when?".
func asking(t *testing.T, who plan.PersonID) *window {
	w := as(t, who)
	w.EndAnswer = ""
	return w
}

func isAsked(w *window) bool { return w.HasControl("end_week") }

// An editor publishes every kind, answers what she is asked, and stays away for two months. Nothing stale is shown, and
// nothing that is still true has gone.
func TestWalkAway(t *testing.T) {
	w, fill := asking(t, contenttest.Editor), byHand()
	answers := map[signage.Kind]string{
		signage.Notice: "end_day", signage.Outage: "end_day", signage.Warnings: "end_week", signage.Picture: "end_week", signage.News: "end_week",
		signage.Gallery: "end_month", signage.Film: "end_month", signage.Document: "end_none", signage.Table: "end_none", signage.Chart: "end_none",
	}

	for _, k := range signage.Kinds() {
		begin(w, k)
		w.Type("title", string(k))
		if fill[k] != nil {
			fill[k](w)
		}
		w.Press("publish")
		equal(t, string(k)+" is asked about", isAsked(w), answers[k] != "")
		if isAsked(w) {
			w.Press(answers[k])
		}
	}

	w.ApplyCommand(signage.SetSource{Origin: signage.Origin{ID: "feed", Unit: "gok", Name: "Strona", Format: signage.Feed, Address: "https://gok.example/rss"}})
	w.ApplyCommand(signage.SetSource{Origin: signage.Origin{ID: "dead", Unit: "gok", Name: "Stacja", Format: signage.IMGWWeather, Address: "https://gok.example/synop"}})
	begin(w, signage.News)
	w.Type("title", "live")
	w.Pick("source", "Strona")
	w.Press("publish")
	begin(w, signage.Weather)
	w.Type("title", "stand-in", "celsius", "5")
	w.Pick("source", "Stacja")
	w.Press("publish", "closed_today")
	w.Type("title", "closed")
	w.Press("publish")
	publish(w, "later", "at", "14.02")
	publish(w, "open", "at", "od jutra")
	w.Press("end_month")
	publish(w, "tax", "text", "Pierwszą ratę zapłać do 15 marca.")
	w.Type("until", "15.03")
	w.Press("publish")
	publishOutage(w, "water", "od dziś do odwołania")

	before := inFoyer(w)
	equal(t, "items at first", len(before), len(signage.Kinds())+6)
	for _, step := range []struct {
		wait time.Duration
		gone []string
	}{
		{2 * time.Hour, []string{}}, {2 * time.Hour, []string{"air", "stand-in", "weather"}}, {day, []string{"closed", "notice", "outage"}},
		{6 * day, []string{}}, {day, []string{"news", "picture", "warnings"}}, {22 * day, []string{"events"}},
		{day, []string{"film", "gallery"}}, {day, []string{"open"}},
	} {
		w.Advance(step.wait)
		now := inFoyer(w)
		equal(t, "gone by "+w.Now.Time().String(), slices.DeleteFunc(before, func(title string) bool { return slices.Contains(now, title) }), step.gone)
		before = now
	}

	w.Advance(30 * day)
	w.ReportSource("", &signage.Data{News: []signage.Story{{Title: "Ferie", At: w.Now}}})
	equal(t, "after two months", inFoyer(w), []string{"chart", "contacts", "document", "hours", "later", "live", "map", "table", "tax", "water"})
	w.SignIn(contenttest.Editor)
	equal(t, "what she is told", statusLine(w), "Czy komunikat „water” jest nadal aktualny? Jeśli nie, zdejmij go.")
}

func publishOutage(w *window, title, when string) {
	begin(w, signage.Outage)
	w.Type("title", title, "at", when)
	w.Press("publish")
}

func TestEveryWayToAnItemAsksForItsEndOnce(t *testing.T) {
	for name, write := range map[string]func(*window){
		"form": func(w *window) { w.Press("new") },
		"paste": func(w *window) {
			w.Clipboard.Text = "Dziś kasa nieczynna\nPrzepraszamy."
			w.Press("paste", "first_line")
		},
		"file": func(w *window) { drop(w, "cennik.csv") },
		"second poster": func(w *window) {
			drop(w, "a.jpg", "b.jpg")
			w.Press("posters", "publish", "end_day")
			w.Edit("b")
		},
		"copy": func(w *window) {
			publish(w, "Jadłospis", "until", "jutro")
			w.Press("copy")
		},
		"draft": func(w *window) {
			drop(w, "a.pdf")
			w.Press("save", "edit")
		},
		"consent": func(w *window) {
			drop(w, "a.jpg")
			w.Press("shows_children")
			w.Type("consent", "Segregator 4", "consent_until", "30.06")
		},
		"a day, and further notice in the text": func(w *window) {
			w.Press("new")
			w.Type("text", "Basen nieczynny do odwołania.", "at", "dziś")
		},
		"unsaved work with a guessed end": func(w *window) {
			drop(w, "a.jpg")
			w.Advance(time.Minute)
			w.Saved[contenttest.Editor][0].Edition.Schedule.Until = at(12, 24, 0)
			w.Restart()
			w.SignIn(contenttest.Editor)
			w.Press("edit")
			w.WantText("Podaj, do kiedy")
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := asking(t, contenttest.Editor)
			write(w)
			w.Type("title", "Nowe")
			w.Press("publish", "publish")
			equal(t, "the focus after the key was pressed twice", w.Model.Page().Focus, "until")
			w.Press("end_week")
			w.Advance(day)
			w.SignIn(contenttest.Editor)
			w.Edit("Nowe")
			w.Type("title", "Poprawione")
			w.Press("publish")
			equal(t, "the end", w.Item("Poprawione").Live.Schedule.Until, at(12, 1, 0))
		})
	}
}

func TestTheAuthorIsAskedAndALateApproverIsTold(t *testing.T) {
	w := asking(t, contenttest.Author)
	drop(w, "Kiermasz.jpg")
	w.Press("submit", "end_day")
	w.SignIn(contenttest.Approver)
	equal(t, "she is told in time", strings.Contains(w.Text(), "Data końca minęła"), false)
	w.Advance(day)
	w.SignIn(contenttest.Approver)
	w.WantText("Data końca minęła")
}

func TestAnImpliedEndFollowsTheItemAndAChosenOneStays(t *testing.T) {
	for _, c := range []struct {
		when, until, corrected string
		want                   queue.Moment
	}{
		{"5.12", "", "6.12", at(12, 7, 0)}, {"5.12", "10.12", "6.12", at(12, 11, 0)}, {"5.12", "do odwołania", "6.12", 0},
		{"do odwołania", "", "do 6.12", at(12, 7, 0)}, {"od jutra", "10.12", "od jutra do odwołania", 0},
		{"5.12", "", "wtorki, do odwołania", 0}, {"do odwołania", "10.12", "od jutra do odwołania", at(12, 11, 0)},
	} {
		w := asking(t, contenttest.Editor)
		w.Press("new")
		w.Type("title", "Kasa", "at", c.when)
		if c.until != "" {
			w.Type("until", c.until)
		}
		w.Press("publish", "edit")
		w.Type("title", "Kasy", "at", c.corrected)
		w.Press("publish")
		e := w.Item("Kasy").Live
		equal(t, fmt.Sprint(c), []any{e.Schedule.Until, e.ForEver}, []any{c.want, c.want == 0})
	}
}

func TestWhatWasOpenEndsWithThePeriodThatItIsGiven(t *testing.T) {
	for _, c := range []struct {
		kind                           signage.Kind
		when, answer, until, corrected string
		want                           queue.Moment
	}{
		{signage.Outage, "od dziś", "end_day", "", "23-25.11", at(11, 26, 0)},
		{signage.Outage, "", "end_none", "", "dziś 8-14", at(11, 23, 14)},
		{signage.Notice, "od dziś", "end_month", "", "23-25.11", at(11, 26, 0)},

		{signage.Outage, "od dziś", "end_week", "", "od jutra", at(12, 1, 0)},
		{signage.Outage, "od dziś", "end_day", "27.11", "23-25.11", at(11, 28, 0)},
		{signage.Notice, "", "end_week", "", "25.11", at(12, 1, 0)},
	} {
		w := asking(t, contenttest.Editor)
		begin(w, c.kind)
		w.Type("title", "Woda", "at", c.when)
		w.Press("publish", c.answer, "edit")
		if c.until != "" {
			w.Type("until", c.until)
		}
		w.Type("title", "Brak wody", "at", c.corrected)
		w.Press("publish")
		equal(t, fmt.Sprint(c), w.Item("Brak wody").Live.Schedule.Until, c.want)
	}
}

func TestAnOutageSaysFurtherNoticeOnlyIfSheDid(t *testing.T) {
	w := asking(t, contenttest.Editor)
	for title, when := range map[string]string{"Woda": "od jutra", "Prąd": "jutro 8:00", "Gaz": "od jutra 0:00"} {
		publishOutage(w, title, when)
		w.Press("end_day")
		e := w.Item(title).Live
		equal(t, when, []any{e.Content.Ending(), e.Schedule.Until}, []any{signage.Onwards, at(11, 25, 0)})
	}
}

func TestOldItemsWithoutAnEndAreListedAndStay(t *testing.T) {
	w := contenttest.Open(t, true)
	for title, k := range map[string]signage.Kind{"Woda": signage.Notice, "Regulamin": signage.Notice, "Godziny": signage.Hours} {
		edition := signage.Edition{Content: signage.Content{Kind: k, Title: signage.Text{PL: title}}, Audience: signage.Audience{Units: []plan.UnitID{"gok"}}}
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(title)}, Unit: "gok", Edition: edition, Phase: signage.Published})
	}
	w.Advance(60 * day)
	w.SignIn(contenttest.Editor)
	equal(t, "what she is told", statusLine(w), "2 starsze treści nie mają daty końca. Sprawdź, czy są aktualne.")
	equal(t, "items on the screen", len(inFoyer(w)), 3)
	w.Pick("shelves", "=overdue")
	w.Pick("items", "Woda")
	w.Press("withdraw")
	w.Pick("items", "Regulamin")
	w.WantText("od 23 listopada 2026 i nie ma daty końca")
	w.Press("keep_for_ever")
	w.Advance(60 * day)
	w.SignIn(contenttest.Editor)
	equal(t, "afterwards", append(inFoyer(w), statusLine(w)), []string{"Godziny", "Regulamin", ""})
}

func TestWhatIsShownAloneEndsAndTheListSaysWhatItHides(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Zapisy")
	w.Press("new")
	w.Type("title", "Wybory")
	w.Type("until", "bezterminowo")
	w.ChooseImportance("alone")
	w.EndAnswer = ""
	w.Press("publish")
	equal(t, "it may stay", w.HasControl("end_none"), false)
	w.Press("end_day")
	w.WantText("Zapisy zasłonięte")
	equal(t, "today", inFoyer(w), []string{"Wybory"})
	w.Advance(day)
	equal(t, "tomorrow", inFoyer(w), []string{"Zapisy"})
}

func TestANewFileDoesNotSilentlyEndWithTheOldOne(t *testing.T) {
	const rota, nextRota, poster = "Grafik6.csv", "Grafik7.csv", "Parter.jpg"
	for name, c := range map[string]struct {
		file, end, next, typed string
		answer                 string // if she is asked
		moves                  bool
	}{
		"next week's":     {file: rota, end: "end_week", next: nextRota, answer: "end_week", moves: true},
		"a poster":        {file: poster, end: "end_week", next: poster, answer: "end_week", moves: true},
		"a correction":    {file: rota, end: "end_week", next: rota, answer: "publish"},
		"a distant end":   {file: rota, end: "end_month", next: nextRota},
		"no end":          {file: rota, end: "end_none", next: nextRota},
		"a new end typed": {file: rota, end: "end_week", next: nextRota, typed: "24.12", moves: true},
		"no new file":     {file: rota, end: "end_week"},
	} {
		t.Run(name, func(t *testing.T) {
			w := asking(t, contenttest.Editor)
			drop(w, c.file)
			w.Type("title", "Zajęcia")
			w.Press("publish", c.end)
			before := w.Item("Zajęcia").Live.Schedule.Until
			w.Advance(4 * day)
			w.SignIn(contenttest.Editor)
			w.Edit("Zajęcia")
			if c.next != "" {
				drop(w, c.next)
			}
			if c.typed != "" {
				w.Type("until", c.typed)
			}
			w.Type("title", "Nowe zajęcia")
			w.Press("publish")
			equal(t, "asked", isAsked(w), c.answer != "")
			if isAsked(w) {
				w.WantText("dla poprzedniego pliku")
				w.Press(c.answer)
			}
			equal(t, "the end has moved", w.Item("Nowe zajęcia").Live.Schedule.Until != before, c.moves)
		})
	}
}

func TestWhatTheEmptyEndSaysCanBeTyped(t *testing.T) {
	for _, lang := range []string{"pl", "en", "uk"} {
		w := asking(t, contenttest.Editor)
		publish(w, "Kasa", "until", i18n.Localize(lang, phrase.T("editor.blank.until")))
		equal(t, lang, w.Item("Kasa").Live.ForEver, true)
	}
}
