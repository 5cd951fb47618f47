package content_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
)

func TestAPostponedPlayLeadsToItsRow(t *testing.T) {
	w := withPlay(t)
	w.Press("call_off")
	w.Pick("others", "Pinokio")
	w.Press("mark", "edit")
	w.Type("at", "9.12 12:00")
	w.Press("publish", "takes_place")
	w.WantText("Wcześniej było: Spektakl · 5 grudnia, 12:00")
	w.Advance(day)
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Pick("items", "Spektakl")
	equal(t, "offered", untickedIn(w, "old_day"), []string{"Pinokio dla dzieci"})
	w.Pick("old_day", "Pinokio")
	w.Type("event_lines", "9.12 12:00 Pinokio dla dzieci\n5.12 18:00 Kino")
	w.Press("publish")
	w.WantText("5 grudnia, 12:00", "Po zmianie: Pinokio dla dzieci · 9 grudnia, 12:00")
	w.Press("takes_place")
	equal(t, "shown", foyerAnnounces(w), "Afisz Kino5 Pinokio9 Spektakl Wigilia")
	w.Advance(at(12, 6, 12).Since(w.Now))
	w.SignIn(contenttest.Editor)
	w.Pick("items", "Spektakl")
	equal(t, "offered after the old day", w.HasControl("old_day"), false)
}

func TestWhichChangesOfferTheOldDay(t *testing.T) {
	const plays = "5.12 12:00 Pinokio dla dzieci\n12.12 12:00 Pinokio dla dzieci\n"
	for _, c := range []struct {
		name, item, field, text string
		want                    []string
	}{
		{"another hour", "Spektakl", "at", "5.12 13:00", []string{"Pinokio dla dzieci"}},
		{"a moved row", "Zima", "event_lines", "6" + plays[1:] + "5.12 18:00 Kino", []string{"Spektakl"}},
		{"another event of that day", "Zima", "event_lines", plays + "6.12 18:00 Kino", nil},
		{"a new title", "Spektakl", "title", "Teatr", nil},
		{"a renamed row", "Zima", "event_lines", plays + "5.12 18:00 Film", nil},
		{"an added row", "Zima", "event_lines", plays + "5.12 18:00 Kino\n6.12 18:00 Kino", nil},
		{"a removed row", "Zima", "event_lines", plays, nil},
	} {
		w := withPlay(t)
		w.Edit(c.item)
		w.Type(c.field, c.text)
		w.Press("publish")
		equal(t, c.name+": at the list", w.HasControl("items"), true)
		equal(t, c.name, untickedIn(w, "old_day"), c.want)
	}
}

func TestASubmittedDateOffersTheOldDayAndChangesNothing(t *testing.T) {
	w := withPlay(t)
	w.SignIn(contenttest.Author)
	w.Edit("Spektakl")
	w.Type("at", "9.12")
	w.Press("submit")
	w.Pick("old_day", "Pinokio")
	w.Type("event_lines", "9.12 12:00 Pinokio dla dzieci")
	w.Press("submit")
	equal(t, "shown", foyerAnnounces(w), nothingCancelled)
}

func TestRestoringTicksOnlyWhatWasCancelledTogether(t *testing.T) {
	w := withPlay(t)
	w.Pick("items", "Kino")
	w.Press("call_off")
	w.Pick("others", "Afisz")
	w.Press("mark")
	w.Advance(time.Second)
	w.Pick("items", "Spektakl")
	w.Press("call_off")
	w.Pick("others", "Pinokio")
	w.Press("mark", "reinstate")
	equal(t, "unticked", untickedIn(w, "others"), []string{"Afisz"})
}

func TestTheOldDayLeavesOutUnrelatedNotices(t *testing.T) {
	for text, want := range map[string]bool{
		"Znaleziono klucze.": false, "W każdą środę 16:30": false, "Zapisy do 15.12": false,
		"Każde spotkanie jest otwarte.": false, "Wnioski do 5 grudnia": false, "Zapraszamy w sobotę": false,
		"Autografy po spotkaniu z autorem": true, "Spotkanie 5 grudnia": true, "Spotkanie 05.12": true,
	} {
		w := as(t, contenttest.Editor)
		publish(w, "Inne", "text", text)
		publish(w, "Spotkanie z autorem", "at", "5.12 18:00")
		w.Edit("Spotkanie")
		w.Type("at", "12.12 17:00")
		w.Press("publish")
		equal(t, text, w.HasControl("old_day"), want)
	}
}

func TestTheOldDayLeavesOutAnUnrelatedPoster(t *testing.T) {
	for _, c := range []struct {
		file, until string
		want        bool
	}{{"Koncert.jpg", "28.11", false}, {"Koncert.jpg", "20.12", false}, {"Afisz.jpg", "5.12", true}, {"Spotkanie.jpg", "28.11", true}} {
		w := as(t, contenttest.Editor)
		drop(w, c.file)
		w.Type("until", c.until)
		w.Press("publish")
		publish(w, "Spotkanie z autorem", "at", "5.12 18:00")
		w.Edit("Spotkanie z autorem")
		w.Type("at", "5.12 17:00")
		w.Press("publish")
		equal(t, c.file, w.HasControl("old_day"), c.want)
	}
}

func TestANewHourLeadsOnlyToTheSameEvent(t *testing.T) {
	const invitation = "Zebranie wiejskie odbędzie się 5 grudnia w świetlicy przy ul. Szkolnej 3."
	w := as(t, contenttest.Editor)
	publish(w, "Stypendium szkolne", "text", "Wnioski przyjmujemy w pokoju 4.")
	publish(w, "Wiejskie zebranie", "text", invitation)
	publish(w, "Zebranie w Lipowie", "text", invitation, "at", "5.12 17:00")
	w.Edit("Zebranie w Lipowie")
	w.Type("at", "5.12 18:00")
	w.Press("publish")
	equal(t, "offered", untickedIn(w, "old_day"), []string{"Wiejskie zebranie"})
}
