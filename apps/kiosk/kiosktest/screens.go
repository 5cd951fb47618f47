package kiosktest

import (
	"okienko/office/plan"
	"okienko/office/signage"
)

// ShowOnScreen gives the office one information screen, and publishes an item of the office.
func (k *Kiosk) ShowOnScreen(settings signage.Settings, edition signage.Edition) {
	panel := signage.Panel{Width: 1920, Height: 1080, Diagonal: 1397, Distance: 5000}
	k.Office.Signage.Screens = []signage.Screen{{ID: "foyer", Panel: panel, Settings: settings}}
	k.SendEvents(Do(k.Office, signage.SaveItem{Ref: k.ref("on-screen"), Edition: edition, Phase: signage.Published}, k.Now)...)
}

// Interpreter returns an item for the office's screens, but not for the web and the kiosk.
func Interpreter() signage.Edition {
	return signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Tłumacz języka migowego"}},
		Audience: signage.Audience{Units: []plan.UnitID{""}},
	}
}
