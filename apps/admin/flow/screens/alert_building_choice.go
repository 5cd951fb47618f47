package screens

import (
	"slices"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// An evacuation usually concerns one building, so the program must know where each screen is. This file has
// the two places in which a user chooses a [building]: before an evacuation, and in a screen's settings.

// buildingPage asks which building to evacuate.
func (pb *pageBuilder) buildingPage() {
	var rows []page.Row
	var alerts []signage.RaiseAlert
	add := func(id string, name phrase.Text, c signage.RaiseAlert) {
		count := phrase.Plural("audience.screens", len(pb.state.Reached(c.Audience)))
		rows = append(rows, page.Row{ID: id, Glyph: "building", Text: name, Detail: count})
		alerts = append(alerts, c)
	}

	for _, b := range pb.ownBuildings() {
		c, _ := pb.alertIn(b)
		add(string(b.site)+"/"+string(b.unit), phrase.Literal(pb.buildingName(b)), c)
	}
	add("all", phrase.T("building.all"), signage.RaiseAlert{Audience: pb.widestAudience()})

	pb.Page.Focus = "buildings"
	pb.Page.Bar = phrase.T("alert.not_sent_yet")
	pb.Heading(phrase.T("building.which"))
	pb.Rows(page.Block{Kind: page.List, ID: "buildings", Rows: rows}, func(i int) {
		pb.draft.Audience = alerts[i].Audience
		pb.draft.Sites = alerts[i].Sites
		pb.emergency.Open(atAlertOptions)
	})
	pb.FooterButton(pb.Back(pb.back), page.BackKey)
}

// buildingChoice lets a technician choose the building of a screen, if there is more than one
// possibility.
func (pb *pageBuilder) buildingChoice(v signage.Screen) {
	f := &pb.settings

	// Infer the building that the screen would have if the form named none.
	v.Settings = f.Settings
	v.Settings.Site = ""
	inferred, known := pb.buildingOf(v)
	isInUnitsBuilding := known && inferred.unit != ""
	if len(pb.plan.Sites) < 2 && !isInUnitsBuilding {
		return
	}

	sites := append([]plan.SiteID{""}, builder.Map(pb.plan.Sites, func(v plan.Site) plan.SiteID { return v.ID })...)

	// The empty choice stands for the inferred building, which is therefore listed again only if it
	// was chosen by name.
	sites = slices.DeleteFunc(sites, func(id plan.SiteID) bool { return id != "" && id == inferred.site && id != f.Site })

	name := func(id plan.SiteID) phrase.Text {
		switch {
		case id != "":
			return phrase.Literal(pb.buildingName(building{site: id}))
		case known:
			return phrase.Literal(pb.buildingName(inferred))
		}
		return phrase.T("building.unknown")
	}
	pb.Select("building", "building.field", builder.OneOf(f.Site, builder.Setter(&f.Site), name, sites...))
}
