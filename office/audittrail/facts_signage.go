package audittrail

import (
	"fmt"

	"okienko/office/signage"
)

// This file has the facts for the commands of package signage; see [Fact]. An item is one piece of
// content for the information screens.

// itemRule returns the rule of a command that changes an item.
func itemRule[C interface {
	namedCommand
	Target() signage.ItemID
}]() Rule {
	return ifChanged(func(o Office, c C) []Fact { return itemFacts(o, c.Target()) })
}

// itemFacts returns an item's phase, revision and title.
func itemFacts(o Office, id signage.ItemID) []Fact {
	f := Fact{About: "item/" + shortHash([]byte(id))}
	if item, known := o.Signage.Item(id); known {
		f.Value = joinWords(string(item.Phase), formatNumber(item.Revision), item.Edition().Label())
	}
	return []Fact{f}
}

func webFacts(o Office, c signage.SetWeb) []Fact {
	f := Fact{About: "unit/" + string(c.Unit) + "/web", Value: "turned_off"}
	if o.Signage.HasWeb(c.Unit) {
		f.Value = "turned_on"
	}
	return []Fact{f}
}

func addedToWebFacts(o Office, c signage.AddToWeb) (facts []Fact) {
	for _, ref := range c.Items {
		facts = append(facts, itemFacts(o, ref.Item)...)
	}
	return facts
}

// cancelledFacts returns, for each item or row (one event of a list) that a command names, whether
// it is cancelled. The values have the form of itemFacts.
func cancelledFacts(o Office, c signage.CancelItems) (facts []Fact) {
	for _, target := range c.Items {
		item, known := o.Signage.Item(target.Item)
		if !known {
			continue
		}

		add := func(key, title string, cancelled bool) {
			state := "takes_place"
			if cancelled {
				state = "called_off"
			}
			about := "item/" + shortHash([]byte(string(item.ID)+key))
			facts = append(facts, Fact{about, joinWords(state, formatNumber(item.Revision), title)})
		}

		label := item.Edition().Label()
		whole := signage.Announcement{Item: item}
		switch {
		case len(target.Rows) > 0: // only the rows are recorded
		case whole.HasCancelledDay() && label != "":
			day := signage.Event{From: item.Cancelled.Day.From, AllDay: true}
			add("", label+", "+formatBeginning(o, day), true)
		default:
			add("", label, whole.IsCancelled() || whole.HasCancelledDay())
		}

		for _, row := range target.Rows {
			title := ""
			if label != "" { // an item's label is withheld if it may name a child, and so are its rows' titles
				title = row.Title + ", " + formatBeginning(o, row) + " (" + label + ")"
			}
			add(digest(row), title, signage.Announcement{Item: item, Row: row}.IsCancelled())
		}
	}
	return facts
}

// formatBeginning returns the local start of an event, which distinguishes it from the other dates
// of its series. It becomes part of a title, which windows show unchanged.
func formatBeginning(o Office, row signage.Event) string {
	d := o.Bookings.Zone.Date(row.From)
	date := fmt.Sprintf("%d.%02d.%d", d.Day, d.Month, d.Year)
	if row.AllDay {
		return date
	}
	return date + " " + o.Bookings.Zone.TimeOfDay(row.From).String()
}

func screenFacts(o Office, id signage.ScreenID) []Fact {
	screen, _ := o.Signage.Screen(id)
	s := screen.Settings
	path := "screen/" + string(id)

	more := []any{s.Tags, s.Variants, s.Lit, s.Contrast, s.Still}

	// Newer settings are added only when set, so that replaying an older log gives the same digests.
	if s.Distance != 0 || s.Site != "" {
		more = append(more, s.Distance, s.Site)
	}
	if s.WhenOpen {
		more = append(more, s.WhenOpen)
	}
	if s.WebCode {
		more = append(more, "web_code")
	}

	return []Fact{
		{path + "/unit", string(s.Unit)},
		{path + "/layout", string(s.Layout)},
		{path + "/brightness", formatNumber(s.Brightness)},
		{path + "/volume", formatNumber(s.Volume)},
		{path + "/more", digest(more)},
	}
}

// sourceFacts returns a source's name and a hash of its settings. It leaves out the address, which may hold the secret
// of a private calendar.
func sourceFacts(o Office, id signage.SourceID) []Fact {
	f := Fact{About: "source/" + shortHash([]byte(id))}
	if source, known := o.Signage.Source(id); known {
		f.Value = joinWords(digest(source.Origin), source.Name)
	}
	return []Fact{f}
}

func alertFacts(o Office, id signage.AlertID) []Fact {
	f := Fact{About: "alert/" + shortHash([]byte(id))}
	if a, known := o.Signage.Alert(id); known && a.Ended == 0 {
		kind := Alerted
		if a.Drill {
			kind = Drill
		}
		f.Value = joinWords(kind, formatMoment(a.Until),
			a.Title.In(signage.Variant(o.Queue.Plan.Language)))
	}
	return []Fact{f}
}
