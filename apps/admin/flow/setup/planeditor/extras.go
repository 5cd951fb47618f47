package planeditor

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/apps/admin/flow/setup/review"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
)

// After an item's form, the page shows how residents will see or hear the item, and some notes. What
// these are depends on the kind of item. In this file, i is the item's index in its list.

// itemExtras adds the preview and the notes of an item.
func (pb *pageBuilder) itemExtras(l forms.List, i int) {
	if pb.OnlyFields {
		return
	}

	v := pb.previewer()
	switch l.Kind {
	case forms.ServiceKind:
		pb.looks(servicePreview(v, pb.plan.Services[i], pb.state.isUnfolded)...)
	case forms.TileKind:
		pb.looks(v.Tiles(pb.plan.WithoutResting(shownTiles(pb.plan, pb.state.at))))
		pb.SmallPrint(phrase.T("offered.how_to_move"))
	case forms.OfferKind:
		pb.offerExtras(i)
	case forms.BookingRulesKind:
		pb.SmallPrint(phrase.T("comeback.hint"))
	case forms.DepartmentKind:
		pb.looks(v.Queues(pb.plan.Departments[i])...)
	case forms.DeskKind:
		pb.looks(v.Call(pb.plan.Desks[i])...)
	case forms.HallKind:
		pb.listenButton(preview.Previewer.HallSound, i)
		pb.looks(hallPreview(v, pb.plan.Halls[i].ID)...)
	case forms.KioskPlaceKind:
		pb.looks(v.Tiles(pb.plan.MenuAt(pb.plan.Kiosks[i].ID)))
	case forms.UnitKind:
		pb.unitNotes(pb.plan.Units[i].ID)
	case forms.WeekKind:
		pb.AddAll(v.NextOpenings()...)
	case forms.HolidaysKind:
		pb.holidayNotes()
	case forms.ClosureKind:
		pb.pastDaysNote()
	case forms.OfficeKind:
		pb.looks(v.Ticket(forms.FirstService(pb.plan))...)
		pb.officeNotes()
	case forms.PrivacyKind:
		pb.Body(phrase.T("setup.privacy_how"))
		pb.SmallPrint(phrase.T("setup.privacy_review"))
		pb.Add(page.Block{Kind: page.Note, ID: "clause", Glyph: "document", Text: phrase.T("setup.privacy_clause")})
		pb.AddAll(v.PrivacyNotice()...)
	case forms.RulesKind:
		pb.ruleNotes(l.Key(pb.plan, i))
	case forms.PronunciationKind:
		pb.listenButton(preview.Previewer.PronunciationSound, i)
	}
}

// looks adds a preview under the heading that says what it is, unless the preview is empty.
func (pb *pageBuilder) looks(blocks ...page.Block) {
	if len(blocks) > 0 {
		pb.SmallPrint(phrase.T("setup.looks"))
		pb.AddAll(blocks...)
	}
}

// servicePreview returns the tile of a service that is offered, and its ticket if asked for.
func servicePreview(v preview.Previewer, s plan.Service, withTicket bool) []page.Block {
	if s.Resting {
		return nil
	}
	blocks := []page.Block{v.Tiles([]plan.MenuItem{{Service: s.ID}})}
	if withTicket {
		blocks = append(blocks, v.Ticket(s)...)
	}
	return blocks
}

// shownTiles returns the kiosk's page that has the selected tile. Each outer item of at is a group.
func shownTiles(p *plan.Plan, at forms.Position) []plan.MenuItem {
	tiles := p.Menu
	for _, group := range at.Trail[:at.Depth()] {
		tiles = tiles[group.Index].Items
	}
	return tiles
}

// hallPreview returns a call of the hall's first desk, or nil if no desk calls into it.
func hallPreview(v preview.Previewer, hall plan.HallID) []page.Block {
	desks := forms.DesksCalling(v.Plan, hall)
	if len(desks) == 0 {
		return nil
	}
	d := desks[0]
	d.Halls = []plan.HallID{hall} // Call previews a desk's first hall
	return v.Call(d)
}

// listenButton adds the button that plays the sample of item i, in the language that the names show.
func (pb *pageBuilder) listenButton(sample func(preview.Previewer, int) preview.PlaySample, i int) {
	v := preview.Previewer{Plan: pb.plan, Lang: pb.state.editedLang(pb.plan)}
	pb.Actions("sound", pb.button("listen", "setup.do_listen", "", func() Result { return Result{Intent: sample(v, i)} }))
}

// unitNotes leads to the crest and colour of a unit, and says what a unit is.
func (pb *pageBuilder) unitNotes(unit plan.UnitID) {
	pb.Actions("brand", pb.button("unit_brand", "setup.part.brand", "arrow-right", func() Result {
		result := pb.state.ShowPart(pb.plan, forms.PartOf(forms.BrandPart))
		pb.state.SelectByKey(pb.plan, string(unit))
		return result
	}))
	pb.Add(page.Block{Kind: page.SecondaryText, ID: "about", Text: phrase.T("setup.unit_hint")})
}

// officeNotes gives the plan's revision. If the draft gives the office another language, it first warns
// how many names lack a text in that language.
func (pb *pageBuilder) officeNotes() {
	lang := pb.plan.Lang()
	missing := 0
	for _, p := range pb.Draft.Problems() {
		if p.Fault == plan.NotIn(lang) {
			missing++
		}
	}
	if missing > 0 && lang != pb.base.Lang() {
		text := phrase.T("language.names_missing", "In", i18n.InLanguage(pb.Lang, lang), "Number", strconv.Itoa(missing))
		pb.Note(page.Warning, text).ID = "untranslated"
	}

	revision := page.Row{Text: phrase.T("setup.fact_revision"), End: phrase.Literal(strconv.Itoa(pb.base.Revision))}
	pb.Add(page.Block{Kind: page.LabelValues, ID: "about", Rows: []page.Row{revision}})
}

// ruleNotes adds the hints and warnings under the form of a group of rules.
func (pb *pageBuilder) ruleNotes(group string) {
	hint := func(key string) { pb.Add(page.Block{Kind: page.SecondaryText, ID: key, Text: phrase.T(key)}) }
	switch group {
	case forms.NameRules:
		pb.AddAll(review.ErasureNotes(pb.base, pb.plan, pb.Office.Today())...)
		hint("names.hint")
		hint("names.hint_backups")
	case forms.PhoneRules:
		if pb.plan.WebAddress() == "" {
			note := pb.Note(page.Warning, phrase.T("phone.needs_pages"))
			note.ID = "lacks_web"
			note.Items = []screen.Item{pb.onlineButton()}
		}
		hint("phone.hint")
	default:
		hint("setup.rules_hint")
	}
}

// onlineButton returns a button that leads to the page where the office's web address is set.
func (pb *pageBuilder) onlineButton() screen.Item {
	return pb.intentButton("show_online", "frame.online", section.Open{NavItem: section.Online, Item: "address"})
}
