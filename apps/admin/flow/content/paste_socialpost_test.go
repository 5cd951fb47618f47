package content_test

import (
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
)

func TestAPastedPostIsLegibleAndItsLinkBecomesTheCode(t *testing.T) {
	w := as(t, contenttest.Editor)
	publish(w, "🎶🎄 𝗞𝗢𝗡𝗖𝗘𝗥𝗧 𝗭\u0307𝗬𝗖𝗭𝗘Ń 🎄", "text", "Kochani❗️ Sala 80 m² 😍🎻\n📅 16 stycznia ⏰ 18:00\n🎟️ Bilety: 2️⃣0️⃣ zł\n✅ dzieci\n❌ płatność kartą\n"+
		"👉 Zapisy: https://gok.example/zapisy?fbclid=IwAR3&id=7#sala.\nMapa: www.mapa.example/a?utm_source=fb\n#GOK #koncert")
	c := w.Item("KONCERT ŻYCZEŃ").Live.Content
	equal(t, "text", c.Text.PL, "Kochani! Sala 80 m²\n16 stycznia 18:00\nBilety: 20 zł\n✓ dzieci\n× płatność kartą\nZapisy: gok.example.\nMapa: www.mapa.example/a")
	equal(t, "link", c.Link, "https://gok.example/zapisy?id=7#sala")
}

func TestWhatIsTypedKeyByKeyStays(t *testing.T) {
	const text = "Zapisy:  https://gok.example/a\n#kultura"
	w := as(t, contenttest.Editor)
	w.Press("new")
	for i := range text {
		w.Type("text", text[:i+1])
	}
	c := w.Draws[len(w.Draws)-1].Slide.Content
	equal(t, "text and link", []string{c.Text.PL, c.Link}, []string{text, ""})
}

func TestAWholePostIsTidiedWhereverItIsPasted(t *testing.T) {
	const post = "🎉 Bal karnawałowy 🎉\r\n\r\nZapraszamy!\r\nZapisy: https://gok.example/bal\r\n#gok"
	for _, where := range []string{"list", "button", "title"} {
		w := as(t, contenttest.Editor)
		w.Clipboard.Text = post
		if where != "list" {
			w.Press("new")
		}
		if where == "title" {
			w.Type("title", strings.ReplaceAll(post, "\r\n", " "))
		} else {
			w.Press("paste")
		}
		w.Press("first_line", "publish")
		c := w.Item("Bal karnawałowy").Live.Content
		equal(t, where, []string{c.Text.PL, c.Link}, []string{"Zapraszamy!\nZapisy: gok.example", "https://gok.example/bal"})
	}
}

func TestATypedTitleTakesNothingFromTheClipboard(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Clipboard.Text = "Prywatny list\ndo siostry"
	publish(w, "Bal karnawałowy")
	equal(t, "text", w.Item("Bal karnawałowy").Live.Content.Text.PL, "")
}
