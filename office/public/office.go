package public

import (
	"cmp"
	"slices"
	"time"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Office is the public part of the office's configuration, which is sent to the web program. It
// changes seldom.
type Office struct {
	Name         plan.Names   `json:"name"`
	Language     string       `json:"language,omitempty"` // see Lang
	Zone         string       `json:"zone"`
	WebAddress   string       `json:"web_address,omitempty"` // see plan.Plan.WebAddress
	Mails        bool         `json:"mails,omitempty"`       // it has a mail server
	EarlyMinutes int          `json:"early_minutes"`         // how early an appointment may check in
	LateMinutes  int          `json:"late_minutes"`          // how late it may check in, and still keep its time
	Sites        []Site       `json:"sites"`
	Departments  []Department `json:"departments"`
	Services     []Service    `json:"services"`
	Halls        []Hall       `json:"halls,omitempty"`
	Colour       plan.Colour  `json:"colour,omitempty"`
	Crest        plan.Crest   `json:"crest,omitempty"`

	LimitsEarly bool `json:"limits_early,omitempty"` // without it, an appointment may check in at any earlier time of its day

	Privacy Privacy `json:"privacy,omitzero"`

	SMSCountry string `json:"sms_country,omitempty"` // the calling code of the numbers to which it sends SMS; empty if it sends none

	// Days says when and where each service is planned to be served. It lacks what staff have changed today, which comes
	// in Live.
	Days plan.Days `json:"days,omitzero"`
}

// Lang returns the office's language: "pl", "en" or "uk".
func (o Office) Lang() string { return plan.Languages(o.Language)[0] }

// Abroad is like [plan.Plan.Abroad].
func (o Office) Abroad() bool { return (&plan.Plan{Language: o.Language, Zone: o.Zone}).Abroad() }

// CallingCode is like [plan.Plan.CallingCode].
func (o Office) CallingCode() string {
	return (&plan.Plan{Language: o.Language, Zone: o.Zone}).CallingCode()
}

// Site is one building.
type Site struct {
	ID   plan.SiteID `json:"id"`
	Name plan.Names  `json:"name"`

	Address string `json:"address,omitempty"`
	Phone   string `json:"phone,omitempty"` // see plan.Plan.PhoneOf
	Map     string `json:"map,omitempty"`   // see plan.Site.MapLink
}

// Department says where a group of services is.
type Department struct {
	ID    plan.DepartmentID `json:"id"`
	Site  plan.SiteID       `json:"site"`
	Name  plan.Names        `json:"name"`
	Floor plan.Names        `json:"floor,omitzero"`
	Room  string            `json:"room,omitempty"`
	Short plan.Names        `json:"short,omitzero"` // a shorter name, for displays
}

// Service is something that a resident comes for.
type Service struct {
	ID         plan.ServiceID    `json:"id"`
	Department plan.DepartmentID `json:"department"`
	Name       plan.Names        `json:"name"`
	Bring      []plan.Names      `json:"bring,omitempty"`
	Minutes    int               `json:"minutes"`            // expected length of a visit
	Bookable   bool              `json:"bookable,omitempty"` // residents can book it on-line
	ByStaff    bool              `json:"by_staff,omitempty"` // staff can book it for those who call
	Horizon    int               `json:"horizon,omitempty"`  // days ahead that can be booked on-line

	// An offer is a set of bookable hours at some desks. Offer names the first in which this service can be booked
	// on-line. Services of one department with the same Offer compete for the same appointments.
	Offer  plan.OfferID `json:"offer,omitempty"`
	Places int          `json:"places,omitempty"` // how many appointments a day can be booked on-line, at most

	People int `json:"people,omitempty"` // the most in one on-line appointment; zero means one

	Addable []plan.ServiceID `json:"addable,omitempty"` // the services that can share an on-line appointment with it

	Keywords plan.Names `json:"keywords,omitzero"` // for the search
	Series   string     `json:"series,omitempty"`  // the letters of its numbers

	Pictogram string `json:"pictogram,omitempty"`

	Resting bool `json:"resting,omitempty"` // it is not provided at present, but may still have tickets and appointments

	NoTile bool `json:"no_tile,omitempty"` // the office has kiosks, and their menu lacks it
	Quota  int  `json:"quota,omitempty"`   // tickets a day; 0 is no limit
}

// OfficeOf returns the public part of the configuration. The result shares slices with the plan,
// which is safe because a plan is replaced and never modified.
func OfficeOf(s *office.State) Office {
	finish := new(OfficeReader).Read(s)
	return finish()
}

// OfficeReader is like [OfficeOf], for a caller that asks often. It caches the coming days until
// the plan or the date changes. The zero value is ready to use.
type OfficeReader struct {
	basis   daysBasis
	days    plan.Days
	addable addableCache
}

// daysBasis is everything on which the coming days depend. They are computed again when it changes.
type daysBasis struct {
	version       plan.Version
	first         calendar.Date // the first date that is published
	business      calendar.Date // the date of the business day
	openInAbsence bool          // the older rule applies, by which a clerk's absence closes no service
}

// Read copies what it needs of the state, and returns a function that finishes the Office.
// Computing the coming days is slow, so it is left to that function, which the caller can run after
// it has released the state.
func (r *OfficeReader) Read(s *office.State) func() Office {
	o := undatedOffice(s)

	// Any zone will do: it affects only the times of today's changes by staff, which Office leaves
	// out.
	unfiltered := s.Queue.Days(s.Queue.Now, time.UTC) // with the private parts of the plan too
	r.addable.fill(o.Services, &s.Queue)
	basis := daysBasis{
		version:       unfiltered.Plan.Version(),
		first:         firstPublicDate(&s.Queue),
		business:      unfiltered.Today.Date,
		openInAbsence: unfiltered.OpenInAbsence,
	}

	return func() Office {
		if basis != r.basis {
			r.basis = basis
			r.days = unfiltered.Public(basis.first)
		}
		o.Days = r.days
		return o
	}
}

// undatedOffice returns the part of Office that does not depend on the coming days.
func undatedOffice(s *office.State) Office {
	p := &s.Queue.Plan
	o := Office{
		Name:         p.Name,
		Language:     p.Language,
		Zone:         p.Zone,
		WebAddress:   p.WebAddress(),
		Mails:        s.Bookings.Server.Address != "",
		EarlyMinutes: int(p.Rules.Early().Minutes()),
		LateMinutes:  int(p.Rules.Late().Minutes()),
		Colour:       p.Colour,
		Crest:        p.Crest,
		LimitsEarly:  p.Rules.LimitsEarly(),
		Privacy:      PrivacyOf(s),
		SMSCountry:   s.Bookings.SMS.Country,
	}

	for _, site := range p.Sites {
		o.Sites = append(o.Sites, Site{
			ID:      site.ID,
			Name:    site.Name,
			Address: site.Address,
			Phone:   p.PhoneOf(site.ID),
			Map:     site.MapLink(),
		})
	}

	day := s.Queue.Planned()
	for _, d := range p.Departments {
		o.Departments = append(o.Departments, departmentOn(day, d))
	}
	for _, service := range p.Services {
		shown := serviceOf(p, day, service)
		shown.People = queue.StoredPeople(booking.MostPeople(&s.Queue, service.ID, booking.Online))
		o.Services = append(o.Services, shown)
	}
	for _, h := range p.Halls {
		o.Halls = append(o.Halls, HallOf(&s.Queue, h))
	}
	return o
}

// departmentOn returns the public part of a department, with the room that it has on day.
func departmentOn(day plan.Day, d plan.Department) Department {
	location := day.DepartmentLocation(d)
	return Department{
		ID:    d.ID,
		Site:  d.Site,
		Name:  d.Name,
		Floor: location.Floor,
		Room:  location.Room,
		Short: d.Short,
	}
}

// serviceOf returns the public part of a service, except the fields People and Addable.
func serviceOf(p *plan.Plan, day plan.Day, s plan.Service) Service {
	service := Service{
		ID:         s.ID,
		Department: s.Department,
		Name:       s.Name,
		Bring:      s.Bring,
		Minutes:    s.Minutes,
		Keywords:   s.Keywords,
		Series:     s.Series,
		Pictogram:  s.Pictogram,
		Resting:    day.Rests(s.ID),
		NoTile:     len(p.Kiosks) > 0 && !hasTile(p.Menu, s.ID),
		Quota:      s.Quota,
	}
	if service.Resting {
		return service
	}

	for _, offer := range p.OffersOf(s.ID) {
		service.ByStaff = true
		if offer.Online > 0 { // some of its appointments can be booked on-line
			service.Bookable = true
			service.Horizon = max(service.Horizon, offer.Horizon)
			service.Offer = cmp.Or(service.Offer, offer.ID)
			service.Places += p.OnlinePlacesADay(offer, s.ID)
		}
	}
	return service
}

// hasTile reports whether the kiosk's menu, or one of its submenus, has a tile for a service.
func hasTile(menu []plan.MenuItem, id plan.ServiceID) bool {
	return slices.ContainsFunc(menu, func(item plan.MenuItem) bool { return item.Service == id || hasTile(item.Items, id) })
}

// Site returns a building.
func (o *Office) Site(id plan.SiteID) (Site, bool) {
	return find(o.Sites, func(s Site) bool { return s.ID == id })
}

// Department returns a department.
func (o *Office) Department(id plan.DepartmentID) (Department, bool) {
	return find(o.Departments, func(d Department) bool { return d.ID == id })
}

// Service returns a service.
func (o *Office) Service(id plan.ServiceID) (Service, bool) {
	return find(o.Services, func(s Service) bool { return s.ID == id })
}

// Bookable reports whether any service can be booked on-line.
func (o *Office) Bookable() bool {
	return slices.ContainsFunc(o.Services, func(s Service) bool { return s.Bookable })
}

// find returns the first element of list that matches, or false if none does.
func find[T any](list []T, match func(T) bool) (found T, ok bool) {
	if i := slices.IndexFunc(list, match); i >= 0 {
		return list[i], true
	}
	return found, false
}
