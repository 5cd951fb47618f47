package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
)

func TestTheQuestionAboutTomorrow(t *testing.T) {
	w := contenttest.Open(t, true)
	w.Templates = preview.Templates
	w.Restart()
	w.SignIn(contenttest.Editor)
	w.Press("new")
	w.Type("title", "Zajęcia z ceramiki", "text", "Jutro zajęcia odbędą się w sali na piętrze.", "until", "30.11")
	w.Press("publish")
	if !w.HasControl("relative_no") {
		t.Fatal("publishing has not stopped at the question")
	}
	checkScenes(t, "question-", map[string]flow.Model{"tomorrow": withPreview(t, w, "")}, "tomorrow")
}

func TestTheQuestionsAboutTheEnd(t *testing.T) {
	scenes := map[string]flow.Model{}
	// add writes an item, and keeps the page at which publishing stops to offer an answer.
	add := func(name, answer string, write func(w *contenttest.Window)) {
		w := contenttest.Open(t, true)
		w.Templates = preview.Templates
		w.EndAnswer = ""
		w.Restart()
		w.SignIn(contenttest.Editor)

		write(w)
		w.Press("publish")
		if !w.HasControl(answer) {
			t.Fatalf("%s: publishing has not stopped at the question: %s", name, w.Text())
		}
		scenes[name] = withPreview(t, w, "")
	}

	add("unclear-time", "end_week", func(w *contenttest.Window) {
		w.Clipboard.Text = "Basen nieczynny\n24 listopada od godz. 9.00 zamykamy basen. Naprawa filtrów zajmie dwa dni."
		w.Press("paste", "first_line")
	})
	add("later-date", "end_date0", func(w *contenttest.Window) {
		w.Press("new")
		w.Type("title", "Wystawa szopek", "text", "Po otwarciu prace można oglądać do 20 grudnia.", "at", "4.12 18:00")
	})
	add("extended", "extended_yes", func(w *contenttest.Window) {
		w.Press("new")
		w.Type("title", "Objazd ulicy Polnej", "text", "Autobusy jadą ulicą Leśną.", "at", "1-6.12")
		w.Press("publish")
		w.Edit("Objazd ulicy Polnej")
		w.Type("until", "13.12")
	})
	add("level", "level0_3", func(w *contenttest.Window) {
		w.Clipboard.Text = "Silny wiatr\nIMGW ostrzega: porywy do 110 km/h. Nie parkuj pod drzewami."
		w.Press("paste", "first_line", "pasted_look")
	})
	checkScenes(t, "question-", scenes, "unclear-time", "later-date", "extended", "level")
}
