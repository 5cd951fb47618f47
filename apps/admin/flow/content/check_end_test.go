package content_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/queue"
	"okienko/office/signage"
)

func TestInDoubtTheFormOffersNoEarlierEnd(t *testing.T) {
	for _, c := range []struct {
		text string
		want []string
	}{
		{"24 listopada od godz. 9.00 zamykamy basen. Naprawa zajmie dwa dni.", []string{"end_week", "end_month"}},
		{"Otwarcie 24 listopada. Lodowisko będzie czynne do wiosny.", nil},
	} {
		w := pastingHeaded(t, signage.Notice, "title", "Basen\n"+c.text)
		w.Press("publish")
		equal(t, c.text, endOffers(w), c.want)

		w.Type("until", "24.11")
		w.Press("publish")
		equal(t, "the end that she has typed", w.Item("Basen").Live.Schedule.Until, onNovember(25, 0))
	}
}

func TestATypedEventEndsNothingBeforeALaterDateOfTheText(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.EndAnswer = ""
	publish(w, "Wystawa", "text", "Czynna do 20 grudnia.", "at", "4.12 18:00")
	equal(t, "published at once", len(w.State.Signage.Items), 0)
	w.Press("end_date0")
	e := w.Item("Wystawa").Live
	equal(t, "event and end", []queue.Moment{e.Content.At, e.Schedule.Until}, []queue.Moment{at(12, 4, 18), at(12, 21, 0)})

	for i, text := range []string{"Zapisy do 1 grudnia.", "Zamiast 18 grudnia.", "Zgodnie z uchwałą z 12 marca.", "Potrwa 2 godziny.", "Kasa czynna w soboty."} {
		title := fmt.Sprint("Koncert ", i)
		publish(w, title, "text", text, "at", "4.12 18:00")
		equal(t, text, w.Item(title).Live.Schedule.Until, at(12, 5, 0))
	}
}

func TestAnEarlierEndThatSheChoseSurvivesACorrection(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Koncert\nGramy 4 grudnia. Zdjęcia odbierzesz do 20 grudnia.")
	w.Press("publish", "end_date1", "edit")
	w.Type("place", "Sala")
	w.Press("publish")
	e := w.Item("Koncert").Live
	equal(t, "place and end", []any{e.Content.Place, e.Schedule.Until}, []any{"Sala", at(12, 5, 0)})
}

func TestAProgrammeIsPublishedWithoutAQuestionAboutItsEnd(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Wyłączenia prądu 2–6.12\n2.12 godz. 8.00 Łazy\n5.12 godz. 9.00 Wola")
	w.Press("publish")
	equal(t, "the kind", w.Item("Wyłączenia prądu 2–6.12").Live.Content.Kind, signage.Events)
}

func TestAnEndThatLeavesItsPeriodBehindIsQuestioned(t *testing.T) {
	for answer, want := range map[string]queue.Moment{"extended_yes": at(12, 14, 0), "extended_no": at(12, 7, 0)} {
		w := as(t, contenttest.Editor)
		publish(w, "Objazd", "at", "1-6.12")
		w.Edit("Objazd")
		w.Type("until", "13.12")
		w.Press("publish", answer)
		e := w.Item("Objazd").Live
		equal(t, answer, []queue.Moment{e.Content.Until, e.Schedule.Until}, []queue.Moment{want, at(12, 14, 0)})
	}
}

func TestAnOrdinaryPasteHasNoNoteAndOneQuestion(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Zebranie wiejskie\nZapraszamy 5 grudnia o godz. 17:00 do świetlicy.")
	equal(t, "a note, and the way back", []bool{hasBlock(w, "pasted"), w.HasControl("as_pasted")}, []bool{false, true})
	w.Press("publish", "end_date0")
	equal(t, "the end", w.Item("Zebranie wiejskie").Live.Schedule.Until, at(12, 6, 0))
}

// TestTheFirstAnswersNeverEndAnItemBeforeItsWords pastes random notices, takes a look if one is offered, and presses
// the first answer to every question.
func TestTheFirstAnswersNeverEndAnItemBeforeItsWords(t *testing.T) {
	sentences := []string{
		"Koncert odbędzie się %d grudnia o godz. 18.00.", "Zapisy trwają do %d.12.", "Od %d grudnia obowiązują nowe stawki.",
		"Brak wody %d.12.2026 r. w godz. 8-14.", "%d.12 Warsztaty", "Dzień ten odpracujemy %d XII.",
	}
	random := rand.New(rand.NewPCG(1, 2))
	for range 40 {
		lines, last := []string{"Komunikat"}, 0
		for range 1 + random.IntN(4) {
			day := 1 + random.IntN(30)
			lines = append(lines, fmt.Sprintf(sentences[random.IntN(len(sentences))], day))
			last = max(last, day)
		}

		text := strings.Join(lines, "\n")
		w := pastingHeaded(t, signage.Notice, "title", text)
		for _, id := range []string{"pasted_look", "publish", "end_date0", "end_day", "end_week", "end_month", "end_none"} {
			if w.HasControl(id) && len(w.State.Signage.Items) == 0 {
				w.Press(id)
			}
		}
		item := w.State.Signage.Items[0]
		if item.Live.Content.Kind == signage.Events { // a programme ends with its last row
			continue
		}
		if end := item.End(item.Live); end != 0 && end <= at(12, last, 0) {
			t.Errorf("%q: got the end %v, want none before %d December", text, end.Time(), last)
		}
	}
}
