package source

import (
	"cmp"
	"encoding/xml"
	"slices"

	"okienko/office/signage"
)

// rsoPage is a page of the Regional Warning System.
type rsoPage struct {
	XMLName xml.Name     `xml:"newses"`
	News    []rsoMessage `xml:"news"`
}

type rsoMessage struct {
	ID        scalar   `xml:"id"`
	Title     string   `xml:"title"`
	Summary   string   `xml:"shortcut"`
	Content   string   `xml:"content"`
	Alarm     scalar   `xml:"rso_alarm"`
	From      string   `xml:"valid_from"`
	Until     string   `xml:"valid_to"`
	Created   string   `xml:"created_at"`
	Provinces []string `xml:"provinces>province"`
}

// readRSO returns the messages for an area's province. RSO calls a message off with another one that
// names no target, so both are shown.
func readRSO(text string, area signage.Area) (warnings []signage.Warning, err error) {
	p, known := provinceOf(area)
	if !known && !everywhere(area) {
		return nil, errNoTERYT
	}
	var page rsoPage
	if err := fromXML(text, &page); err != nil {
		return nil, err
	}
	for _, m := range page.News {
		if everywhere(area) || len(m.Provinces) == 0 || slices.ContainsFunc(m.Provinces, p.is) {
			w := m.warning()
			if w.Until, err = endTime(m.Until, poland()); err != nil {
				return nil, err
			}
			warnings = append(warnings, w)
		}
	}
	return warnings, nil
}

func (m rsoMessage) warning() signage.Warning {
	text := sentences(withoutHTML(m.Summary), withoutHTML(m.Content))
	w := signage.Warning{
		ID:     m.ID.String(),
		Title:  signage.Words{PL: cmp.Or(sentences(m.Title), text)},
		Text:   signage.Words{PL: text},
		From:   firstTime(poland(), m.From, m.Created),
		Issuer: "Regionalny System Ostrzegania",
	}
	// The mark is not documented as a scale, so none of its values counts for more.
	if alarm := m.Alarm.String(); alarm != "" && alarm != "0" {
		w.Level = signage.Yellow
	}
	return w
}
