package content_test

import (
	"strings"
	"testing"

	"okienko/office/signage"
)

const cashDeskHours = "\nData\tGodziny\n27 listopada\t8.00 - 12.00\n4 grudnia\t8.00 - 13.00\n11 grudnia\t8.00 - 14.00"

func TestATableIsNotEndedBeforeItsDates(t *testing.T) {
	for footnote, lastDay := range map[string]int{"": 11, "\n* Dodatkowy dyżur 18 grudnia.": 18} {
		w := pastingHeaded(t, signage.Notice, "text", "Kasa po 25 listopada"+cashDeskHours+footnote)
		w.Press("publish")
		equal(t, "answers", endOffers(w), []string{"end_date0", "end_month"})
		w.Press("end_date0")
		equal(t, "the end", w.State.Signage.Items[0].Live.Schedule.Until, at(12, lastDay+1, 0))
	}
}

func TestCellsAmongLongParagraphsLoseNoWord(t *testing.T) {
	remark := "\nKasa przyjmuje wtedy tylko wpłaty gotówką, ponieważ terminal będzie w naprawie."
	for remarks, want := range map[int]signage.Kind{1: signage.Table, 9: signage.Notice} {
		w := pastingHeaded(t, signage.Notice, "text", "Kasa w grudniu"+cashDeskHours+strings.Repeat(remark, remarks)+"\nDziękujemy za cierpliwość.")
		w.Press("publish", "end_date0")
		c := w.State.Signage.Items[0].Live.Content
		equal(t, "the kind", c.Kind, want)
		equal(t, "the last words stay", strings.HasSuffix(c.Text.PL+c.Footnote.PL, "za cierpliwość."), true)
	}
}

func TestABusTimeLeavesTheShortAnswers(t *testing.T) {
	for _, isText := range []bool{false, true} {
		w := pastingHeaded(t, signage.Notice, "text", "Dowóz\n"+pastedCells)
		if isText {
			keepAsPasted(w)
		}
		w.Press("publish")
		equal(t, "answers", endOffers(w), []string{"end_day", "end_week", "end_month"})
	}
}

func TestAParagraphAboveCellsStaysWholeInTheText(t *testing.T) {
	const paragraph = "W najbliższych tygodniach kasa w budynku przy Rynku będzie w piątki czynna krócej niż zwykle. " +
		"Jest to skutek wymiany okien na całym parterze.\nW tym czasie kasa pracuje w godzinach:"
	w := pasting(t, signage.Notice, "text", paragraph+cashDeskHours)
	equal(t, "title and focus", []string{fieldValue(w, "title"), w.Model.Page().Focus}, []string{"", "title"})
	equal(t, "text", strings.Fields(fieldValue(w, "text")), strings.Fields(paragraph))
}

func TestALookDoesNotTakeARangeForOneOfItsDays(t *testing.T) {
	w := pasting(t, signage.Notice, "title", "Remont sieci od 24 do 30 listopada. 26 listopada nie będzie wody.")
	w.Press("pasted_look")
	equal(t, "the date", fieldValue(w, "at"), "")
}

func TestAClosureDoesNotTakeARangeForOneOfItsDays(t *testing.T) {
	w := atTownHall(t, manager)
	w.EndAnswer = ""
	publish(w, "Komunikat", "text", "Od 21 do 31 grudnia pracujemy krócej. 28 grudnia urząd będzie nieczynny.")
	equal(t, "asked about the whole range", w.HasControl("closed_yes"), false)
}

func TestOneButtonLeavesOutTheDateOfPosting(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "text", "Zbiórka opon\n20.11.2026\nZbiórka opon\nOpony przyjmuje PSZOK.")
	equal(t, "before", fieldValue(w, "text"), "20.11.2026\nZbiórka opon\nOpony przyjmuje PSZOK.")
	w.Press("pasted_frame")
	equal(t, "after", shownIn(w, "title", "text"), []string{"Zbiórka opon", "Opony przyjmuje PSZOK."})
}
