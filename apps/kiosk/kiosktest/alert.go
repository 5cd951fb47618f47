package kiosktest

import (
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// Evacuation returns the ready alert of the manager's window, for all screens and ten minutes.
func Evacuation() signage.RaiseAlert {
	words := func(part string) signage.Text {
		t := phrase.T("alert.ready.evacuation." + part)
		return signage.Text{PL: i18n.Localize("pl", t), EN: i18n.Localize("en", t), UK: i18n.Localize("uk", t)}
	}
	return signage.RaiseAlert{
		Alert: "fire", Title: words("title"), Text: words("text"), Level: signage.Red, Audience: signage.Audience{Everywhere: true}, Minutes: 10,
	}
}

// longestAlert returns an alert in Polish alone that is as long as the rules allow.
func longestAlert() signage.RaiseAlert {
	a := Evacuation()
	filled := func(length int) signage.Text {
		return signage.Text{PL: strings.TrimSpace(string([]rune(strings.Repeat(a.Text.PL+" ", length))[:length]))}
	}
	a.Title, a.Text = filled(signage.MaxTitle), filled(signage.MaxText)
	return a
}

// RaiseAlert raises an alert in the office.
func (k *Kiosk) RaiseAlert(a signage.RaiseAlert) { k.SendEvents(Do(k.Office, a, k.Now)...) }
