package source

import (
	"cmp"
	"encoding/xml"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"okienko/office/signage"
)

// The Common Alerting Protocol (CAP) is the international format for public warnings. A message has
// an info block for each warning and language, and each block lists its areas as shapes or codes. A
// later message may update or cancel an earlier one.

// defaultWarningDuration is how long a warning without an expiry is shown.
const defaultWarningDuration = day

// capAlert is a message of the Common Alerting Protocol, in XML or in Meteoalarm's JSON.
type capAlert struct {
	Identifier scalar    `json:"Identifier" xml:"identifier"`
	Sender     scalar    `json:"Sender" xml:"sender"`
	Sent       scalar    `json:"Sent" xml:"sent"`
	Status     scalar    `json:"Status" xml:"status"`
	MsgType    scalar    `json:"MsgType" xml:"msgType"`
	Scope      scalar    `json:"Scope" xml:"scope"`
	References string    `json:"References" xml:"references"`
	Info       []capInfo `json:"Info" xml:"info"`
}

// capInfo is one warning in one language.
type capInfo struct {
	Language     scalar     `json:"Language" xml:"language"`
	Event        scalar     `json:"Event" xml:"event"`
	ResponseType []scalar   `json:"ResponseType" xml:"responseType"`
	Severity     scalar     `json:"Severity" xml:"severity"`
	Effective    scalar     `json:"Effective" xml:"effective"`
	Onset        scalar     `json:"Onset" xml:"onset"`
	Expires      scalar     `json:"Expires" xml:"expires"`
	SenderName   scalar     `json:"SenderName" xml:"senderName"`
	Headline     scalar     `json:"Headline" xml:"headline"`
	Description  string     `json:"Description" xml:"description"`
	Instruction  string     `json:"Instruction" xml:"instruction"`
	Parameter    []capValue `json:"Parameter" xml:"parameter"`
	Area         []capArea  `json:"Area" xml:"area"`
}

type capArea struct {
	Polygon []string   `json:"Polygon" xml:"polygon"`
	Circle  []string   `json:"Circle" xml:"circle"`
	Geocode []capValue `json:"Geocode" xml:"geocode"`
}

type capValue struct {
	ValueName scalar `json:"ValueName" xml:"valueName"`
	Value     scalar `json:"Value" xml:"value"`
}

func (s scalar) is(word string) bool { return strings.EqualFold(s.String(), word) }

// readCAP returns the public warnings for an area that no other message replaces or cancels.
func readCAP(text string, area signage.Area, loc *time.Location) (warnings []signage.Warning, err error) {
	alerts, err := capAlerts(text)
	if err != nil {
		return nil, err
	}

	replaced := replacedAlerts(alerts)
	for _, a := range alerts {
		if a.Identifier == "" || a.Status == "" || a.MsgType == "" {
			return nil, errors.New("a message in the answer is not CAP: it lacks its identifier, status or type")
		}
		if !a.isWarning() || replaced[a.key(a.Sender.String(), a.Identifier.String())] {
			continue
		}
		some, err := a.warnings(area, loc)
		if err != nil {
			return nil, err
		}
		warnings = append(warnings, some...)
	}
	return warnings, nil
}

// capAlerts parses one CAP message, an Atom feed of them, or Meteoalarm's JSON list.
func capAlerts(text string) ([]capAlert, error) {
	if isJSON(text) {
		return meteoalarmJSON(text)
	}
	var root struct {
		XMLName xml.Name
		capAlert
		Entries []atomEntry `xml:"entry"`
	}
	switch err := fromXML(text, &root); {
	case err != nil:
		return nil, err
	case root.XMLName.Local == "alert":
		return []capAlert{root.capAlert}, nil
	case root.XMLName.Local == "feed":
		return atomAlerts(root.Entries), nil
	}
	return nil, fmt.Errorf("the answer is <%s>, and neither a CAP message nor Meteoalarm's list", root.XMLName.Local)
}

// key returns the key by which a refers to a message. It includes a's own status, so that a test or
// an exercise cannot cancel a real warning.
func (a capAlert) key(sender, identifier string) string {
	return strings.ToLower(a.Status.String()) + "," + sender + "," + identifier
}

// replacedAlerts returns the keys of the messages that other messages update or cancel.
func replacedAlerts(alerts []capAlert) map[string]bool {
	replaced := make(map[string]bool)
	for _, a := range alerts {
		if !a.MsgType.is("Update") && !a.MsgType.is("Cancel") {
			continue
		}
		for reference := range strings.FieldsSeq(a.References) {
			part := strings.Split(reference, ",") // sender, identifier, time

			// Ignore an update that refers to its own identifier, since it would hide itself.
			if len(part) >= 2 && (part[1] != a.Identifier.String() || a.MsgType.is("Cancel")) {
				replaced[a.key(part[0], part[1])] = true
			}
		}
	}
	return replaced
}

func (a capAlert) isWarning() bool {
	return (a.Status.is("Actual") || a.Status.is("Exercise")) &&
		(a.MsgType.is("Alert") || a.MsgType.is("Update")) &&
		(a.Scope.is("Public") || a.Scope.is(""))
}

func (i capInfo) language() string {
	language, _, _ := strings.Cut(strings.ToLower(cmp.Or(i.Language.String(), "en")), "-")
	return language
}

// warnings returns one warning for each info block in the best language: Polish, English or else
// the first. The English and Ukrainian blocks are used as translations if there are equally many.
func (a capAlert) warnings(area signage.Area, loc *time.Location) (warnings []signage.Warning, err error) {
	if len(a.Info) == 0 {
		return nil, nil
	}

	blocks := make(map[string][]capInfo)
	for _, info := range a.Info {
		blocks[info.language()] = append(blocks[info.language()], info)
	}
	var best []capInfo

	// The languages are listed from the least to the most wanted, so the last that exists wins.
	for _, language := range []string{a.Info[0].language(), "en", "pl"} {
		if blocks[language] != nil {
			best = blocks[language]
		}
	}

	for n, info := range best {
		covers, err := info.covers(area)
		if err != nil {
			return nil, err
		}
		if !covers || info.isAllClear() {
			continue
		}

		w, err := a.warning(info, loc)
		if err != nil {
			return nil, err
		}

		if english := blocks["en"]; len(english) == len(best) {
			w.Title.EN, w.Text.EN = english[n].titleAndText()
		}
		if ukrainian := blocks["uk"]; len(ukrainian) == len(best) {
			w.Title.UK, w.Text.UK = ukrainian[n].titleAndText()
		}
		warnings = append(warnings, w)
	}
	return warnings, nil
}

// warning converts one info block. Its texts go into the Polish fields, whatever their language.
func (a capAlert) warning(info capInfo, loc *time.Location) (w signage.Warning, err error) {
	w = signage.Warning{
		ID:     a.key(a.Sender.String(), a.Identifier.String()),
		Level:  info.level(),
		From:   firstTime(loc, info.Onset, info.Effective, a.Sent),
		Issuer: cmp.Or(info.SenderName.String(), a.Sender.String()),
		Drill:  a.Status.is("Exercise"),
	}

	w.Title.PL, w.Text.PL = info.titleAndText()
	w.Until, err = endTime(info.Expires.String(), loc)
	if w.Until == 0 && w.From != 0 {
		w.Until = max(w.From, firstTime(loc, a.Sent)).Add(defaultWarningDuration)
	}
	return w, err
}

func (i capInfo) titleAndText() (title, text string) {
	title = cmp.Or(i.Headline.String(), i.Event.String())
	if i.colour() != "" { // Meteoalarm's headline only adds country, province and county
		title = cmp.Or(i.Event.String(), title)
	}
	if scalar(i.Instruction).is("None") {
		i.Instruction = ""
	}
	// What to do matters most, so a long description makes room for it.
	instruction := clean(withoutHTML(i.Instruction), signage.MaxText*2/3)
	description := clean(withoutHTML(i.Description), signage.MaxText-len([]rune(instruction))-len(". "))
	return title, joinSentences(description, instruction)
}

// colour returns the colour in Meteoalarm's "2; yellow; Moderate", or "".
func (i capInfo) colour() string {
	for _, p := range i.Parameter {
		if part := strings.Split(p.Value.String(), ";"); p.ValueName.is("awareness_level") && len(part) > 1 {
			return slug(part[1])
		}
	}
	return ""
}

var capLevels = map[string]signage.Level{
	"yellow": signage.Yellow, "orange": signage.Orange, "red": signage.Red,
	"minor": signage.Advice, "moderate": signage.Yellow, "severe": signage.Orange, "extreme": signage.Red,
}

func (i capInfo) level() signage.Level {
	for _, word := range []string{i.colour(), slug(i.Severity.String())} {
		if level, known := capLevels[word]; known {
			return level
		}
	}
	return signage.Yellow // unknown is not harmless
}

func (i capInfo) isAllClear() bool {
	return i.colour() == "green" || slices.ContainsFunc(i.ResponseType, func(r scalar) bool { return r.is("AllClear") })
}

// covers reports whether any of the block's areas includes the given area.
func (i capInfo) covers(area signage.Area) (covers bool, err error) {
	covers = isEverywhere(area) || len(i.Area) == 0
	for _, a := range i.Area {
		if covers {
			break
		}

		if len(a.Geocode) > 0 && !a.hasShape() && area.Code == "" {
			return false, errNoTERYT // or the warnings of the whole country would be shown
		}
		covers = a.covers(area)
	}
	return covers, nil
}

func (a capArea) hasShape() bool {
	return strings.TrimSpace(strings.Join(a.Polygon, "")+strings.Join(a.Circle, "")) != ""
}

// covers reports whether a includes an area, by shape or by code. It is also true if the two have
// nothing to compare, since a needless warning does less harm than a missing one.
func (a capArea) covers(area signage.Area) bool {
	here, located := pointOf(area)
	byShape := located && a.hasShape()
	byCode := area.Code != "" && len(a.Geocode) > 0
	inCircle := func(circle string) bool { return strings.TrimSpace(circle) != "" && here.inCircle(circle) }
	return !byShape && !byCode ||
		byShape && (slices.ContainsFunc(a.Polygon, here.inPolygon) || slices.ContainsFunc(a.Circle, inCircle)) ||
		byCode && slices.ContainsFunc(a.Geocode, func(g capValue) bool { return g.matches(area.Code) })
}

// matches reports whether a geocode equals code or, for Polish codes, overlaps it.
func (g capValue) matches(code string) bool {
	polish := g.ValueName.is("EMMA_ID") || g.ValueName.is("TERYT") || g.ValueName.is("TERC")
	return g.Value.is(strings.TrimSpace(code)) || polish && terytOverlap(teryt(g.Value.String()), teryt(code))
}
