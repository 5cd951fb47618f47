package content_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/text/i18n"
	"okienko/office/plan"
	"okienko/office/signage"
)

const refunds = "Zwrot biletów w kasie."

// remarkedOn returns the titles of a screen's pages and rows that have the sentence about refunds.
func remarkedOn(w *window, id signage.ScreenID) string {
	var all []string
	on, _ := w.State.Signage.Screen(id)
	for _, turn := range w.State.Signage.Round(signage.Query{Screen: on, At: w.Now, Zone: contenttest.Zone}) {
		for _, s := range turn.Slides {
			if s.Remark == refunds {
				all = append(all, s.Content.MainTitle())
			}
			for _, row := range s.Content.Data.Events {
				if row.Remark == refunds {
					all = append(all, row.Title)
				}
			}
		}
	}
	slices.Sort(all)
	return strings.Join(slices.Compact(all), ", ")
}

// withSharedPlay is withPlay, whose notice and programme also hang at the pool of another unit.
func withSharedPlay(t *testing.T) *window {
	w := withPlay(t)
	for _, title := range []string{"Spektakl", "Zima"} {
		item := w.Item(title)
		edition := *item.Live
		edition.Audience = signage.Audience{Units: []plan.UnitID{"gok", "cs"}}
		w.ApplyCommand(signage.SaveItem{Ref: item.Ref(), Edition: edition, Phase: signage.Published})
	}
	return w
}

func remarksHint(w *window) string {
	field, _ := w.Model.Page().Block("remark")
	return i18n.Localize("pl", field.Hint)
}

func cancelPlayWithRefunds(w *window) {
	w.Pick("items", "Spektakl")
	w.Press("call_off")
	w.Pick("others", "Pinokio")
	w.Pick("others", "Afisz")
	w.Type("remark", " "+refunds+"\n")
}

func TestTheSentenceComesAndGoesWithEveryMark(t *testing.T) {
	const all = "Afisz, Pinokio dla dzieci, Spektakl"
	w := withPlay(t)
	cancelPlayWithRefunds(w)
	equal(t, "said of other units", remarksHint(w), "")
	w.Press("mark")
	equal(t, "cancelled", remarkedOn(w, "foyer"), all)
	w.Press("undo")
	equal(t, "undone", remarkedOn(w, "foyer"), "")
	cancelPlayWithRefunds(w)
	w.Press("mark", "reinstate")
	equal(t, "restoring asks for a sentence", w.HasControl("remark"), false)
	w.Press("mark")
	equal(t, "restored", []string{remarkedOn(w, "foyer"), foyerAnnounces(w)}, []string{"", nothingCancelled})
	w.Press("undo")
	equal(t, "the sentence in the preview", enlargedPage(w).Remark, refunds)
	w.Press("next_edition", "next_edition", "undo_publish")
	equal(t, "cancelled again", remarkedOn(w, "foyer"), all)
}

func TestAnotherUnitDecidesOnTheSentence(t *testing.T) {
	w := withSharedPlay(t)
	cancelPlayWithRefunds(w)
	equal(t, remarksHint(w), strings.HasSuffix(remarksHint(w), "muszą zatwierdzić: Centrum Sportu."), true)
	w.Press("mark")
	equal(t, "at the pool", remarkedOn(w, "pool"), "")
	equal(t, "she may approve", w.HasControl("approve_remark"), false)
	w.SignIn("zofia")
	w.Press("frame_awaited")
	w.WantText(refunds)
	w.Press("approve_remark")
	equal(t, "approved", remarkedOn(w, "pool"), "Pinokio dla dzieci")
	w.Pick("items", "Spektakl")
	w.Press("decline_remark")
	equal(t, "declined", remarkedOn(w, "pool"), "Pinokio dla dzieci")
	w.SignIn(contenttest.Editor)
	w.Pick("items", "Spektakl")
	w.WantText("Odrzucono w: Centrum Sportu")
	w.Press("reinstate", "mark")
	equal(t, "restored", []string{remarkedOn(w, "pool"), foyerAnnounces(w)}, []string{"", nothingCancelled})
}

func TestWhoeverPublishesEverywhereAwaitsNobody(t *testing.T) {
	w := contenttest.Open(t, false)
	edition := signage.Edition{Content: signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Bal"}}, Audience: signage.Audience{Everywhere: true}}
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "bal"}, Unit: "gok", Edition: edition, Phase: signage.Published})
	w.Press("tab_content")
	w.Pick("items", "Bal")
	w.Press("call_off")
	w.Type("remark", refunds)
	w.Press("mark")
	equal(t, "at the pool", remarkedOn(w, "pool"), "Bal")
}

func TestALongSentenceStaysInTheForm(t *testing.T) {
	w := withPlay(t)
	long := strings.Repeat("a", signage.MaxRemark+1)
	w.Press("call_off")
	w.Type("remark", long)
	w.Press("mark")
	field, _ := w.Model.Page().Block("remark")
	equal(t, "the field", []any{field.Value, field.Error.Empty()}, []any{long, false})
	equal(t, "shown", foyerAnnounces(w), nothingCancelled)
}

func TestRelatedItemsAreOfferedFirst(t *testing.T) {
	w := withPlay(t)
	notice := func(title string, c signage.Content) {
		c.Kind = signage.Notice
		hangIn(w, "gok", title, c)
	}
	notice("Bilety", signage.Content{Text: signage.Text{PL: "Na Pinokia zapraszamy całe rodziny."}})
	notice("Zapisy na Pinokia", signage.Content{At: at(12, 1, 12)})
	notice("Urząd czynny od 9.30", signage.Content{})
	notice("Teatr: PINOKIO", signage.Content{At: at(12, 5, 12)})
	hangIn(w, "gok", "Plakat Pinokio", signage.Content{Kind: signage.Picture, Media: w.Item("Afisz").Live.Content.Media})
	w.Pick("items", "Teatr")
	w.Press("call_off")
	equal(t, "for a dated notice", untickedIn(w, "others"), []string{
		"Spektakl", "Pinokio dla dzieci", "Plakat Pinokio", "Bilety", "Afisz", "Zapisy na Pinokia",
	})
	w.Press("back")
	w.Pick("items", "Plakat")
	w.Press("call_off")
	equal(t, "for an undated poster", untickedIn(w, "others"), []string{
		"Zapisy na Pinokia", "Teatr: PINOKIO", "Spektakl", "Pinokio dla dzieci", "Pinokio dla dzieci", "Bilety",
	})
}

func TestWhatIsNoEventCannotBeCancelled(t *testing.T) {
	w := withPlay(t)
	media := w.Item("Afisz").Live.Content.Media
	hangIn(w, "gok", "Parter", signage.Content{Kind: signage.Map, Media: media})
	hangIn(w, "gok", "Godziny", signage.Content{Kind: signage.Hours})
	hangIn(w, "gok", "Trasa", signage.Content{Kind: signage.Map, Media: media, At: at(12, 20, 12)})
	for title, want := range map[string]bool{"Parter": false, "Godziny": false, "Trasa": true} {
		w.Pick("items", title)
		equal(t, title, w.HasControl("call_off"), want)
	}
	w.Pick("items", "Spektakl")
	w.Press("call_off")
	equal(t, "offered", untickedIn(w, "others"), []string{"Pinokio dla dzieci", "Afisz"})
	w.Press("back")
	w.ApplyCommand(signage.Cancelling(signage.Announcement{Item: w.Item("Parter")}))
	w.Pick("items", "Parter")
	equal(t, "a plan that an earlier release has cancelled can be restored", w.HasControl("reinstate"), true)
}

func TestApprovingOneRemarkNamesTheOtherThatWaits(t *testing.T) {
	w := withSharedPlay(t)
	cancelPlayWithRefunds(w)
	w.Press("mark")
	w.SignIn(manager)
	w.Pick("items", "Spektakl")
	w.Press("approve_remark")
	w.WantText("Zatwierdzono dopisek do „Spektakl”. Dopisek czeka jeszcze przy: Zima.")
	w.Pick("items", "Zima")
	w.Press("approve_remark")
	equal(t, "another waits", strings.Contains(w.Text(), "czeka jeszcze"), false)
}

func TestOneCommonWordDoesNotRelateNoticesOfOtherDays(t *testing.T) {
	w := as(t, contenttest.Editor)
	for title, text := range map[string]string{
		"Brak wody w Łazach":    "Prace potrwają do wieczora.",
		"Klub seniora":          "Kolejne spotkanie 12 grudnia.",
		"Konsultacje budżetu":   "Każde spotkanie jest otwarte.",
		"Podatek do 15 grudnia": "",
		"Wieczór w bibliotece":  "Spotkanie zaczyna się 5 grudnia o 17:00.",
		"Zapisy do czytelni":    "Gościmy Martę Zielińską.",
		"Spotkanie 5 grudnia z Martą Zielińską w Łazach": "",
	} {
		hangIn(w, "gok", title, signage.Content{Kind: signage.Notice, Text: signage.Text{PL: text}})
	}
	w.Pick("items", "Spotkanie 5")
	w.Press("call_off")
	equal(t, "offered", slices.Sorted(slices.Values(untickedIn(w, "others"))), []string{"Wieczór w bibliotece", "Zapisy do czytelni"})
}

func TestAPosterWithoutWordsIsOfferedWithItsReason(t *testing.T) {
	w := withPlay(t)
	hangIn(w, "gok", "Bal", signage.Content{Kind: signage.Notice, Text: signage.Text{PL: "Tańczymy 6 grudnia."}})
	w.Pick("items", "Bal")
	w.Press("call_off")
	equal(t, "offered", untickedIn(w, "others"), []string{"Afisz"})
	w.WantText("sam obraz: sprawdź")
}
