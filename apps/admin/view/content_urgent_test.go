package view_test

import (
	"testing"
	"time"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content/contenttest"
	"okienko/apps/admin/preview"
	"okienko/office/plan"
	"okienko/office/signage"
)

const roadworksText = `Trwa przebudowa ulicy Szkolnej na odcinku od ronda do przejazdu kolejowego. Droga jest zamknięta w obu kierunkach, a objazd prowadzi ulicami Polną i Leśną.

Autobusy linii L1 i L3 zatrzymują się na przystankach zastępczych przy ośrodku zdrowia. Dojście do szkoły i przedszkola jest możliwe od strony boiska.

Mieszkańcy posesji przy zamkniętym odcinku mogą dojeżdżać do domów po godzinie 17. Pojemniki na odpady prosimy wystawiać przy rondzie.

Wykonawca przeprasza za hałas i prosi o stosowanie się do znaków. O otwarciu drogi poinformujemy na ekranach i na stronie urzędu.`

const ordinaryText = `Zapraszamy wszystkich mieszkańców gminy. Udział jest bezpłatny, ale liczba miejsc jest ograniczona.
Zapisy przyjmuje sekretariat ośrodka kultury, osobiście albo przez telefon. Tam też dostaniesz ulotkę ze szczegółami i odpowiedzi na wszystkie pytania.`

// crowdedMonday returns the window of the culture centre's editor, who may announce outages. The
// screens show undated roadworks, a concert and six ordinary notices.
func crowdedMonday(t *testing.T) *contenttest.Window {
	const day = 24 * time.Hour
	w := contenttest.Open(t, true)
	editor, _ := w.State.Queue.Plan.Person(contenttest.Editor)
	editor.Grants[0].Outages = true
	w.Templates = preview.Templates
	w.Restart()

	publish := func(id string, c signage.Content, length time.Duration) {
		w.ApplyCommand(signage.SaveItem{Ref: signage.Ref{Item: signage.ItemID(id)}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
			Content:  c,
			Audience: signage.Audience{Units: []plan.UnitID{"gok"}},
			Schedule: signage.Schedule{Until: w.Now.Add(length)},
		}})
	}
	publish("road", signage.Content{
		Kind: signage.Outage, Topic: signage.Road,
		Title: signage.Text{PL: "Ulica Szkolna zamknięta"}, Text: signage.Text{PL: roadworksText},
	}, 60*day)
	for i, title := range []string{
		"Bezpłatna mammografia", "Zebranie wiejskie", "Nie daj się oszukać",
		"Turniej tenisa stołowego", "Zbiórka elektrośmieci", "Zapisy na ferie",
	} {
		notice := signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}, Text: signage.Text{PL: ordinaryText}}
		publish(string(rune('a'+i)), notice, 14*day)
	}

	w.SignIn(contenttest.Editor)
	w.Press("new")
	w.Type("title", "Koncert kolęd", "text", "Śpiewa chór gminny. Wstęp wolny.", "at", "12.12 18:00", "place", "Sala widowiskowa")
	w.Press("publish")
	return w
}

// The editor marks a notice as urgent, moves a concert, and corrects the roadworks from next week.
func TestWhatMattersNow(t *testing.T) {
	w := crowdedMonday(t)
	scenes := map[string]flow.Model{}

	w.Press("new")
	w.Type("title", "Woda z kranu nie nadaje się do picia", "text", "Beczkowóz stoi przed szkołą.", "until", "30.11")
	w.ChooseImportance("urgent")
	scenes["form"] = withPreview(t, w, "")
	w.Press("publish")

	w.Edit("Koncert")
	w.Type("at", "19.12 18:00")
	w.Press("new_date")
	scenes["moved"] = withPreview(t, w, "")
	w.Press("publish")

	w.Edit("Ulica")
	w.Type("from", "30.11", "text", roadworksText+"\n\n"+ordinaryText+"\n\n"+ordinaryText)
	scenes["later"] = withPreview(t, w, "")

	checkScenes(t, "urgent-", scenes, "form")
}
