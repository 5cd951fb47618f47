package source

import (
	"cmp"
	"errors"
	"strings"
)

// Meteoalarm, the warning service of Europe's weather institutes, publishes lists of CAP messages
// in JSON and in Atom.

// meteoalarmJSONAddress turns the address of Meteoalarm's Atom list into the address of its JSON
// list. The Atom list has the same warnings, but only in English, and does not say which have been
// replaced.
func meteoalarmJSONAddress(address string) string {
	return strings.Replace(address, "/feeds/meteoalarm-legacy-atom-", "/api/v1/warnings/feeds-", 1)
}

func meteoalarmJSON(text string) (alerts []capAlert, err error) {
	var list struct {
		Warnings []struct {
			Alert capAlert `json:"Alert"`
		} `json:"Warnings"`
	}
	if err := fromJSON(text, &list); err != nil {
		return nil, err
	}
	if list.Warnings == nil {
		return nil, errors.New("the answer is not Meteoalarm's list of warnings")
	}
	for _, w := range list.Warnings {
		alerts = append(alerts, w.Alert)
	}
	return alerts, nil
}

// atomEntry holds a whole message or, as Meteoalarm writes it, the main fields of one for one area.
type atomEntry struct {
	Whole *capAlert `xml:"content>alert"`

	capAlert
	capInfo
	capArea
	ID       scalar `xml:"id"` // Atom's own, for a list without CAP's identifiers
	Type     scalar `xml:"message_type"`
	AreaName string `xml:"areaDesc"`
}

// atomAlerts returns one message for each entry of an Atom list.
func atomAlerts(entries []atomEntry) (alerts []capAlert) {
	for _, e := range entries {
		if e.Whole != nil {
			alerts = append(alerts, *e.Whole)
			continue
		}
		e.Identifier = cmp.Or(e.Identifier, e.ID)
		e.MsgType = cmp.Or(e.MsgType, e.Type)
		e.Description = cmp.Or(e.Description, e.AreaName)
		e.Area = []capArea{e.capArea}
		e.Info = []capInfo{e.capInfo}
		alerts = append(alerts, e.capAlert)
	}
	return alerts
}
