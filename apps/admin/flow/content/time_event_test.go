package content_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func readBack(w *window, id string) string {
	b, _ := w.Model.Page().Block(id)
	return b.Hint.Literal
}

// The window opens on Monday, 23 November 2026.
func TestAPeriodIsReadBackInFull(t *testing.T) {
	for _, kind := range []signage.Kind{signage.Notice, signage.Outage} {
		w := as(t, contenttest.Editor)
		begin(w, kind)
		w.Type("title", "Ferie")
		for typed, want := range map[string]string{
			"od 4.01 do odwołania":      "Początek: poniedziałek, 4 stycznia 2027, do odwołania.",
			"od 22.11 do odwołania":     "Początek: niedziela, 22 listopada 2026, do odwołania. Początek już minął.",
			"do odwołania":              "Do odwołania.",
			"20.11":                     "Piątek, 20 listopada 2026. Ten termin już minął.",
			"jutro 8-14":                "Wtorek, 24 listopada 2026, 8:00–14:00.",
			"4-8 stycznia, godz. 18.00": "Poniedziałek, 4 stycznia 2027 – piątek, 8 stycznia 2027, codziennie od 18:00.",
			"":                          "",
		} {
			w.Type("at", typed)
			equal(t, string(kind)+" "+typed, readBack(w, "at"), want)
		}
	}
}

func TestEveryOtherDateIsReadBackToo(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Zapisy", "from", "22.11", "until", "sobota")
	from, until := readBack(w, "from"), readBack(w, "until")
	w.Press("part_when")
	w.Type("except", "26.11")
	equal(t, "dates", []string{from, until, readBack(w, "except")},
		[]string{"niedziela, 22 listopada 2026", "sobota, 28 listopada 2026, 24:00", "czwartek, 26 listopada 2026"})
}

func TestANoticeWithoutAnEndStaysAfterItsFirstDay(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Nowe stawki", "at", "od jutra")
	w.Advance(72 * time.Hour)
	equal(t, "on the screen", w.ShownTitle("foyer"), "Nowe stawki")
}

func TestAnEventAtMidnightKeepsItsTime(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Events)
	w.Type("title", "Sylwester")
	w.Type("event_lines", "1.12 0:00 Lasery")
	w.Press("publish")
	equal(t, "event", w.Item("Sylwester").Live.Content.Data.Events, []signage.Event{{Title: "Lasery", From: at(12, 1, 0), Until: at(12, 1, 0)}})
}

func TestAWrongWeekdayIsNamed(t *testing.T) {
	for _, typed := range []string{"środa 7 stycznia", "w środę, 7.01 o 18", "od poniedziałku 4.01 do piątku 7.01.2027"} {
		w := as(t, contenttest.Editor)
		publish(w, "Koncert", "at", typed)
		w.WantText("7 stycznia 2027 to czwartek")
	}
}

func TestARefusedPeriodLeavesNoDateInThePreview(t *testing.T) {
	w := as(t, contenttest.Editor)
	begin(w, signage.Notice)
	w.Type("title", "Ferie", "at", "11-22 stycznia", "at", "11-22 stycznia, pn")
	w.Advance(time.Second)
	c := w.Draws[len(w.Draws)-1].Slide.Content
	equal(t, "preview", []any{c.MainTitle(), c.At == 0, c.Until == 0}, []any{"Ferie", true, true})
}

func TestADateThatIsNotUnderstoodIsShownAsTypedUntilItsLastDay(t *testing.T) {
	w := asking(t, contenttest.Editor)
	for _, typed := range []string{"teraz", "16 i 17 stycznia", "do końca stycznia", "w każdy wtorek o 17", "wtorki 17-18", "w soboty o 10", "Tuesdays 17-18", "по суботах"} {
		publish(w, typed, "at", typed)
		equal(t, typed+": the field asked for", w.Model.Page().Focus, "until")
		w.Type("until", "31.12")
		w.Press("publish")
		e := w.Item(typed).Live
		equal(t, "words and end", []any{e.Content.Timing.AsTyped, e.Schedule.Until}, []any{typed, at(12, 32, 0)})
	}
	publish(w, "Remont", "at", "od środy do soboty")
	equal(t, "the end of a date that is understood", w.Item("Remont").Live.Schedule.Until, at(11, 29, 0))
}
