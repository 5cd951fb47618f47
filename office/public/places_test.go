package public_test

import (
	"strings"
	"testing"

	"okienko/office"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestOnlyADeskAloneInItsRoomIsNamedByIt(t *testing.T) {
	p := plan.Plan{
		Departments: []plan.Department{{ID: "tax", Room: "3"}, {ID: "land", Room: "9"}, {ID: "roads"}, {ID: "annex", Site: "other"}},
		Desks: []plan.Desk{
			{ID: "in its department's room", Department: "tax"},
			{ID: "a guest there", Department: "roads", Room: "3"},
			{ID: "alone", Department: "tax", Room: "4"},
			{ID: "alone in its department's room", Department: "land"},
			{ID: "in another building", Department: "annex", Room: "4"},
			{ID: "without a room", Department: "roads"},
		},
	}
	for i, want := range []string{"", "", "4", "9", "4", ""} {
		if got := public.OwnRoom(&p, p.Desks[i]); got != want {
			t.Errorf("the desk %s has the room %q, want %q", p.Desks[i].ID, got, want)
		}
	}
}

func TestAStandInsRoomIsNamedOnlyWhileSheAloneCalls(t *testing.T) {
	d := open(t, nil, func(p *plan.Plan) {
		for i := range p.Desks {
			p.Desks[i].Room = "2"
		}
		helper := p.Desks[0]
		helper.ID, helper.Number, helper.Room, helper.Department, helper.Services = "helper", 99, "3", "tax", []plan.ServiceID{"tax"}
		p.Desks = append(p.Desks, helper)
	})
	d.issue("id-card", queue.Ordinary)
	service, _ := d.state.Queue.Plan.Service("id-card")
	for _, step := range []struct {
		command office.Command
		rooms   string
	}{
		{queue.TakeDesk{Desk: "helper", Clerk: "Beata"}, "2"},
		{queue.OpenOverflow{Department: "tax", Helps: service.Department, On: true}, "2 3"},
		{queue.TakeDesk{Desk: "d1", Clerk: "Anna"}, "2"},
		{queue.LeaveDesk{Desk: "d1"}, "2 3"},
		{queue.LeaveDesk{Desk: "helper"}, "2"},
	} {
		d.must(step.command)
		var rooms []string
		for _, place := range public.PlacesNow(&d.state.Queue, service) {
			rooms = append(rooms, place.Rooms...)
		}
		if got, standIn := strings.Join(rooms, " "), d.live().Tickets[0].StandIn; got != step.rooms || standIn != (step.rooms != "2") {
			t.Errorf("after %+v: got rooms %s and a stand-in: %v, want %s", step.command, got, standIn, step.rooms)
		}
	}
}
