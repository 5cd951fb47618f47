package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/apps/admin/flow/setup/preview"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// A service is what a resident comes for, such as registering a car. Several of its fields affect other
// parts of the plan, so notes follow them: services_notes.go has those about the kiosk's menu and
// bookable times, and services_length.go those about the length of appointments.

// servicesPage is the table of services beside the selected service's form.
type servicesPage struct{ *listform.Page }

func (pg servicesPage) draw() {
	pg.ItemTable(listform.Table{})
	if !pg.HasItem {
		return
	}
	service := pg.Plan.Services[pg.Index]
	dated := datedFields{
		who:        plan.Subjects{Services: []plan.ServiceID{service.ID}},
		department: service.Department,
		hours:      true,
		access:     true,
		bookings:   pg.Plan.TakesBookings(service.ID),
	}

	// A service is opened mostly for its name or length, so the form comes before the calendar's entries.
	pg.ItemHeading()
	pg.ItemForm(listform.Form{AddField: pg.fieldWithNotes})
	overrideNotes(pg.Page, dated)

	// What it lacks goes under the table, since it would be out of sight under the form.
	pg.UseColumn(&pg.Out.Left)
	pg.OmissionNotes(pg.askIfByAppointment)
	pg.UseRightColumn()
	if pg.OnlyFields {
		return
	}

	links := []entryLink{seasonLink}
	if pg.State.IsUnfolded() { // the service's hours are under "More" too
		links = append(links, hoursLink)
	}
	entryLinks(pg.Page, dated.who, links...)
	looks(pg.Page, servicePreview(previewer(pg.Page), service, pg.State.IsUnfolded())...)
}

// fieldWithNotes adds a field of the form, followed by what it changes elsewhere in the plan.
func (pg servicesPage) fieldWithNotes(f listform.Field) {
	i := pg.Index
	switch f.Role {
	case forms.ServicePlace:
		control := pg.Control(f)
		if control.Hint.Empty() {
			control.Hint = newGroupHint(pg.Base, pg.Plan, i, pg.Lang)
		}
		pg.AddAll(madeRoomNotes(pg.Draft.BeforeEditOf(f.ID), pg.Plan, i, pg.Lang)...)
	case forms.ServiceLength:
		pg.AddField(f)
		pg.slotNotes(i)
		pg.firstDayOfSlots(pg.Plan.Services[i].ID)
	case forms.ServiceAccess:
		pg.AddField(f)
		pg.timesNotes(i, pg.Draft.BeforeEditOf(f.ID))
	default:
		pg.AddField(f)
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
