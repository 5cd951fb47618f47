package source

import (
	"cmp"
	"encoding/xml"
	"regexp"
	"slices"
	"strings"

	"okienko/internal/text/textmatch"
	"okienko/office/signage"
)

// rsoPage is a page of messages from RSO, Poland's Regional Warning System.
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

// readRSO returns the messages for an area's province. RSO cancels a message either by overwriting
// it, or with a new message that does not identify the old one. In the second case both are shown.
func readRSO(text string, area signage.Area) (warnings []signage.Warning, err error) {
	p, known := provinceOf(area)
	if !known && !isEverywhere(area) {
		return nil, errNoTERYT
	}

	var page rsoPage
	if err := fromXML(text, &page); err != nil {
		return nil, err
	}

	for _, m := range page.News {
		if isEverywhere(area) || len(m.Provinces) == 0 || slices.ContainsFunc(m.Provinces, p.is) {
			w := m.warning()
			w.Until, err = endTime(m.Until, poland())
			if err != nil {
				return nil, err
			}
			warnings = append(warnings, w)
		}
	}
	return warnings, nil
}

func (m rsoMessage) warning() signage.Warning {
	text := joinSentences(withoutHTML(m.Summary), withoutHTML(m.Content))
	w := signage.Warning{
		ID:     m.ID.String(),
		Title:  signage.Text{PL: cmp.Or(joinSentences(m.Title), text)},
		Text:   signage.Text{PL: text},
		From:   firstTime(poland(), m.From, m.Created),
		Issuer: "Regionalny System Ostrzegania",
	}
	if alarm := m.Alarm.String(); alarm != "" && alarm != "0" && !m.isAllClear() {
		w.Level = cmp.Or(rsoLevels[alarm], signage.Yellow) // unknown is not harmless
	}
	return w
}

// rsoLevels are the degrees as RSO has been seen to use them. It publishes no description.
var rsoLevels = map[string]signage.Level{"1": signage.Yellow, "2": signage.Orange, "3": signage.Red}

var (
	// callsOff matches the opening of an all-clear in folded Polish, such as "uwaga! odwolano
	// zagrozenie".
	callsOff = regexp.MustCompile(`^(\W|uwaga|alert|rcb)*(` +
		`(odwolan(o|ie)|koniec|zakonczyl[oa]? sie) (zagrozeni|ostrzezeni|alarm|alert|atak)|` +
		`zagrozenie (minelo|ustapilo)|(ostrzezenie|zagrozenie|alarm|alert|rcb) (odwolan|zakonczon)[ey])`)

	// stillWarns matches words that keep a danger in force, such as "nadal" (still).
	stillWarns = regexp.MustCompile(`\b(nadal|wciaz|obowiazuj[ea]|pozosta|wyda(no|nie|je)|ogloszono|do odwolania|ale\b|jednak)`)
)

// isAllClear reports whether a message begins by cancelling a danger and keeps none in force. Only
// its text shows this, since an all-clear has a level too. A doubtful message counts as a warning.
func (m rsoMessage) isAllClear() bool {
	var parts []string
	for _, part := range []string{m.Title, m.Summary, m.Content} {
		parts = append(parts, textmatch.Fold(withoutHTML(part)))
	}
	return slices.ContainsFunc(parts, callsOff.MatchString) && !stillWarns.MatchString(strings.Join(parts, " "))
}
