package content_test

import (
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

// correcting publishes a notice with a date and a text, and opens it again.
func correcting(t *testing.T, date, text string) *window {
	t.Helper()
	w := as(t, contenttest.Editor)
	publish(w, "Zebranie", "text", text, "at", date)
	w.Edit("Zebranie")
	return w
}

func TestCorrectedWordsOfferTheSameDate(t *testing.T) {
	for _, c := range []struct{ date, was, is, want string }{
		{"5.12 17:00", "Zapraszamy 5 grudnia o godz. 17:00.", "Zapraszamy 5 grudnia o godz. 18:00.", "5.12.2026 18:00"},
		{"5.12 17:00", "W sobotę o 17 w świetlicy", "W sobotę o 18.30 w świetlicy", "5.12.2026 18:30"},
		{"5.12 17:00", "5.12 o 17.00", "Nowy termin: 12.12 o 16.00", "12.12.2026 16:00"},
		{"5.12 17:00", "Początek o 17:00", "Początek o 18:00 zamiast o 17:00", "5.12.2026 18:00"},
		{"5.12 18:00", "Wejście od 17:30, początek o 18:00", "Wejście od 18:30, początek o 19:00", "5.12.2026 19:00"},
		{"5.12 8:00-14:00", "5 grudnia w godz. 8.00-14.00", "5 grudnia w godz. 8.00-16.00", "5.12.2026 8:00–16:00"},
		{"5.12 8:00-14:00", "Od godz. 8 do 14", "Od godz. 8 do 15", "5.12.2026 8:00–15:00"},
		{"5-6.12", "Jarmark 5–6 grudnia", "Jarmark 5–7 grudnia", "5.12.2026 – 7.12.2026"},
		{"5.12 17:00-19:00", "Początek o 17:00", "Początek o 20:00", "5.12.2026 17:00–19:00"}, // only she knows the end
	} {
		w := correcting(t, c.date, c.was)
		w.Type("text", c.is)
		w.Press("publish")
		equal(t, c.is+": published", w.Item("Zebranie").Live.Content.Text.PL, c.was)
		w.Press("date_as_words")
		equal(t, c.is, fieldValue(w, "at"), c.want)
	}
}

func TestOtherTimesInTheWordsLeaveTheDateAlone(t *testing.T) {
	for _, c := range []struct{ was, is string }{
		{"Początek o 18:00.", "Początek o 18:00. Drzwi otwieramy o 17:30."},
		{"Początek o 18:00.", "Drzwi otwieramy o godz. 17:30."},
		{"Początek o 18:00, wejście od 17:30.", "Początek o 18:00, wejście od 17:15."},
		{"Wejście o 18:00, koncert o 18:00.", "Wejście o 17:30, koncert o 18:00."},
		{"Zapraszamy 15 grudnia.", "Zapisy do 10 grudnia."},
		{"Zapisy do 15 grudnia.", "Zapisy do 10 grudnia."},
		{"Biuro czynne do 18:00.", "Biuro czynne do 16:00."},
		{"Bilety po 18.00 zł, sala 18.", "Bilety po 20.00 zł, sala 19."},
		{"15 grudnia o 18:00", "15.12.2026 r., godz. 18"},
		{"15 grudnia o 18:00", "Zapraszamy!"},
	} {
		w := correcting(t, "15.12 18:00", c.was)
		w.Type("text", c.is)
		w.Press("publish")
		equal(t, "after "+c.was, w.Item("Zebranie").Live.Content.Text.PL, c.is)
	}
}

func TestOneCorrectedHourReachesTheDateAndTheTitle(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Zebranie o 17.00", "text", "Zapraszamy o 17:00.", "at", "5.12 17:00")
	w.Edit("Zebranie o 17.00")
	w.Type("text", "Zapraszamy o 19:00.")
	w.Press("date_as_words")
	w.Type("text", "Zapraszamy o 18:00.")
	w.Press("date_as_words", "old_words:pl", "publish")
	equal(t, "the event", w.Item("Zebranie o 18.00").Live.Content.At, at(12, 5, 18))
}

func TestWhichWordsNameTheOldHour(t *testing.T) {
	for text, want := range map[string]bool{
		"Początek o 17:00": true, "godz. 17": true,
		"Wejście od 16:30": false, "Zapisy do 17:00": false, "Sala 17": false, "O 18:00, nie o 17:00": false,
	} {
		w := correcting(t, "5.12 17:00", text)
		w.Type("at", "5.12 18:00")
		equal(t, text, w.HasControl("old_words:pl"), want)
	}
}

func TestACorrectedDeadlineOffersTheSameLastDay(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "Nabór", "text", "Wnioski do 15 grudnia.", "until", "15.12")
	w.Edit("Nabór")
	w.Type("text", "Wnioski do 22 grudnia.")
	w.Press("date_as_words", "publish")
	equal(t, "the end", w.Item("Nabór").Live.Schedule.Until, at(12, 23, 0))
}

func TestAPastedHourThatIsCorrectedOffersTheSameDate(t *testing.T) {
	w := pastingHeaded(t, signage.Notice, "title", "Zebranie wiejskie\nZapraszamy 5 grudnia o godz. 17:00 do świetlicy.")
	w.Type("at", "5.12 17:00")
	equal(t, "noted before the correction", w.HasControl("date_as_words"), false)
	w.Type("text", "Zapraszamy 5 grudnia o godz. 18:00 do świetlicy.")
	w.Press("date_as_words")
	equal(t, "the date", fieldValue(w, "at"), "5.12.2026 18:00")
}
