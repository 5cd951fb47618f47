package kiosktest

import (
	"slices"
	"strconv"

	"okienko/office/signage"
)

// UrgentTitles are more titles than a first page lists. The second is as long as real ones get.
var UrgentTitles = []string{
	"Woda niezdatna do spożycia w Mysiadle",
	"Ewakuacja mieszkańców ulic Polnej, Kwiatowej i Topolowej w związku z usuwaniem niewybuchu w środę od godziny 8:00",
	"Most w Łazach zamknięty",
	"Zakaz wstępu do lasów",
}

// PublishUrgent publishes notices of the office that are marked as urgent. The first title is the
// newest, and its item is "urgent-0".
func (k *Kiosk) PublishUrgent(titles ...string) {
	for n, title := range slices.Backward(titles) {
		content := signage.Content{Kind: signage.Notice, Title: signage.Text{PL: title}, Text: signage.Text{PL: "Szczegóły poda sołtys."}}
		k.Now++
		k.Publish("", signage.ItemID("urgent-"+strconv.Itoa(n)), signage.Edition{Content: content, Urgent: true})
	}
}
