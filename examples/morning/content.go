package main

import (
	"slices"

	"okienko/examples/lesznowola/screens"
	"okienko/office/plan"
	"okienko/office/signage"
)

// Package screens invents a week of content for information screens. This file adapts it to the
// example: to the visitor's language, the hall's display and the web pages.

// outage is the item that announces a cut in the water supply.
const outage signage.ItemID = "water"

// webItems lists the items that also appear on the web and at the kiosk, each with the unit on
// whose page it appears. Package screens itself addresses its items only to screens.
var webItems = map[signage.ItemID]plan.UnitID{
	outage:    ownUnit,
	"budget":  ownUnit,
	"vote":    ownUnit,
	"concert": screens.CultureCentre,
	"events":  screens.CultureCentre,
	"choir":   screens.CultureCentre,
}

// contentCommands returns the commands that publish the week's content for a visitor who reads
// lang.
func contentCommands(week screens.Week, lang string) ([]signage.Command, error) {
	items, err := week.Items()
	if err != nil {
		return nil, err
	}
	poster, err := week.Poster()
	if err != nil {
		return nil, err
	}

	commands := []signage.Command{
		signage.SetWeb{Unit: ownUnit, On: true},
		signage.SetWeb{Unit: screens.CultureCentre, On: true},
	}
	for _, item := range slices.Insert(items, 0, poster) {
		// In the example, the hall's display belongs to the office itself (ownUnit), and not to the
		// unit TownHall. So it must be added to the audience of the town hall's items.
		audience := &item.Edition.Audience
		if slices.Contains(audience.Units, screens.TownHall) {
			audience.Units = append(audience.Units, ownUnit)
		}

		// The screens would show an untranslated item in Polish. Such an item is left out, or, if
		// it is one of webItems, published only on the web.
		unit, isOnWeb := webItems[item.Item]
		isTranslated := item.Edition.Content.Title.Own(signage.Variant(lang)) != ""
		if !isTranslated {
			if !isOnWeb {
				continue
			}
			*audience = signage.Audience{}
		}
		if isOnWeb {
			item.Unit = unit
			audience.Web = []plan.UnitID{unit}
		}

		if item.Item == outage {
			item.Edition.Schedule.From = 0 // show it at once; package screens would announce it only from Sunday
		}

		commands = append(commands, item)
		if item.Edition.Content.Kind == signage.Events {
			commands = append(commands, cancelThirdRow(item))
		}
	}
	return commands, nil
}

// cancelThirdRow returns the command that cancels the third event in the culture centre's
// programme, to show how a cancellation looks. It takes the third because the second also has an
// invitation of its own, which would contradict the cancellation. Revision 1 is the programme as it
// was first published.
func cancelThirdRow(programme signage.SaveItem) signage.CancelItems {
	return signage.CancelItems{Items: []signage.Cancellation{{
		Ref:    signage.Ref{Item: programme.Item, Revision: 1},
		Rows:   programme.Edition.Content.Data.Events[2:3],
		Remark: "Zapraszamy za tydzień.",
	}}}
}

// isVisitorsNotice reports whether an item was published by the visitor, and not by the example.
func isVisitorsNotice(i signage.Item) bool {
	_, isExamples := webItems[i.ID]
	return i.Unit == ownUnit && i.Live != nil && !isExamples
}
