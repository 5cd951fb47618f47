package kiosktest

import (
	"fmt"
	"slices"

	"okienko/office/plan"
	"okienko/office/signage"
)

// Publish publishes a unit's item for the web and the kiosk, or corrects it.
func (k *Kiosk) Publish(unit plan.UnitID, id signage.ItemID, edition signage.Edition) {
	Do(k.Office, signage.SetWeb{Unit: unit, On: true}, k.Now)
	edition.Audience = signage.Audience{Units: []plan.UnitID{unit}, Web: []plan.UnitID{unit}}
	k.SendEvents(Do(k.Office, signage.SaveItem{Ref: k.ref(id), Unit: unit, Edition: edition, Phase: signage.Published}, k.Now)...)
}

// Withdraw takes an item down.
func (k *Kiosk) Withdraw(id signage.ItemID) {
	k.SendEvents(Do(k.Office, signage.WithdrawItem{Ref: k.ref(id)}, k.Now)...)
}

func (k *Kiosk) ref(id signage.ItemID) signage.Ref {
	ref := signage.Ref{Item: id}
	for _, item := range k.Office.Signage.Items {
		if item.ID == id {
			ref.Revision = item.Revision
		}
	}
	return ref
}

// Library is the unit that PublishNotices adds.
const Library plan.UnitID = "biblioteka"

// PublishNotices publishes what a town has on an ordinary day. The kiosk lists the items in the
// order "water", "waste", "allowance", "club".
func (k *Kiosk) PublishNotices() {
	p := &k.Office.Queue.Plan
	name := names("Gminna Biblioteka Publiczna", "Municipal Public Library", "Громадська бібліотека")
	p.Units = append(slices.Clip(p.Units), plan.Unit{ID: Library, Name: name})
	k.Publish(Library, "club", signage.Edition{Content: signage.Content{
		Kind: signage.Notice, Title: signage.Text{PL: "Klub książki", EN: "Book club", UK: "Книжковий клуб"},
		Text: signage.Text{PL: "Spotykamy się w czwartek. Wstęp wolny.", EN: "We meet on Thursday. Entry is free."},
	}})
	k.Publish("", "water", WaterOutage())
	k.Publish("", "allowance", Allowance())
	k.Now++ // the newer comes first
	k.Publish("", "waste", WasteTable())
}

// WaterOutage returns an urgent item in three languages, with an easy-read version.
func WaterOutage() signage.Edition {
	return signage.Edition{Content: signage.Content{
		Kind: signage.Outage, Topic: signage.Water,
		Title: signage.Text{PL: "Przerwa w dostawie wody", EN: "The water will be off", UK: "Не буде води", Easy: "Nie będzie wody"},
		Text: signage.Text{
			PL:   "Wymieniamy zasuwy na sieci. Beczkowóz stanie przy szkole. Po przerwie woda może być mętna.",
			EN:   "We are replacing valves. A water tanker will stand by the school. The water may be cloudy afterwards.",
			UK:   "Ми замінюємо засувки. Цистерна з водою стоятиме біля школи. Після перерви вода може бути каламутною.",
			Easy: "Nalej wody do butelek.\nWodę dostaniesz też przy szkole.",
		},
		Streets: "ul. Polna 1–27\nul. Kościuszki\nos. Słoneczne",
	}}
}

// Allowance returns a long item in Polish alone, with a long title, a list and a link.
func Allowance() signage.Edition {
	return signage.Edition{Content: signage.Content{
		Kind:  signage.Notice,
		Title: signage.Text{PL: "Nabór wniosków o dofinansowanie wymiany źródeł ciepła i termomodernizacji budynków jednorodzinnych w 2027 roku"},
		Text: signage.Text{PL: "Właściciele domów jednorodzinnych mogą otrzymać do 12 000 zł na wymianę pieca węglowego. " +
			"Wnioski przyjmujemy do 15 grudnia w pokoju 14, w godzinach pracy urzędu. O przyznaniu dotacji decyduje kolejność zgłoszeń. " +
			"Prac nie wolno zacząć przed podpisaniem umowy.\n\nDo wniosku dołącz:\n1. dokument potwierdzający własność budynku,\n" +
			"2. zgodę wszystkich współwłaścicieli,\n3. zdjęcie obecnego pieca i jego tabliczki znamionowej.\n\n" +
			"Pracownik urzędu pomoże wypełnić wniosek."},
		Link: "https://www.gmina.example/srodowisko/dotacje?rok=2027&id=48151623",
	}}
}

// WasteTable returns a table that fills several screens.
func WasteTable() signage.Edition {
	table := signage.Grid{Typed: true, Header: []string{"Miejscowość", "Zmieszane", "Papier", "Szkło"}}
	for i, village := range []string{"Borki", "Dąbrowa", "Górki Wielkie", "Jasionka", "Kamień", "Lipiny", "Nowa Wieś", "Olszyny", "Podlesie", "Zalesie"} {
		day := func(first int) string { return fmt.Sprint(first+i, " grudnia") }
		table.Rows = append(table.Rows, []string{village, day(1), day(8), day(14)})
	}
	return signage.Edition{Content: signage.Content{
		Kind: signage.Table, Title: signage.Text{PL: "Odbiór odpadów w grudniu", EN: "Waste collection in December"}, Data: signage.Data{Table: table},
	}}
}
