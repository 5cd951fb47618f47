package content_test

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/queue"
	"okienko/office/signage"
)

const (
	pastedProgramme = "7.12, 16:00 Warsztaty\n11.12, 18:00 Koncert\n15.12, 12:00 Teatrzyk"
	pastedOutage    = "UWAGA!!! W dniu 25.11.2026 r. (środa) w godz. 8:00 - 14:00 nastąpi PRZERWA W DOSTAWIE WODY\nŁazy: ul. Polna"
	pastedWarning   = "Silny wiatr\nOstrzeżenie drugiego stopnia, ważne od godz. 18:00 dnia 23.11.2026 do godz. 6:00 dnia 24.11.2026. Nie parkuj pod drzewami."
)

// pasting opens a new item, and pastes a text into one of its fields. A title joins the lines.
func pasting(t *testing.T, k signage.Kind, field, text string) *window {
	w := as(t, contenttest.Editor)
	w.EndAnswer = ""
	if k == signage.Notice {
		w.Press("new")
	} else {
		begin(w, k)
	}
	w.Clipboard = content.Pasted{Text: text}
	if field == "title" {
		text = strings.ReplaceAll(text, "\n", " ")
	}
	w.Type(field, text)
	return w
}

// pastingHeaded is like pasting for a text whose first line the user then takes as the title.
func pastingHeaded(t *testing.T, k signage.Kind, field, text string) *window {
	t.Helper()
	w := pasting(t, k, field, text)
	w.Press("first_line")
	return w
}

// keepAsPasted goes back to the whole pasted text, which has no title, and types one.
func keepAsPasted(w *window) {
	w.Press("as_pasted")
	w.Type("title", "Komunikat")
}

func onNovember(day, hour int) queue.Moment {
	return queue.At(time.Date(2026, 11, day, hour, 0, 0, 0, contenttest.Zone))
}

func fieldValue(w *window, id string) string {
	b, _ := w.Model.Page().Block(id)
	return b.Value
}

func TestPastedDatedLinesBecomeAProgramme(t *testing.T) {
	for _, k := range []signage.Kind{signage.Notice, signage.Events} {
		for _, field := range []string{"title", "text"} {
			w := pastingHeaded(t, k, field, "Grudzień w GOK\n"+pastedProgramme+"\nWstęp wolny.")
			w.Press("publish")
			c := w.Item("Grudzień w GOK").Live.Content
			equal(t, string(k)+" "+field, []any{c.Kind, len(c.Data.Events), c.Text.PL}, []any{signage.Events, 3, "Wstęp wolny."})
		}
	}
}

func TestOneClickGivesTheTextAsPasted(t *testing.T) {
	for text, offers := range map[string][]string{pastedProgramme: nil, pastedOutage: {"pasted_look"}, pastedWarning: {"pasted_look"}} {
		w := pasting(t, signage.Notice, "title", text)
		w.Press(offers...)
		w.EndAnswer = "end_month"
		keepAsPasted(w)
		w.Press("publish")
		c := w.Item("Komunikat").Live.Content
		equal(t, text, []any{c.Kind, c.Text.PL, len(c.Data.Events) + len(c.Data.Warnings)}, []any{signage.Notice, text, 0})
	}
}

func TestTheWayBackNeverUndoesHerOwnWords(t *testing.T) {
	w := pasting(t, signage.Notice, "title", pastedOutage)
	w.Type("text", "Beczkowóz stanie przy szkole.")
	w.Press("pasted_look")
	equal(t, "way back, and the date that she has deleted", []any{w.HasControl("as_pasted"), fieldValue(w, "at")}, []any{false, ""})
}

func TestAPastedOutageTakesItsLookAndDate(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Brak wody w Łazach\nPrace zaplanowano na 25 listopada.")
	w.Press("pasted_look", "publish")
	e := w.Item("Brak wody w Łazach").Live
	equal(t, "look and date", []any{e.Content.Kind, e.Content.Topic, e.Content.Until, e.Schedule.Until}, []any{signage.Outage, signage.Water, onNovember(26, 0), onNovember(26, 0)})
}

func TestAPastedWarningKeepsItsLevelAndHours(t *testing.T) {
	for k, offers := range map[signage.Kind][]string{signage.Notice: {"pasted_look", "publish"}, signage.Warnings: {"publish", "start_yes"}} {
		w := pastingHeaded(t, k, "title", pastedWarning)
		w.Press(offers...)
		got := w.Item("Silny wiatr").Live.Content.Data.Warnings[0]
		equal(t, string(k), []any{got.Title.PL, got.Level, got.From, got.Until}, []any{"Silny wiatr", signage.Orange, onNovember(23, 18), onNovember(24, 6)})
	}
}

func TestAPastedDateEndsNothingUntilItIsTaken(t *testing.T) {
	const text = "Zagłosuj na projekty do 29 listopada!"
	w := pasting(t, signage.Notice, "title", text)
	w.Press("publish")
	equal(t, "asked until when", w.HasControl("end_week"), true)

	w.Press("end_date0")
	e := w.Item(text).Live
	equal(t, "event and end", []queue.Moment{e.Content.At, e.Schedule.Until}, []queue.Moment{0, onNovember(30, 0)})
}

func TestATakenDateIsNotSaidTwice(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Brak wody\n26\u00a0listopada, godz. 18.00")
	w.Press("pasted_look", "publish", "end_week")
	c := w.Item("Brak wody").Live.Content
	equal(t, "date and text", []any{c.At, c.Text.PL}, []any{onNovember(26, 18), ""})
}

func TestAPasteLeavesTheTitleEmptyWithTheCursorInIt(t *testing.T) {
	for _, c := range []struct {
		kind   signage.Kind
		text   string
		offers []string
	}{
		{signage.Notice, "WÓJT GMINY LIPOWO\nogłasza nabór wniosków.", nil},
		{signage.Notice, pastedProgramme, nil},
		{signage.Notice, "Dowóz\n" + pastedCells, nil},
		{signage.Notice, weekHours, nil},
		{signage.Notice, pastedOutage, []string{"pasted_look"}},
		{signage.Notice, pastedWarning, []string{"pasted_look"}},
		{signage.Outage, pastedOutage, nil},
		{signage.Warnings, pastedWarning, nil},
		{signage.Events, pastedProgramme, nil},
	} {
		for _, field := range []string{"title", "text"} {
			w := pasting(t, c.kind, field, c.text)
			w.Press(c.offers...)
			equal(t, c.text+" in "+field, []string{fieldValue(w, "title"), w.Model.Page().Focus}, []string{"", "title"})

			w.Press("publish")
			w.WantText("Wpisz tytuł.")
		}
	}
}

func TestOneButtonMovesTheFirstLineIntoTheTitle(t *testing.T) {
	const text = "Zbiórka opon.\nOpony przyjmuje PSZOK."
	w := pasting(t, signage.Notice, "text", text)
	equal(t, "as pasted", fieldValue(w, "text"), text)

	w.Press("first_line")
	equal(t, "title and text", shownIn(w, "title", "text"), []string{"Zbiórka opon", "Opony przyjmuje PSZOK."})
	equal(t, "offered again", w.HasControl("first_line"), false)

	w.Press("as_pasted")
	equal(t, "after going back", shownIn(w, "title", "text"), []string{"", text})

	w = pasting(t, signage.Notice, "text", strings.Repeat("Stawki się zmieniają. ", 8)+"\nWójt")
	equal(t, "offered for a paragraph", w.HasControl("first_line"), false)
}

func TestATitleThatIsPastedAloneStaysTheTitle(t *testing.T) {
	w := pasting(t, signage.Notice, "title", "Brak wody w Łazach")
	w.Press("pasted_look")
	equal(t, "title and text", shownIn(w, "title", "text"), []string{"Brak wody w Łazach", ""})
}

func TestHerOwnTitleStaysAboveAPastedText(t *testing.T) {
	const text = "Kasa jest nieczynna. Przepraszamy."
	w := as(t, contenttest.Editor)
	w.Clipboard.Text = text
	w.Press("new")
	w.Type("title", "Kasa", "text", text)
	equal(t, "title, text and note", []any{fieldValue(w, "title"), fieldValue(w, "text"), w.HasControl("pasted")}, []any{"Kasa", text, false})
}

func TestRowsPastedIntoATablesTitleBecomeItsRows(t *testing.T) {
	w := pastingHeaded(t, signage.Table, "title", "Cennik\nBilet; Cena\nNormalny; 20 zł\nUlgowy; 12 zł")
	w.Press("publish", "end_week")
	equal(t, "rows", len(w.Item("Cennik").Live.Content.Data.Table.Rows), 2)
}

func TestWhatCannotBeReadStaysInTheFormWithItsCause(t *testing.T) {
	const wrongWeekday = pastedProgramme + "\npiątek 19.12 Jarmark"
	for _, k := range []signage.Kind{signage.Notice, signage.Events} {
		w := pasting(t, k, "title", wrongWeekday)
		w.WantText("Dzień tygodnia nie pasuje", "piątek 19.12 Jarmark", "15.12, 12:00 Teatrzyk")
	}
	long := strings.Repeat("Kasa jest nieczynna. ", 200)
	w := pastingHeaded(t, signage.Notice, "text", "Kasa\n"+long)
	text, _ := w.Model.Page().Block("text")
	equal(t, "text and fault", []string{text.Value, text.Error.Key}, []string{strings.TrimSpace(long), "editor.fault.too_long"})
}

func TestSentencesPastedIntoTheTitleGoToTheText(t *testing.T) {
	for _, text := range []string{
		"Wnioski o zwrot podatku akcyzowego przyjmujemy do 20 października 2026 r. w pokoju 7. Prosimy dołączyć faktury.",
		"Kasa jest dziś nieczynna.",
		"Kasa jest nieczynna. Przepraszamy!",
		"Wnioski o zwrot podatku akcyzowego przyjmujemy w pokoju 7 do 20 grudnia 2026 r.",
	} {
		w := pasting(t, signage.Notice, "title", text)
		equal(t, "title and text", shownIn(w, "title", "text"), []string{"", text})
		equal(t, text+": cursor and button", []any{w.Model.Page().Focus, w.HasControl("first_line")}, []any{"title", true})

		w.Type("title", text)
		equal(t, "pasted again, above the text", shownIn(w, "title", "text"), []string{text, text})
	}
}

func TestAPastedHeadlineIsNoSentence(t *testing.T) {
	for _, title := range []string{
		"Zbiórka opon.", "Uwaga! Zmiana godzin pracy kasy", "Remont ul. Polnej w Łazach",
		"Harmonogram odbioru odpadów na 2027 r.", "25. Finał Wielkiej Orkiestry", "Czy masz już nowy dowód?",
	} {
		equal(t, "title and text", shownIn(pasting(t, signage.Notice, "title", title), "title", "text"), []string{title, ""})
	}
}
