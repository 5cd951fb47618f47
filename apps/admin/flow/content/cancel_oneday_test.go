package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

// cancellingYoga returns a window at the form that cancels an invitation without an end.
func cancellingYoga(t *testing.T) *window {
	w := as(t, contenttest.Editor)
	hangIn(w, "gok", "Joga", signage.Content{Kind: signage.Notice, Text: signage.Text{PL: "W każdy czwartek o 18:00."}})
	w.Pick("items", "Joga")
	w.Press("call_off")
	return w
}

func TestCancellingSaysWhenAnItemWithoutAnEndWillDisappear(t *testing.T) {
	w := cancellingYoga(t)
	_, afterColon, _ := strings.Cut(w.Text(), "zniknie na stałe: ")
	promised, _, _ := strings.Cut(afterColon, ".")
	w.WantText("„Joga” nie ma daty końca")

	w.Press("mark")
	w.WantText("Ekrany informują o tym do " + promised + ".")
}

func TestOneEveningIsCancelledAndTheInvitationStays(t *testing.T) {
	w := cancellingYoga(t)
	w.Press("one_day")
	equal(t, "it still warns of an end", strings.Contains(w.Text(), "zniknie na stałe"), false)
	for _, wrong := range []string{"kiedyś", "1.01.2020", ""} {
		w.Type("day", wrong)
		w.Press("mark")
		w.WantText("Wpisz jeden dzień")
	}

	w.Type("day", "jutro")
	w.Press("mark")
	w.WantText("Odwołano tylko jeden dzień", "Dotyczy tylko dzisiejszego dnia")
	equal(t, "today", foyerAnnounces(w), "Joga")
	w.Advance(day)
	equal(t, "on the day", foyerAnnounces(w), "-Joga")
	w.Advance(30 * day)
	equal(t, "a month later", foyerAnnounces(w), "Joga")
}

func TestACancelledDayIsUndoneOrRestored(t *testing.T) {
	w := cancellingYoga(t)
	w.Press("one_day", "mark", "undo")
	equal(t, "undone", foyerAnnounces(w), "Joga")

	w.Press("call_off", "one_day", "mark", "reinstate", "mark")
	equal(t, "restored", foyerAnnounces(w), "Joga")

	w.Press("undo", "undo_publish")
	equal(t, "restoring undone", foyerAnnounces(w), "-Joga")
	w.Advance(day)
	equal(t, "the next day", foyerAnnounces(w), "Joga")
}

func TestOneDayIsOfferedOnlyForAnInvitationWithoutAnEnd(t *testing.T) {
	w := withPlay(t)
	w.Press("call_off")
	equal(t, "for a dated event", w.HasControl("one_day"), false)
}

func TestCancellingListsOnlyRelatedItems(t *testing.T) {
	w := as(t, contenttest.Editor)
	for title, text := range map[string]string{
		"Uwaga, dziki": "Nie dokarmiaj ich.", "Kasa": "Pokój 5, czynna do 12.", "Parking": "5 grudnia będzie zamknięty.", "Bilety": "Na koncert w kasie.",
	} {
		hangIn(w, "gok", title, signage.Content{Kind: signage.Notice, Text: signage.Text{PL: text}})
	}
	picture := []signage.Media{{File: signage.File{Sum: strings.Repeat("a", 64), Size: 1}, Width: 8, Height: 8}}
	hangIn(w, "gok", "Bezpieczny senior", signage.Content{Kind: signage.Picture, Media: picture})
	publish(w, "Wigilia", "at", "20.12")
	publish(w, "Zebranie wiejskie", "at", "5.12 12:00")
	publish(w, "Uwaga, koncert", "at", "5.12 12:00")

	w.Press("call_off")
	equal(t, "beside the concert", untickedIn(w, "others"), []string{"Bilety"})

	w.Press("back")
	w.Pick("items", "Bezpieczny senior")
	w.Press("call_off")
	equal(t, "beside the poster", len(untickedIn(w, "others")), 0)
}

func TestWordsOfInvitationRelateNoItems(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Klub Seniora zaprasza", "at", "15.12 16:00")
	publish(w, "Serdecznie zapraszamy", "at", "5.12 10:00")
	publish(w, "Bilety na koncert", "at", "1.12")
	text := signage.Text{PL: "Serdecznie zapraszamy do dużej sali."}
	hangIn(w, "gok", "Koncert", signage.Content{Kind: signage.Notice, Text: text, At: at(12, 5, 18)})

	w.Pick("items", "Koncert")
	w.Press("call_off")
	equal(t, "beside the concert", untickedIn(w, "others"), []string{"Bilety na koncert"})
}

func TestARowWithTheSameTitleAndTimeIsListedFirstAndUnticked(t *testing.T) {
	w := as(t, contenttest.Editor)
	rows := []signage.Event{
		{Title: "Próba: koncert noworoczny", From: at(12, 5, 10), Until: at(12, 5, 10)},
		{Title: "Koncert Noworoczny", From: at(12, 5, 18), Until: at(12, 5, 18)},
	}
	hangIn(w, "gok", "Zima", signage.Content{Kind: signage.Events, Data: signage.Data{Events: rows}})
	publish(w, "Koncert noworoczny", "at", "5.12 18:00")

	w.Press("call_off")
	equal(t, "offered", untickedIn(w, "others"), []string{"Koncert Noworoczny", "Próba: koncert noworoczny"})
}

func TestAWeeklyClassIsNotRelatedToEveryEventOfItsWeekday(t *testing.T) {
	w := as(t, contenttest.Editor)
	for title, text := range map[string]string{
		"Joga": "W każdą sobotę o 18:00.", "Szachy": "Gramy w soboty.", "Parking": "W sobotę będzie zamknięty.",
	} {
		hangIn(w, "gok", title, signage.Content{Kind: signage.Notice, Text: signage.Text{PL: text}})
	}
	publish(w, "Koncert", "at", "5.12 12:00") // a Saturday

	w.Press("call_off")
	equal(t, "beside the concert", len(untickedIn(w, "others")), 0)

	w.Press("back")
	w.Pick("items", "Joga")
	w.Press("call_off")
	equal(t, "beside the class", len(untickedIn(w, "others")), 0)
}
