package desktest

import (
	"time"

	"okienko/internal/status/feed"
	"okienko/office/signage"
)

// Evacuate starts an evacuation of the whole office.
func (d *Desk) Evacuate() {
	d.Office.Signage.Alerts = []signage.Alert{{
		ID: "1", Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Until: d.Now.Add(time.Hour),
		Title: signage.Text{PL: "Ewakuacja", EN: "Evacuation", UK: "Евакуація"},
		Text: signage.Text{
			PL: "Wyjdź z budynku najbliższym wyjściem. Nie używaj windy.",
			EN: "Leave the building by the nearest exit. Do not use the lift.",
			UK: "Вийдіть із будівлі найближчим виходом. Не користуйтеся ліфтом.",
		},
	}}
	d.Send(feed.Update{State: d.Office, Now: d.Now})
}
