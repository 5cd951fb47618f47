package planeditor

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/omission"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/plan/edit"
)

// Some fields of a service change the rest of the plan. Choosing where its tile is changes the kiosk's
// menu, and choosing between tickets and appointments (its access) changes the offers of bookable times.
// A new service also inherits both from its department. This file has the notes that say so.
//
// base is the plan in force, p is the edited plan, and i is the service's index in p. beforeChoice is
// the edited plan from before the field was used, if that was the latest edit, and otherwise nil.

// newGroupHint names the kiosk's group in which the service's tile is about to appear. It is empty if
// the tile is in no group, or stays where it is.
func newGroupHint(base, p *plan.Plan, i int, lang string) phrase.Text {
	service := &p.Services[i]
	groups, _ := edit.TilePlace(p.Menu, service.ID)
	before, _ := edit.TilePlace(base.Menu, service.ID)
	if len(groups) == 0 || service.Resting || slices.Equal(groups, before) {
		return phrase.Text{}
	}

	names := builder.Map(groups, func(group plan.Names) string { return group.In(lang) })
	return phrase.T("offered.in_group", "Name", strings.Join(names, " › "))
}

// madeRoomNotes returns a note for each tile that has just left the kiosk's first page to make room for
// the service.
func madeRoomNotes(beforeChoice, p *plan.Plan, i int, lang string) (notes []page.Block) {
	if beforeChoice == nil {
		return nil
	}

	for n, tile := range p.WithoutResting(beforeChoice.Menu) {
		stays := slices.ContainsFunc(p.Menu, func(other plan.MenuItem) bool { return other.Service == tile.Service && other.Name == tile.Name })
		isOwnTile := slices.Equal(plan.ServicesOf([]plan.MenuItem{tile}), []plan.ServiceID{p.Services[i].ID})
		if stays || isOwnTile {
			continue
		}

		name := forms.ServiceName(p, tile.Service, lang) + tile.Name.In(lang) // a tile has one or the other
		text := phrase.T("offered.made_room", "Name", name)
		if s := &p.Services[i]; tile.Service != "" && s.Displaces == tile.Service && forms.HasSeason(p, s.ID) {
			text = phrase.T("offered.made_room_in_season", "Name", name)
		}
		notes = append(notes, page.Block{Kind: page.Note, ID: "made_room " + strconv.Itoa(n), Severity: page.Info, Text: text})
	}
	return notes
}

// timesNotes names the bookable times that the service is about to get, each with a button that opens them.
func (pg servicesPage) timesNotes(i int, beforeChoice *plan.Plan) {
	s := &pg.Plan.Services[i]
	if n := forms.FirstOffer(pg.Plan, s.ID); n >= 0 && isUnreviewed(pg.Base, beforeChoice, s, pg.Plan.Appointments[n]) {
		open := pg.LinkButton("show_times", "setup.part.appointments", forms.ItemPath("appointments", n))
		pg.Add(page.Block{Kind: page.Note, ID: "new_times", Text: phrase.T("usual.new_times"), Items: []screen.Item{open}})
	}

	for n, offer := range pg.Plan.Appointments {
		if isNewlyShared(pg.Base, s.ID, offer) {
			open := pg.LinkButton("show_inherited "+strconv.Itoa(n), "setup.part.appointments", forms.ItemPath("appointments", n))
			text := sharedTimesText(pg.Plan, s.ID, offer, pg.Lang)
			pg.Add(page.Block{Kind: page.Note, ID: "inherited_times " + strconv.Itoa(n), Text: text, Items: []screen.Item{open}})
		}
	}
}

// isUnreviewed reports whether the user should look at the service's first offer. That is so right after
// her choice has created it. If the service becomes appointment-only, it stays so until the offer gets
// hours of its own or is closed to online booking.
func isUnreviewed(base, beforeChoice *plan.Plan, s *plan.Service, offer plan.Offer) bool {
	isJustMade := beforeChoice != nil && edit.IsNew(string(offer.ID)) && forms.FirstOffer(beforeChoice, s.ID) < 0
	becomesByAppointment := s.ByAppointment && forms.FirstOffer(base, s.ID) < 0
	isUnlimited := offer.WhenOpen && offer.Online != plan.None
	return isJustMade || (becomesByAppointment && isUnlimited)
}

// isNewlyShared reports whether a service is about to share an offer with other services.
func isNewlyShared(base *plan.Plan, id plan.ServiceID, offer plan.Offer) bool {
	if len(offer.Services) < 2 || !slices.Contains(offer.Services, id) {
		return false
	}
	return !slices.ContainsFunc(base.OffersOf(id), func(old plan.Offer) bool { return old.ID == offer.ID })
}

// sharedTimesText names an offer's hours, and its services other than id.
func sharedTimesText(p *plan.Plan, id plan.ServiceID, offer plan.Offer, lang string) phrase.Text {
	when := hourstext.Week(offer.Hours, lang)
	if offer.WhenOpen {
		when = i18n.Localize(lang, phrase.T("usual.whenever_open"))
	}
	offer.Services = withoutService(offer.Services, id)
	return phrase.T("usual.inherits_times", "Services", i18n.Localize(lang, forms.OfferName(p, offer, lang)), "Hours", when)
}

// askIfByAppointment turns the note that the service has no tile into the question whether it is by
// appointment only. Before a service could be marked in that way, offices left out its tile instead.
func (pg servicesPage) askIfByAppointment(lack omission.Kind, note *page.Block) {
	if lack != omission.NoTile || forms.AccessOf(pg.Plan, pg.Index) != plan.BothWays {
		return
	}

	mark := func(p *plan.Plan) { forms.SetAccess(pg.Base, p, pg.Index, plan.AppointmentsOnly) }
	note.Text = phrase.T("usual.no_tile")
	note.Items = []screen.Item{pg.ActionButton("by_appointment", "common.yes", "", func() listform.Result { return pg.Edited(mark) })}
}
