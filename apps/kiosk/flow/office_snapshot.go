package flow

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"okienko/internal/brand"
	"okienko/internal/brand/pictogram"
	"okienko/internal/text/phrase"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

// snapshot is the part of the office's state that the kiosk needs between two updates. It shares no
// mutable data with the state. [Model.updateSnapshot] builds it.
type snapshot struct {
	known             bool // the office has a plan
	officeName        plan.Names
	brand             brand.Identity
	statusURL         string // the page on which tickets are tracked; empty if there is none
	days              plan.Days
	site              plan.SiteID // the kiosk's building; empty if there are several and it is in none
	day               queue.Day
	plan              plan.Plan      // replaced, never changed
	frontOfficeName   plan.Names     // the front office's name, if its rooms are not enough
	frontOfficePlaces []public.Place // the front office's location
	menu              []menuEntry
	next              map[plan.ServiceID]nextDays // replaced, never changed
	firstTicket       queue.Moment                // when today's tickets begin; it may be before opening
	level             int                         // the office's feature level
	knownMute         bool                        // the office has recorded that this kiosk cannot speak

	alerts     []signage.Alert // those that stop the queue in this building, the most urgent first
	evacuation queue.Interval

	takesAppointments bool
	appointments      map[string]appointment // today's, by code
}

// menuEntry is a menu tile: a service with its current offer, or a group.
type menuEntry struct {
	isClosedGroup bool // see withDutyFirst

	service      plan.ServiceID // empty for a group
	name         plan.Names
	letter       string
	glyph        string // its pictogram, or else a service's letter
	offer        forecast.Offer
	refusal      queue.Code            // why no ticket is issued; empty if one is
	priorityOnly bool                  // only priority tickets can still be served today
	day          plan.ServiceDay       // today's hours, as residents are told them
	hall         plan.Hall             // shows the service's calls; zero if no hall does
	groundHall   plan.Hall             // replaces hall for people who stay on the ground floor
	stop         queue.Stop            // why staff have stopped the service, and until when
	venue        public.Venue          // where it is served
	bring        []plan.Names          // the documents to bring
	also         []plan.Names          // the further services of an appointment
	sentences    []*plan.CalendarEntry // the entries in which the office says something about the service
	hours        calendar.Span         // the service's hours on the day of those entries
	entries      []menuEntry           // the members of a group

	ordinary, preferential public.Answer // the wait for a ticket taken now, without and with priority
}

// newSnapshot returns the fields of a snapshot that come from the queue's state. here is this
// kiosk.
func newSnapshot(s *queue.State, at queue.Moment, zone *time.Location, offer offerFunc, answers public.Answers, here plan.KioskID) snapshot {
	p := &s.Plan
	days := s.Days(at, zone)
	builder := menuBuilder{s, days.On(days.Today.Date), at, offer, answers}

	kiosk, _ := p.Kiosk(here)
	if len(p.Sites) == 1 {
		kiosk.Site = p.Sites[0].ID
	}

	frontName, frontPlaces := frontOffice(p, builder.today)
	return snapshot{
		known:             p.Revision > 0,
		officeName:        p.Name,
		brand:             brand.Of(p.BrandOf("")),
		statusURL:         p.StatusPage(),
		days:              days,
		site:              kiosk.Site,
		day:               s.Day,
		firstTicket:       public.FirstTicket(&s.Day, plan.ServicesOf(p.MenuAt(here))),
		evacuation:        s.Evacuation,
		plan:              *p,
		frontOfficeName:   frontName,
		frontOfficePlaces: frontPlaces,
		menu:              builder.menu(p.MenuOn(here, days.Today.Date)),
	}
}

// menuBuilder builds the menu from the office's state at a given time.
type menuBuilder struct {
	*queue.State
	today   plan.Day
	at      queue.Moment
	offer   offerFunc
	answers public.Answers
}

// offerFunc returns what a service offers now.
type offerFunc func(public.Answers, plan.ServiceID) forecast.Offer

// entryIn returns a service's entry, whether or not it is on the menu.
func (env environment) entryIn(q *queue.State, service plan.Service) menuEntry {
	builder := menuBuilder{q, env.snapshot.businessDay(), env.now, public.Answers.Offer, public.Ask(q, env.forecasts.Forecast(), env.now)}
	return builder.service(service)
}

// answerTo returns the answer for a waiting ticket. It needs the latest forecast: the cached one may be older than the
// ticket, and is not renewed on pages that show no waits.
func (env environment) answerTo(q *queue.State, id queue.TicketID) public.Answer {
	return public.Ask(q, env.forecasts.Latest(), max(env.now, q.Now)).Ticket(id)
}

func (b *menuBuilder) menu(menu []plan.MenuItem) []menuEntry {
	list := make([]menuEntry, 0, len(menu))
	for _, item := range menu {
		if item.Service == "" {
			list = append(list, menuEntry{name: item.Name, glyph: pictogram.Glyph(item.Pictogram), entries: b.menu(item.Items)})
			continue
		}
		if service, ok := b.Plan.Service(item.Service); ok {
			list = append(list, b.service(service))
		}
	}
	return list
}

func (b *menuBuilder) service(service plan.Service) menuEntry {
	offer := b.offer(b.answers, service.ID)
	venue := public.VenueNow(b.State, queue.Ticket{Service: service.ID}, b.at)
	e := entryAt(&b.Plan, b.today, service, venue)
	e.day = b.today.Service(service.ID)

	e.ordinary = b.answers.Service(service.ID, queue.Ordinary)
	e.preferential = b.answers.Service(service.ID, queue.Preferential)
	if stop, stopped := b.WithoutTickets(service.ID, b.at); stopped {
		e.stop = stop
	}
	return e.withOffer(offer)
}

// entryOn returns a service's entry with the places of a day, and without its queue.
func entryOn(p *plan.Plan, day plan.Day, service plan.Service) menuEntry {
	return entryAt(p, day, service, public.VenueOn(p, day, service, queue.Scope{}))
}

// entryAt is like entryOn, for a venue that is known already.
func entryAt(p *plan.Plan, day plan.Day, service plan.Service, venue public.Venue) menuEntry {
	e := menuEntry{
		service:   service.ID,
		name:      service.Name,
		letter:    service.Series,
		glyph:     cmp.Or(pictogram.Glyph(service.Pictogram), service.Series),
		bring:     slices.Clone(service.Bring),
		sentences: day.ServiceSentences(service.ID),
	}
	if len(e.sentences) > 0 {
		e.hours = day.Service(service.ID).Hours
	}
	return e.withVenue(p, venue)
}

// withOffer returns the entry updated with an offer.
func (e menuEntry) withOffer(o forecast.Offer) menuEntry {
	e.offer = o
	e.refusal = ""

	// o.Refusal refuses an ordinary ticket, and o.First refuses a priority ticket.
	e.priorityOnly = o.Refusal != nil && o.First == nil
	if o.Refusal != nil && !e.priorityOnly {
		e.refusal = o.Refusal.Code
	}
	return e
}

// withForecast returns a copy of the menu with updated waits.
func withForecast(menu []menuEntry, f *forecast.Forecast, now queue.Moment) []menuEntry {
	menu = slices.Clone(menu)
	for i, e := range menu {
		if e.service != "" {
			e.ordinary = e.ordinary.With(f, now)
			e.preferential = e.preferential.With(f, now)
			menu[i] = e.withOffer(e.offer.With(f))
		}
		menu[i].entries = withForecast(e.entries, f, now)
	}
	return menu
}

// serviceCount returns the number of services under a tile.
func (e menuEntry) serviceCount() int {
	if e.service != "" {
		return 1
	}
	n := 0
	for _, below := range e.entries {
		n += below.serviceCount()
	}
	return n
}

// answer returns the wait and the advice for a priority or an ordinary ticket taken now.
func (e menuEntry) answer(priority bool) public.Answer {
	if priority {
		return e.preferential
	}
	return e.ordinary
}

// isLongWait reports whether the midpoint of a wait exceeds longWaitMinutes.
func isLongWait(w public.Wait) bool { return w.Known && w.From+w.To > 2*longWaitMinutes }

// frontOffice returns where residents can get help, if anywhere. The default name is omitted when
// there are rooms, since it adds nothing.
func frontOffice(p *plan.Plan, day plan.Day) (name plan.Names, where []public.Place) {
	d, ok := p.FrontDepartment()
	if !ok || public.IsShut(p, day, d.ID) {
		return name, nil
	}
	where = public.PlacesOfDepartmentOn(p, day, d)
	if len(where) == 0 || !d.Name.IsFrontOffice() {
		name = d.Name
	}
	return name, where
}

// findService returns the entry of a service at any level of the menu, or false if it is not there.
func findService(menu []menuEntry, id plan.ServiceID) (menuEntry, bool) {
	for _, e := range menu {
		if e.service == id && id != "" {
			return e, true
		}
		if found, ok := findService(e.entries, id); ok {
			return found, true
		}
	}
	return menuEntry{}, false
}

// businessDay returns the day to which tickets belong.
func (s snapshot) businessDay() plan.Day { return s.days.On(s.days.Today.Date) }

// rules returns a queue state without tickets. It can answer the questions that depend only on the
// plan, the level and the last evacuation.
func (s snapshot) rules() *queue.State {
	return &queue.State{Plan: s.plan, Level: s.level, Evacuation: s.evacuation}
}

// isOpen reports whether tickets are issued at the given time.
func (s snapshot) isOpen(at queue.Moment) bool {
	return s.day.Open && at >= s.firstTicket && at < s.day.Closes
}

// isTooLate reports whether somebody who comes at a moment has lost the booked time.
func (s snapshot) isTooLate(booked, at queue.Moment) bool {
	return at > s.rules().LastCheckIn(booked)
}

// hasStatusPage reports whether a ticket can be tracked remotely: the office knows it and has a status
// page.
func (s snapshot) hasStatusPage(t ticket) bool { return !t.offline && s.statusURL != "" }

// typedAddress returns the address of the tickets' status page as people type it, without the
// scheme. A ticket's short code may be appended; otherwise the page asks for it.
func (s snapshot) typedAddress() phrase.Text {
	_, address, _ := strings.Cut(s.statusURL, "://")
	return phrase.Literal(address)
}
