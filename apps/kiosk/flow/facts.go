package flow

import (
	"slices"
	"time"

	"okienko/internal/text/hours"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// facts is the kiosk's extract of the office's state. It shares no mutable data with the state.
type facts struct {
	known  bool
	office plan.Names
	status string
	hours  calendar.Calendar
	day    queue.Day
	today  hours.Today // today's changes to the hours
	plan   plan.Plan   // replaced by a new one and never changed
	front  plan.Names  // the front office's name, if its rooms are not enough
	staff  []place     // the front office's location
	menu   []entry
	level  int  // the office's feature level
	mute   bool // the office knows that this kiosk cannot speak

	alerts []signage.Alert // that stop the queue in this building, the most urgent first

	books        bool                   // the office has offers or bookings
	appointments map[string]appointment // today's, by code
}

// entry is a menu tile: a service with its current offer, or a group.
type entry struct {
	service plan.ServiceID // empty for a group
	name    plan.Names
	letter  string
	waiting int
	offer   forecast.Offer
	refused queue.Code // why no ticket is issued; empty if one is
	favour  bool       // only priority tickets can still be served today
	opens   queue.Moment
	closes  queue.Moment // not after opens when it is closed all day
	served  bool         // an open desk serves it
	resting bool         // a desk that serves it is on a break
	hall    plan.Names   // in which its calls are shown
	spoken  bool         // that hall speaks them
	stop    queue.Stop   // why staff have stopped it, and until when
	where   []place
	bring   []plan.Names
	entries []entry
}

// place is a set of rooms on one floor.
type place struct {
	rooms []string
	floor plan.Names
	site  plan.Names // the building, where the office has several
}

func gather(s *queue.State, at queue.Moment, zone *time.Location, offer offers, here plan.KioskID) facts {
	p := &s.Plan
	g := gatherer{s, at, offer, s.Callers(at)}
	kiosk, _ := p.Kiosk(here)
	front, staff := frontOffice(p)
	return facts{
		known:  p.Revision > 0,
		office: p.Name,
		status: p.StatusPage(),
		hours:  p.HoursOf(kiosk.Site), // a plan is replaced and never changed
		day:    s.Day,
		today: hours.Changed(s, at, zone, func(id plan.DepartmentID) bool {
			d, _ := p.Department(id)
			return kiosk.Site == "" || d.Site == kiosk.Site
		}),
		plan:  *p,
		front: front,
		staff: staff,
		menu:  g.menu(p.MenuAt(here)),
	}
}

// gatherer builds the menu from the office's state at a given time.
type gatherer struct {
	*queue.State
	at      queue.Moment
	offer   offers
	callers queue.Callers
}

// offers returns what a service offers now.
type offers func(plan.ServiceID) forecast.Offer

// offersIn returns the offers by the latest forecast.
func (m Model) offersIn(q *queue.State, at queue.Moment) offers {
	latest := m.forecasts.Forecast()
	return func(id plan.ServiceID) forecast.Offer { return latest.Offer(q, id, at) }
}

func (g *gatherer) menu(menu []plan.Entry) []entry {
	list := make([]entry, 0, len(menu))
	for _, e := range menu {
		if e.Service == "" {
			list = append(list, entry{name: e.Name, entries: g.menu(e.Entries)})
			continue
		}
		if service, ok := g.Plan.Service(e.Service); ok {
			list = append(list, g.service(service))
		}
	}
	return list
}

func (g *gatherer) service(service plan.Service) entry {
	offer := g.offer(service.ID)
	e := entryOf(&g.Plan, service)
	e.waiting = offer.Waiting
	e.opens, e.closes = g.HoursOf(service.ID)
	e.served, e.resting = g.callers.Serve(service.ID), g.rests(service.ID)
	if stop, stopped := g.Stopped(service.ID, g.at); stopped {
		e.stop = stop
	}
	return e.withOffer(offer)
}

// entryOf returns a service's entry using only the plan.
func entryOf(p *plan.Plan, service plan.Service) entry {
	e := entry{
		service: service.ID, name: service.Name, letter: service.Series,
		where: gatherPlaces(p, service), bring: slices.Clone(service.Bring),
	}
	if i := slices.IndexFunc(p.Desks, func(d plan.Desk) bool { return d.Offers(service.ID) && len(d.Halls) > 0 }); i >= 0 {
		hall, _ := p.Hall(p.Desks[i].Halls[0])
		e.hall, e.spoken = hall.Name, hall.Announce != plan.ChimeOnly
	}
	return e
}

// rests reports whether a desk that offers the service is on a break.
func (g *gatherer) rests(id plan.ServiceID) bool {
	return slices.ContainsFunc(g.Plan.Desks, func(place plan.Desk) bool {
		d, _ := g.Desk(place.ID)
		return d.OnBreak() && place.Offers(id)
	})
}

// withOffer returns the entry updated with an offer.
func (e entry) withOffer(o forecast.Offer) entry {
	e.offer, e.refused, e.favour = o, "", o.Refusal != nil && o.First == nil
	if o.Refusal != nil && !e.favour {
		e.refused = o.Refusal.Code
	}
	return e
}

// withForecast returns a copy of the menu with updated waits.
func withForecast(menu []entry, f *forecast.Forecast) []entry {
	menu = slices.Clone(menu)
	for i, e := range menu {
		if e.service != "" {
			menu[i] = e.withOffer(e.offer.With(f))
		}
		menu[i].entries = withForecast(e.entries, f)
	}
	return menu
}

// serviceCount returns the number of services under a tile.
func (e entry) serviceCount() int {
	if e.service != "" {
		return 1
	}
	n := 0
	for _, below := range e.entries {
		n += below.serviceCount()
	}
	return n
}

// expected returns the wait for a priority or an ordinary ticket.
func (e entry) expected(favour bool) queue.Range {
	if favour {
		return e.offer.Preferential
	}
	return e.offer.Wait
}

// isLong reports whether the midpoint of a wait exceeds longWait.
func isLong(r queue.Range) bool { return r.From+r.To > 2*longWait }

// gatherPlaces returns a service's rooms by floor, in plan order. If no desk serves it, it returns
// the department's room.
func gatherPlaces(p *plan.Plan, service plan.Service) []place {
	if d, _ := p.Department(service.Department); d.Room != "" && !p.Served(service.ID) {
		return []place{{rooms: []string{d.Room}, floor: d.Floor, site: building(p, d.ID)}}
	}
	return placesOf(p, func(d plan.Desk) bool { return d.Offers(service.ID) })
}

// frontOffice returns where residents can get help, if anywhere. The default name is omitted when
// there are rooms, since it adds nothing.
func frontOffice(p *plan.Plan) (name plan.Names, where []place) {
	d, ok := p.FrontDepartment()
	if !ok {
		return name, nil
	}
	where = placesOf(p, func(desk plan.Desk) bool { return desk.Department == d.ID })
	if d.Room != "" {
		where = []place{{rooms: []string{d.Room}, floor: d.Floor, site: building(p, d.ID)}}
	}
	if len(where) == 0 || !d.Name.IsFrontOffice() {
		name = d.Name
	}
	return name, where
}

// placesOf returns the rooms of the matching desks, by floor.
func placesOf(p *plan.Plan, some func(plan.Desk) bool) []place {
	var list []place
	for _, d := range p.Desks {
		d = public.Located(p, d)
		site := building(p, d.Department)
		if !some(d) || d.Room == "" && site == (plan.Names{}) {
			continue
		}
		i := slices.IndexFunc(list, func(pl place) bool { return pl.floor == d.Floor && pl.site == site })
		if i < 0 {
			list, i = append(list, place{floor: d.Floor, site: site}), len(list)
		}
		if d.Room != "" && !slices.Contains(list[i].rooms, d.Room) {
			list[i].rooms = append(list[i].rooms, d.Room)
		}
	}
	return list
}

// building returns the name of a department's site, if the office has several.
func building(p *plan.Plan, id plan.DepartmentID) plan.Names {
	if len(p.Sites) < 2 {
		return plan.Names{}
	}
	d, _ := p.Department(id)
	site, _ := p.Site(d.Site)
	return site.Name
}

// find returns a service of the menu.
func find(menu []entry, id plan.ServiceID) (entry, bool) {
	for _, e := range menu {
		if e.service == id && id != "" {
			return e, true
		}
		if found, ok := find(e.entries, id); ok {
			return found, true
		}
	}
	return entry{}, false
}

// open reports whether tickets are issued at the given time.
func (f facts) open(at queue.Moment) bool {
	return f.day.Open && at >= f.day.Opens && at < f.day.Closes
}
