package content_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func winterEvents() (all []signage.Event) {
	add := func(title string, from queue.Moment) {
		all = append(all, signage.Event{Title: title, From: from, Until: from})
	}
	add("Pinokio dla dzieci", at(12, 5, 12))
	add("Kino", at(12, 5, 18))
	add("Pinokio dla dzieci", at(12, 12, 12))
	return all
}

func hangIn(w *window, unit plan.UnitID, title string, c signage.Content) {
	c.Title.PL = title
	edition := signage.Edition{Content: c, Audience: signage.Audience{Units: []plan.UnitID{unit}}}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(title)}, Unit: unit, Edition: edition, Phase: signage.Published})
}

// withPlay announces one play as a notice, an undated poster and a row, among other things.
func withPlay(t *testing.T) *window {
	w := as(t, contenttest.Editor)
	hangIn(w, "gok", "Zima", signage.Content{Kind: signage.Events, Data: signage.Data{Events: winterEvents()}})
	hangIn(w, "cs", "Turniej", signage.Content{Kind: signage.Notice, At: at(12, 5, 12)})
	drop(w, "Afisz.jpg")
	w.Press("publish")
	publish(w, "Wigilia", "at", "20.12")
	publish(w, "Spektakl", "text", "Gramy Pinokia.", "at", "5.12 12:00")
	return w
}

// foyerAnnounces returns the foyer's pages and rows, sorted. A minus begins what is cancelled.
func foyerAnnounces(w *window) string {
	var all []string
	sign := map[bool]string{true: "-"}
	foyer, _ := w.State.Signage.Screen("foyer")
	for _, turn := range w.State.Signage.Round(signage.Query{Screen: foyer, At: w.Now, Zone: contenttest.Zone}) {
		for _, s := range turn.Slides {
			if s.Content.Kind != signage.Events {
				all = append(all, sign[s.Cancelled]+s.Content.MainTitle())
			}
			if s.Content.Kind == signage.Outage && len(s.Content.Media) > 0 {
				all = append(all, sign[s.Cancelled]+"mapa")
			}
			for _, row := range s.Content.Data.Events {
				for _, e := range s.Agenda.Occurrences(row) {
					all = append(all, sign[e.Cancelled]+strings.Fields(e.Title)[0]+e.From.Time().Format("2"))
				}
			}
		}
	}
	slices.Sort(all)
	return strings.Join(slices.Compact(all), " ")
}

const nothingCancelled = "Afisz Kino5 Pinokio12 Pinokio5 Spektakl Wigilia"

func untickedIn(w *window, list string) (titles []string) {
	b, _ := w.Model.Page().Block(list)
	for _, r := range b.Rows {
		if !r.On {
			titles = append(titles, i18n.Localize("pl", r.Text))
		}
	}
	return titles
}

// She cancels a play and stays away. Nothing invites to it, the screens say why until it is over, and the rest stays.
func TestWalkAwayFromACancelledPlay(t *testing.T) {
	w := withPlay(t)
	w.Press("call_off")
	equal(t, "offered", untickedIn(w, "others"), []string{"Pinokio dla dzieci", "Afisz"})
	w.Pick("others", "Pinokio")
	w.Pick("others", "Afisz")
	w.Press("mark")
	w.WantText("i jeszcze 2 pozycje", "Spektakl odwołane", "5 grudnia, 12:00 odwołane", "informują o tym do 5 grudnia")
	for _, step := range []struct {
		at   queue.Moment
		want string
	}{
		{at(12, 5, 12), "-Afisz -Pinokio5 -Spektakl Kino5 Pinokio12 Wigilia"},
		{at(12, 6, 12), "-Afisz Pinokio12 Wigilia"},
		{at(12, 28, 12), ""},
	} {
		w.Advance(step.at.Since(w.Now))
		equal(t, w.Now.Time().String(), foyerAnnounces(w), step.want)
	}
	w.SignIn(contenttest.Editor)
	w.WantText("Zima zakończone", "Spektakl zakończone")
}

func TestWalkAwayFromAnOutageWithAMap(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Outage)
	w.Type("title", "Objazd", "at", "1-10.12")
	drop(w, "mapa.jpg")
	w.Press("publish", "edit")
	w.Type("at", "1-30.12")
	w.Press("publish", "call_off", "mark")
	equal(t, "cancelled", foyerAnnounces(w), "-Objazd -mapa")
	w.Press("undo")
	w.Advance(at(12, 30, 12).Since(w.Now))
	equal(t, "on the last day of the extended works", foyerAnnounces(w), "Objazd mapa")
	w.Advance(day)
	equal(t, "afterwards", foyerAnnounces(w), "")
}

func TestWalkAwayFromACancelledOutageWithoutAnEnd(t *testing.T) {
	w := as(t, contenttest.Editor)
	publishOutage(w, "Woda", "od dziś do odwołania")
	w.Press("call_off")
	w.WantText("wybierz „Zdejmij”")
	w.Press("mark")
	w.Advance(4 * day)
	w.SignIn(contenttest.Editor)
	equal(t, "shown, and asked", []string{foyerAnnounces(w), statusLine(w)}, []string{"-Woda", ""})
	w.Advance(30 * day)
	equal(t, "a month later", foyerAnnounces(w), "")
	w.SignIn(contenttest.Editor)
	w.Press("reinstate", "mark")
	equal(t, "restored", foyerAnnounces(w), "Woda")
}

func TestCancellingIsUndoneAtOnceOrLater(t *testing.T) {
	w := withPlay(t)
	cancel := func() {
		w.Press("call_off")
		w.Pick("others", "Pinokio")
		w.Press("mark")
	}
	cancel()
	w.Press("undo")
	equal(t, "undone", foyerAnnounces(w), nothingCancelled)
	cancel()
	w.Advance(day)
	w.Restart()
	w.SignIn(contenttest.Approver)
	w.Pick("items", "Spektakl")
	w.Press("reinstate")
	w.Press("mark")
	equal(t, "restored", foyerAnnounces(w), nothingCancelled)
}

func TestAnUndatedPosterIsOfferedTheEventsOfItsLastDay(t *testing.T) {
	w := withPlay(t)
	w.Pick("items", "Afisz")
	w.Press("call_off")
	equal(t, "while it ends in a month", len(untickedIn(w, "others")), 0)

	w.Press("back")
	w.Edit("Afisz")
	w.Type("until", "20.12")
	w.Press("publish", "call_off")
	equal(t, "once it ends on an event's day", untickedIn(w, "others"), []string{"Wigilia"})
}

func TestOnlyTicksThatAreInSightCancel(t *testing.T) {
	w := withPlay(t)
	w.Pick("items", "Zima")
	w.Press("call_off", "mark")
	w.WantText("Zaznacz co najmniej")
	dates, _ := w.Model.Page().Block("dates")
	w.Pick("dates", dates.Rows[0].ID)
	w.Pick("others", "Spektakl")
	w.Pick("dates", dates.Rows[0].ID)
	w.Pick("dates", "Kino")
	w.Press("mark")
	equal(t, "shown", foyerAnnounces(w), "-Kino5 Afisz Pinokio12 Pinokio5 Spektakl Wigilia")
}

func TestTheSearchLeadsToARowOfASource(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.ApplyCommand(signage.SetSource{Origin: signage.Origin{ID: "ics", Unit: "gok", Name: "Strona", Format: signage.ICalendar, Address: "https://gok.example/ics"}})
	w.ReportSource("", &signage.Data{Events: winterEvents()})
	hangIn(w, "gok", "Zima", signage.Content{Kind: signage.Events, Source: "ics"})
	w.Send(page.Pressed{ID: "frame_find"}, page.Typed{ID: page.SearchID, Text: "kino"}, page.Picked{ID: page.SearchID})
	equal(t, "a row offers to take its programme down", w.HasControl("withdraw"), false)
	w.Press("call_off", "mark")
	w.Advance(time.Hour)
	w.ReportSource("", &signage.Data{Events: winterEvents()[1:]})
	equal(t, "after a refresh", foyerAnnounces(w), "-Kino5 Pinokio12")
}

func TestWhoIsOfferedCancelling(t *testing.T) {
	w := withPlay(t)
	w.Pick("unit", "Centrum Sportu")
	equal(t, "for another unit", w.HasControl("call_off"), false)
	w.SignIn(contenttest.Author)
	w.Pick("items", "Spektakl")
	equal(t, "an author", w.HasControl("call_off"), false)
	w.SignIn(contenttest.Editor)
	w.Pick("items", "Spektakl")
	equal(t, "an editor", w.HasControl("call_off"), true)
}

func TestCancellingStopsWhenAColleagueMovesTheEvent(t *testing.T) {
	w := withPlay(t)
	w.Press("call_off")
	item := w.Item("Spektakl")
	moved := item.Live.Shifted(1, contenttest.Zone)
	w.ApplyCommand(signage.SaveItem{Ref: item.Ref(), Edition: moved, Phase: signage.Published})
	equal(t, "the page stays", w.HasControl("mark"), false)
}

func TestANewDateOfACancelledEventIsAskedAbout(t *testing.T) {
	for answer, want := range map[string]string{"takes_place": "Bal", "still_cancelled": "-Bal"} {
		w := as(t, contenttest.Editor)
		publish(w, "Bal", "at", "5.12")
		w.Press("call_off", "mark", "edit")
		w.Type("text", "Zwrot biletów w kasie.")
		w.WantText("Odwołane.")
		equal(t, "the preview is marked", w.Draws[len(w.Draws)-1].Slide.Cancelled, true)
		w.Press("publish", "edit")
		equal(t, "after a correction", foyerAnnounces(w), "-Bal")
		w.Type("at", "12.12")
		w.Press("publish", answer)
		equal(t, answer, foyerAnnounces(w), want)
		equal(t, "she is back at the list", w.HasControl("items"), true)
	}
}

func TestMovingACancelledRowSaysThatItWillInviteAgain(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	w.Type("title", "Zima", "event_lines", "5.12 18:00 Kino")
	w.Press("publish")
	w.Pick("items", "Kino")
	w.Press("call_off", "mark", "edit")
	w.Type("event_lines", "5.12 18:00 Kino\n6.12 18:00 Bal")
	w.Press("publish", "edit")
	equal(t, "beside a new row", foyerAnnounces(w), "-Kino5 Bal6")
	w.Type("event_lines", "7.12 18:00 Kino\n6.12 18:00 Bal")
	w.Press("publish")
	w.WantText("znów będą na nie zapraszać")
	w.Press("takes_place")
	equal(t, "moved", foyerAnnounces(w), "Bal6 Kino7")
}

func TestAProgrammeThatIsOverIsNotSaidToStayUp(t *testing.T) {
	for last, want := range map[queue.Moment]bool{at(12, 6, 12): true, at(11, 2, 12): false} {
		w := as(t, contenttest.Editor)
		hangIn(w, "gok", "Zima", signage.Content{Kind: signage.Events, Data: signage.Data{Events: []signage.Event{{Title: "Kino", From: last, Until: last}}}})
		w.Edit("Zima")
		w.Type("title", "Wiosna")
		w.Press("save")
		line := i18n.Localize("pl", w.Model.Page().Line.Text)
		equal(t, line, strings.Contains(line, i18n.Localize("pl", phrase.T("editor.earlier_stays"))), want)
	}
}
