package content_test

import (
	"encoding/json"
	"strings"
	"testing"

	"okienko/apps/admin/flow/content/contenttest"
	"okienko/internal/ui/page"
	"okienko/office/signage"
)

// pesel is the sample number that descriptions of the format use.
const pesel = "44051401359"

func TestWhatCountsAsAPESELNumber(t *testing.T) {
	// Today is 23 November 2026.
	for text, isRefused := range map[string]bool{
		"Jan Kowalski, PESEL:" + pesel + ".": true,
		"00010100008":                        true,  // born on 1 January 1900
		"26312300009":                        true,  // born today
		"00222900009":                        true,  // born on 29 February 2000
		"26312400006":                        false, // born tomorrow
		"99923100007":                        false, // born in 1899
		"00022900003":                        false, // 1900 had no 29 February
		"44131400007":                        false, // a thirteenth month
		"44051401358":                        false, // a wrong check digit
		"tel. +" + pesel:                     false,
		"tel. 44 051 401 359":                false,
		"konto 12" + pesel + "0000000000000": false,
	} {
		w := as(t, contenttest.Editor)
		publish(w, "Zapisy", "text", text)
		equal(t, text+" is refused", len(w.State.Signage.Items) == 0, isRefused)
	}
}

func TestAPESELNumberIsNamedAndNothingIsLost(t *testing.T) {
	w := withRealPages(t, contenttest.Author)
	w.Press("new")
	w.Type("title", "Plan", "text", longLetter+" "+pesel)
	w.Press("submit")
	w.WantText(pesel+" wygląda na numer PESEL", "ze spacjami")
	equal(t, "the text", fieldValue(w, "text"), longLetter+" "+pesel)
	equal(t, "the enlarged page has it", strings.Contains(enlargedPage(w).Content.Text.PL, pesel), true)
	equal(t, "items", len(w.State.Signage.Items), 0)

	w.Press("save")
	w.WantText("Nie zapisano: " + pesel)
	equal(t, "the text after saving a draft", fieldValue(w, "text"), longLetter+" "+pesel)
	equal(t, "items after saving a draft", len(w.State.Signage.Items), 0)

	w.Type("text", longLetter)
	w.Press("save")
	equal(t, "saved as", w.Item("Plan").Phase, signage.Draft)
}

func TestAPESELNumberIsFoundInEveryKindOfItem(t *testing.T) {
	for _, c := range []struct {
		kind        signage.Kind
		field, text string
	}{
		{signage.Notice, "place", pesel},
		{signage.Outage, "streets", "ul. Polna " + pesel},
		{signage.Table, "table_lines", "Osoba; Numer\nJan; " + pesel + "\nEwa; brak"},
		{signage.Events, "event_lines", "5.12 17:00 Wizyta " + pesel},
		{signage.Contacts, "contact_lines", "Jan Kowalski; " + pesel},
		{signage.Warnings, "text", "Zaginął " + pesel},
	} {
		w := as(t, contenttest.Editor)
		begin(w, c.kind)
		w.Type("title", "Lista", c.field, c.text)
		for _, button := range []string{"save", "publish"} {
			w.Press(button)
			w.WantText(pesel + " wygląda na numer PESEL")
			equal(t, "items after "+button, len(w.State.Signage.Items), 0)
		}
	}
}

func TestTheFormTurnsToTheTranslationWithAPESELNumber(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.Press("new")
	w.Type("title", "Lista")
	w.Send(page.Chose{ID: "title", Option: 1})
	w.Type("text:en", pesel)
	w.Press("part_when", "publish")
	equal(t, "the English text", fieldValue(w, "text:en"), pesel)
}

func TestAnItemWithAPESELNumberCanBeTakenDown(t *testing.T) {
	w := as(t, contenttest.Editor)
	w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: "a"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: pesel}},
		Audience: signage.Audience{Screens: []signage.ScreenID{"foyer"}},
	}})
	w.Pick("items", "a")
	w.Press("withdraw")
	equal(t, "on the screen", w.ShownTitle("foyer"), "")
}

func TestNoOtherFieldStoresAPESELNumber(t *testing.T) {
	for field, c := range map[string]struct {
		open   func(w *window)
		button string
	}{
		"consent": {button: "save", open: func(w *window) {
			drop(w, "Rysunki.jpg")
			w.Press("shows_children")
			w.Type("consent_until", "30.06")
		}},
		"remark": {button: "mark", open: func(w *window) {
			publish(w, "Koncert", "until", "30.11")
			w.Press("call_off")
		}},
		"note": {button: "return", open: func(w *window) {
			w.ApplyCommand(invitationOf("cs"))
			w.SignIn(contenttest.Approver)
			w.Press("frame_awaited", "return")
		}},
	} {
		t.Run(field, func(t *testing.T) {
			w := as(t, contenttest.Editor)
			c.open(w)
			w.Type(field, "Jan "+pesel)
			w.Press(c.button)

			stored, err := json.Marshal(w.State.Signage)
			if err != nil || strings.Contains(string(stored), pesel) {
				t.Fatalf("the office stores %s (error: %v)", stored, err)
			}
			w.WantText(pesel + " wygląda na numer PESEL")
			equal(t, "the typed text", fieldValue(w, field), "Jan "+pesel)
		})
	}
}
