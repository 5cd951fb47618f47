package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/office/signage"
)

func TestOneButtonLeavesOutTheFrameOfAMail(t *testing.T) {
	const mail = "Pani Ewo,\nproszę wrzucić na ekran:\n\nZbiórka opon\nOpony przyjmuje PSZOK.\n\nPozdrawiam\nMarek"
	w := as(t, contenttest.Editor)
	w.Clipboard.Text = mail
	w.Press("new")
	w.Press("paste")
	w.Press("pasted_frame", "first_line")
	c := w.Draws[len(w.Draws)-1].Slide.Content
	equal(t, "title and text", []string{c.Title.PL, c.Text.PL}, []string{"Zbiórka opon", "Opony przyjmuje PSZOK."})
	equal(t, "offered again", w.HasControl("pasted_frame"), false)
	w.Press("as_pasted")
	equal(t, "text as pasted", w.Draws[len(w.Draws)-1].Slide.Content.Text.PL, mail)
}

func TestPublishingAsksOnlyAboutTheFrameOfAMail(t *testing.T) {
	const notice = "Zbiórka opon\nOpony przyjmuje PSZOK do 30 listopada."
	const mail = "Pani Ewo,\nproszę wrzucić na ekran:\n\n" + notice + "\n\nPozdrawiam\nMarek"
	for _, c := range []struct {
		pasted    string
		steps     []string
		hasSender bool
	}{
		{mail, []string{"publish", "mail_frame_yes", "end_date0"}, false},
		{mail, []string{"publish", "mail_frame_no", "end_date0"}, true},
		{"Szanowni Państwo,\n" + notice + "\nZ poważaniem\nWójt Gminy Marek Lis", []string{"publish", "end_date0"}, true},
	} {
		w := pasting(t, signage.Notice, "text", c.pasted)
		w.Type("title", "Opony")
		w.Press(c.steps...)
		equal(t, c.pasted, strings.Contains(w.State.Signage.Items[0].Live.Content.Text.PL, "Marek"), c.hasSender)
	}
}

func TestALinkAloneOnItsLineIsLeftToTheCode(t *testing.T) {
	for pasted, want := range map[string]string{
		"Bal\nWstęp wolny.\nhttps://gok.example/bal\n#bal": "Wstęp wolny.",
		"Bal\nZapisy:\nhttps://gok.example/bal":            "Zapisy:\ngok.example",
	} {
		w := as(t, contenttest.Editor)
		w.Clipboard.Text = pasted
		w.Press("new")
		w.Press("paste", "first_line")
		c := w.Draws[len(w.Draws)-1].Slide.Content
		equal(t, pasted, []string{c.Text.PL, c.Link}, []string{want, "https://gok.example/bal"})
	}
}

func TestAMailedOutageLosesItsFrameAndWaitsForATitle(t *testing.T) {
	const notice = "UWAGA!!! W dniu 06.10.2027 r. (środa) w godz. 8.00-14.00 nastąpi przerwa w dostawie wody w m. Dąbrówka, ul. Polna i Leśna."
	w := pasting(t, signage.Notice, "text", "Dzień dobry, proszę o zamieszczenie:\n"+notice+"\nPozdrawiam, Jan Wrona, ZGK")
	w.Press("pasted_look", "pasted_frame")
	c := w.Draws[len(w.Draws)-1].Slide.Content
	equal(t, "title and text", []string{c.Title.PL, c.Text.PL}, []string{"", notice})
}

func TestOneButtonTidiesAPost(t *testing.T) {
	const post = "📚 Kochani Czytelnicy! 📚 Spotkanie autorskie z Martą Zielińską 😍 Już 15 października 2027 o 17:30\nCzytelnia, ul. Szkolna 4. " +
		"Zapisy 👉 https://biblioteka.example/zapisy #biblioteka #czytamy"
	w := pasting(t, signage.Notice, "text", post)
	w.Press("pasted_frame", "first_line", "publish", "end_date0")
	equal(t, "text", w.Item("Spotkanie autorskie z Martą Zielińską").Live.Content.Text.PL,
		"Już 15 października 2027 o 17:30\nCzytelnia, ul. Szkolna 4. Zapisy biblioteka.example")

	w = pasting(t, signage.Notice, "text", post)
	w.Press("pasted_frame", "first_line", "as_pasted")
	text := w.Draws[len(w.Draws)-1].Slide.Content.Text.PL
	equal(t, text, strings.HasPrefix(text, "Kochani") && strings.HasSuffix(text, "#czytamy"), true)
}
