package content_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

func endOffers(w *window) (all []string) {
	for _, id := range []string{"end_date0", "end_day", "end_week", "end_month"} {
		if w.HasControl(id) {
			all = append(all, id)
		}
	}
	return all
}

func TestNoStockAnswerEndsATextBeforeItsDate(t *testing.T) {
	for text, want := range map[string][]string{
		"15 lutego 2027 r. upływa termin płatności.": {"end_date0"},
		"Wnioski do 10 grudnia.":                     {"end_date0", "end_month"},
		"Uchwała z dnia 12 marca 2026 r.":            {"end_day", "end_week", "end_month"},
	} {
		w := asking(t, contenttest.Editor)
		publish(w, "Podatek", "text", text)
		equal(t, text, endOffers(w), want)
	}
}

func TestFurtherNoticeIsOfferedNoEndBeforeTheStockAnswers(t *testing.T) {
	for text, want := range map[string]string{
		"Zakaz obowiązuje do odwołania.": "end_none",
		"Kasa jest w pokoju 5.":          "end_day",
	} {
		w := asking(t, contenttest.Editor)
		publish(w, "Woda", "text", text)

		blocks := w.Model.Page().Blocks()
		first := slices.IndexFunc(blocks, func(b page.Block) bool { return strings.HasPrefix(b.ID, "answer:") })
		equal(t, text, blocks[first].ID, "answer:"+want)
	}
}

func TestASecondRangeOfHoursIsNotCutOff(t *testing.T) {
	w := asking(t, contenttest.Editor)
	publish(w, "Beczkowóz", "text", "Przyjedzie 5 grudnia w godz. 8-10 i 12-14.")
	w.Press("end_date0")

	item := w.Item("Beczkowóz")
	if end := item.End(item.Live); end < at(12, 5, 14) {
		t.Errorf("the notice ends at %v, before its last hour", end.Time())
	}
}

func TestALookTakesOnlyASolePeriod(t *testing.T) {
	for text, want := range map[string]string{"Prace 25 listopada.": "25.11.2026", "Prace 25 listopada. Płukanie sieci 30 listopada.": ""} {
		w := pasting(t, signage.Notice, "title", "Brak wody w Łazach. "+text)
		w.Press("pasted_look")
		equal(t, text, fieldValue(w, "at"), want)
	}
}

func TestAWarningIsAskedAboutALaterStart(t *testing.T) {
	for text, want := range map[string]string{
		"Ważność: od godz. 20:00 dnia 23.11.2026 do godz. 09:00 dnia 25.11.2026": "start_yes",
		"Mróz od godz. 22:00.": "start_edit", "Mróz od 25 listopada.": "start_edit",
		"Ważność: od godz. 20:00 dnia 22.11.2026 do godz. 09:00 dnia 25.11.2026": "end_none",
		"Temperatura od 10 stopni mrozu.":                                        "end_none", "Mróz do 25 listopada.": "end_none",
	} {
		w := asking(t, contenttest.Editor)
		begin(w, signage.Warnings)
		w.Type("title", "Mróz", "text", text)
		w.Pick("level", "Pierwszy")
		w.Press("publish")
		equal(t, text, w.HasControl(want), true)
		if want == "start_yes" {
			w.Press(want)
			equal(t, "its start", w.Item("Mróz").Live.Content.Data.Warnings[0].From, onNovember(23, 20))
		}
	}
}

func TestWhichWordsCloseTheOffice(t *testing.T) {
	for text, want := range map[string]bool{
		"W poniedziałek 28 grudnia Urząd Gminy będzie nieczynny.": true, "Urząd Miejski w Lipowie 28 grudnia jest zamknięty.": true,
		"The office will be closed on 28 December.": true, "28 грудня установа не працює.": true,

		"28 grudnia kasa urzędu nieczynna.": false, "PSZOK nieczynny 28 grudnia.": false, "Droga zamknięta 28 grudnia.": false,
		"Urząd Gminy informuje, że 28 grudnia kasa będzie nieczynna.": false, "Urząd Stanu Cywilnego nieczynny 28 grudnia.": false,
		"Urząd nieczynny 27 grudnia.": false, "Urząd nieczynny w soboty.": false,
	} {
		w := atTownHall(t, manager)
		w.EndAnswer = ""
		publish(w, "Komunikat", "text", text)
		if got := w.HasControl("closed_yes"); got != want {
			t.Errorf("%s: got %v, want %v", text, got, want)
		}
	}
}

func TestTheAnswersAboutAClosure(t *testing.T) {
	w := atTownHall(t, manager)
	publish(w, "Urząd nieczynny 28 grudnia")
	w.Press("publish", "closed_yes", "changes", "apply")
	equal(t, "entries", entriesOf(w), []string{"closed [] [{2026-12-28 2026-12-28}] - "})

	w = atTownHall(t, manager)
	publish(w, "Urząd nieczynny 28 grudnia")
	w.Press("closed_no")
	equal(t, "closes", w.Item("Urząd nieczynny 28 grudnia").Live.Content.Closes, false)
	w.Press("edit", "publish")
	equal(t, "asked again", w.HasControl("closed_no"), false)
}

func TestTheDayIsWrittenInPlaceOfTomorrow(t *testing.T) {
	for text, want := range map[string]string{
		"Jutro kasa nieczynna.": "We wtorek, 24 listopada kasa nieczynna.", "Od jutra objazd.": "Od 24 listopada objazd.",
		"Jutro, 24 listopada, targ.": "We wtorek, 24 listopada, targ.", "Most otwarto wczoraj.": "Most otwarto w niedzielę, 22 listopada.",

		"Wykład „Dziś i jutro Europy”": "", "Działa do dziś.": "", "Stan na dzień dzisiejszy.": "", "Zapisz się już dziś!": "",
		"Razem po lepsze jutro.": "", "Szkoła jutra.": "",
	} {
		w := asking(t, contenttest.Editor)
		publish(w, "Komunikat", "text", text, "until", "30.11")
		equal(t, text+": asked", w.HasControl("relative_no"), want != "")
		if want != "" {
			w.Press("publish", "relative_yes")
			text = want
		}
		equal(t, "the text", w.Item("Komunikat").Live.Content.Text.PL, text)
	}
}

func TestTheEditorRewordsTomorrowsEventHerself(t *testing.T) {
	w := asking(t, contenttest.Editor)
	publish(w, "Komunikat", "text", "Zapraszamy na jutrzejszą sesję.", "until", "30.11")

	equal(t, "offers to write the day", w.HasControl("relative_yes"), false)
	equal(t, "offers to edit the text", w.HasControl("relative_edit"), true)
}

func TestTodayMayStayOnItsOwnDay(t *testing.T) {
	for _, day := range []string{"23.11", "27.11"} {
		w := asking(t, contenttest.Editor)
		publish(w, "Dziś targ", "from", day, "until", day)
		equal(t, day, len(w.State.Signage.Items), 1)
	}
	w := asking(t, contenttest.Editor)
	publish(w, "Jutro targ", "from", "26.11", "until", "27.11")
	equal(t, "guessed, and left to her", []bool{w.HasControl("relative_yes"), w.HasControl("relative_edit")}, []bool{false, true})
	w.Press("relative_no")
	equal(t, "items", len(w.State.Signage.Items), 1)
}

func TestPublishingStopsAtTheOldDayAndAButtonWritesTheNewOne(t *testing.T) {
	for text, want := range map[string]string{
		"Wnioski do 15 grudnia.": "Wnioski do 22 grudnia.", "Do 15.12.2026 r.": "Do 22.12.2026 r.",
		"Do wtorku 15 grudnia.": "Do wtorku 15 grudnia.", "Nabór 1–15 grudnia.": "Nabór 1–15 grudnia.",
	} {
		w := asking(t, contenttest.Editor)
		publish(w, "Nabór", "text", text, "until", "15.12")
		w.Edit("Nabór")
		w.Type("until", "22.12")
		w.Press("publish")
		equal(t, "stopped", strings.Contains(w.Text(), "Jeszcze nie wysłano"), true)
		w.Press("old_words:pl", "publish")
		e := w.Item("Nabór").Live
		equal(t, text, []any{e.Content.Text.PL, e.Schedule.Until}, []any{want, at(12, 23, 0)})
	}
}

func TestTonightIsNotQuestionedIfTheItemEndsByMorning(t *testing.T) {
	for _, c := range []struct {
		text, end    string
		wantQuestion bool
	}{
		{"Dziś w nocy spadnie ciśnienie.", "24.11 6:00", false},
		{"Dziś w nocy spadnie ciśnienie.", "24.11 15:00", true},
		{"Dziś spadnie ciśnienie.", "24.11 6:00", true},
		{"Jutro w nocy spadnie ciśnienie.", "24.11 6:00", true},
	} {
		w := as(t, contenttest.Editor)
		w.EndAnswer = ""
		publish(w, "Woda", "text", c.text, "until", c.end)
		equal(t, c.text+" "+c.end, w.HasControl("relative_no"), c.wantQuestion)
	}
}
