package plan

import (
	"slices"

	"okienko/office/calendar"
)

// Identifiers are the short names used in the office file. Residents never see them.
type (
	SiteID       string
	DepartmentID string
	ServiceID    string
	DeskID       string
	HallID       string
	KioskID      string
	PersonID     string
	RoleID       string
	ReasonID     string
	UnitID       string
)

// Plan is the whole configuration of an office. A plan replaces the previous one only if its
// Revision is higher, so that a machine with an old file changes nothing. The package comment
// explains the tags "level" and "text".
type Plan struct {
	Revision      int               `json:"revision"`
	Name          Names             `json:"name"`
	Zone          string            `json:"zone" text:"-"`          // IANA time zone, "Europe/Warsaw"
	StatusAddress string            `json:"status_address"`         // URL prefix for a ticket's code
	FrontOffice   DepartmentID      `json:"front_office,omitempty"` // where residents ask for help; see FrontDepartment
	Hours         calendar.Calendar `json:"hours"`                  // local time in Zone
	Sites         []Site            `json:"sites"`
	Departments   []Department      `json:"departments"`
	Series        []Series          `json:"series"`
	Services      []Service         `json:"services"`
	Desks         []Desk            `json:"desks"`
	Halls         []Hall            `json:"halls"`
	Kiosks        []Kiosk           `json:"kiosks"`
	Menu          []MenuItem        `json:"menu"`
	Rules         Rules             `json:"rules"`
	ParkReasons   []Reason          `json:"park_reasons,omitempty"`  // if empty, the built-in reasons
	BreakReasons  []BreakReason     `json:"break_reasons,omitempty"` // in addition to a break and back-office work
	Roles         []Role            `json:"roles,omitempty"`         // in addition to the built-in roles
	People        []Person          `json:"people,omitempty"`        // if empty, anyone may do everything

	Pronunciations []Pronunciation `json:"pronunciations,omitempty"`

	Appointments []Offer   `json:"appointments,omitempty"`
	Absences     []Absence `json:"absences,omitempty"`

	Units []Unit `json:"units,omitempty"`

	Language string `json:"language,omitempty" level:"12" text:"-"` // see Lang

	Colour Colour `json:"colour,omitempty" level:"11"`
	Crest  Crest  `json:"crest,omitempty" level:"11"`

	Privacy Privacy `json:"privacy,omitzero" level:"12"`

	// Priority is the office's own sentence on who is served first. Without it, residents read a
	// built-in sentence.
	Priority Names `json:"priority,omitzero" level:"17"`

	// Calendar has the entries in the order in which they were made. They change without a new Revision, and
	// CalendarVersion counts those changes.
	Calendar        []CalendarEntry `json:"calendar,omitempty" level:"17"`
	CalendarVersion int             `json:"calendar_version,omitempty" level:"17"`
}

// Version identifies one state of an office's plan, including its calendar. It is the key for every
// cache of hours, rooms or absences.
type Version struct{ Revision, Calendar int }

// Version returns the plan's version.
func (p *Plan) Version() Version { return Version{p.Revision, p.CalendarVersion} }

// Site is one building.
type Site struct {
	ID    SiteID            `json:"id"`
	Name  Names             `json:"name"`
	Hours calendar.Calendar `json:"hours,omitzero"` // if set, replaces the office's hours

	Address string `json:"address,omitempty" level:"12"` // as on an envelope, in one line
	Phone   string `json:"phone,omitempty" text:"place" level:"12"`
	Map     string `json:"map,omitempty" text:"-" level:"12"` // see MapLink
}

// Department is an organisational unit with its own services and desks.
type Department struct {
	ID                DepartmentID `json:"id"`
	Site              SiteID       `json:"site"`
	Name              Names        `json:"name"`
	Short             Names        `json:"short" text:"place"` // for the hall's board, where a full name is too long
	Floor             Names        `json:"floor,omitzero" text:"place"`
	Room              string       `json:"room,omitempty" text:"place"`
	CallsBeforeMissed int          `json:"calls_before_missed,omitempty"` // 0 uses Rules; None means at the first absence
	Helps             []Help       `json:"helps,omitempty"`

	CanHelp []DepartmentID `json:"can_help,omitempty" level:"14"` // see AbleToHelp

	Hours calendar.Week `json:"hours,omitzero" level:"17"` // if set, narrows the site's hours
}

// Brief returns the short name, or the full one if there is none.
func (d Department) Brief() Names {
	if d.Short.Main() == "" {
		return d.Name
	}
	return d.Short
}

// Help is overflow: the desks of one department also call the tickets of another
// while its wait is long.
type Help struct {
	Department DepartmentID `json:"department"`
	After      int          `json:"after"` // minutes that its first ticket must have waited
}

// Series is a range of ticket numbers, such as A001 to A999.
type Series struct {
	Letters string `json:"letters" text:"-"` // one to three capital letters
	First   int    `json:"first"`
	Last    int    `json:"last"`
}

// Service is what a resident picks at the kiosk.
type Service struct {
	ID          ServiceID    `json:"id"`
	Department  DepartmentID `json:"department"`
	Name        Names        `json:"name"`
	Series      string       `json:"series" text:"-"` // letters of the series
	Minutes     int          `json:"minutes"`         // expected length of a visit
	Bring       []Names      `json:"bring,omitempty"`
	Quota       int          `json:"quota,omitempty"`        // tickets a day; 0 is no limit
	LongestWait int          `json:"longest_wait,omitempty"` // minutes; 0 uses Rules

	Hours     calendar.Week `json:"hours,omitzero"`      // if set, narrows its department's hours
	Overnight bool          `json:"overnight,omitempty"` // waiting tickets carry over to the next day

	Keywords Names `json:"keywords,omitzero"` // other words by which residents look for it

	// Resting means that the service is not offered for now. It keeps its tile and its bookable
	// times for when it returns.
	Resting bool `json:"resting,omitempty" level:"16"`

	// ByAppointment means that the public gets no tickets for the service. Whether it can be booked
	// depends on the offers.
	ByAppointment bool `json:"by_appointment,omitempty" level:"17"`

	// Exceptions replace Hours on some days. They apply in their order.
	Exceptions []Exception `json:"exceptions,omitempty" level:"16"`

	// Pictogram names the drawing beside its name. Without one, residents see the letters of its series.
	Pictogram string `json:"pictogram,omitempty" text:"-" level:"16"`

	// Displaces is the service whose tile has left the kiosk's first page to make room for this one.
	// The two trade places on the days outside this service's season; see [Plan.WithSeasons].
	Displaces ServiceID `json:"displaces,omitempty" level:"21"`
}

// Desk is a numbered place where a clerk serves.
type Desk struct {
	ID         DeskID       `json:"id"`
	Number     int          `json:"number"`
	Department DepartmentID `json:"department"`
	Room       string       `json:"room" text:"place"`
	Floor      Names        `json:"floor" text:"place"`
	Halls      []HallID     `json:"halls"`
	Services   []ServiceID  `json:"services"`
	Spoken     Names        `json:"spoken,omitzero"`   // name in announcements; like "desk 3" if empty
	Weights    []Weight     `json:"weights,omitempty"` // services with a non-default weight here
}

// Weight is the weight of a service at a desk or for a person, in percent. The default is 100; at
// 200 waiting time counts double.
type Weight struct {
	Service ServiceID `json:"service"`
	Percent int       `json:"percent"`
}

// Hall is a place with displays.
type Hall struct {
	ID   HallID `json:"id"`
	Site SiteID `json:"site"`
	Name Names  `json:"name"`

	Announce   Announcement  `json:"announce,omitempty"`
	Volume     int           `json:"volume,omitempty"`     // per cent; 0 is FullVolume
	QuietHours calendar.Span `json:"quiet_hours,omitzero"` // calls are softer and never repeated

	// QuietOutside makes the hall quiet outside QuietHours instead of within them, since a Span
	// cannot pass midnight. See [Hall.QuietSpan].
	QuietOutside bool `json:"quiet_outside,omitempty"`
}

// Kiosk is a machine where residents take tickets.
type Kiosk struct {
	ID      KioskID  `json:"id"`
	Site    SiteID   `json:"site"`
	Name    Names    `json:"name"`
	AlsoFor []SiteID `json:"also_for,omitempty"` // other buildings for which it issues tickets
}

// MenuItem is a tile of the kiosk's menu: either a service, or a named group of further tiles.
type MenuItem struct {
	Service ServiceID  `json:"service,omitempty"`
	Name    Names      `json:"name"`
	Items   []MenuItem `json:"entries,omitempty"`

	Pictogram string `json:"pictogram,omitempty" text:"-" level:"16"` // of a group
}

// MaxTiles is how many tiles a page may hold, so that a person can take them in
// at a glance.
const MaxTiles = 7

// MaxQuota is the highest daily quota that a service can have.
const MaxQuota = 9999

// Service returns a service of the plan.
func (p *Plan) Service(id ServiceID) (Service, bool) {
	return find(p.Services, func(s *Service) bool { return s.ID == id })
}

// HasKeywords reports whether any service has words for the search.
func (p *Plan) HasKeywords() bool {
	return slices.ContainsFunc(p.Services, func(s Service) bool { return s.Keywords != Names{} })
}

// Site returns a building of the plan.
func (p *Plan) Site(id SiteID) (Site, bool) {
	return find(p.Sites, func(s *Site) bool { return s.ID == id })
}

// HasHours reports whether the building has hours of its own.
func (s Site) HasHours() bool {
	return s.Hours.Week != (calendar.Week{}) || len(s.Hours.Closures)+len(s.Hours.Special) > 0
}

// HoursOf returns a building's own hours, or the office's if it has none.
func (p *Plan) HoursOf(id SiteID) calendar.Calendar {
	if site, ok := p.Site(id); ok && site.HasHours() {
		site.Hours.Holidays = p.Hours.Holidays
		return site.Hours
	}
	return p.Hours
}

// PageToCome is the placeholder status address that a new office starts with. It is never printed.
const PageToCome = "https://kolejka.urzad.example/t/"

// StatusPage returns the URL prefix for a ticket's code, or "" if the office has no status page
// yet.
func (p *Plan) StatusPage() string {
	if p.StatusAddress == PageToCome {
		return ""
	}
	return p.StatusAddress
}

// IsFrontDepartment reports whether a department is the [Plan.FrontDepartment]. For most departments it
// reads only one name, so it suits a loop.
func (p *Plan) IsFrontDepartment(id DepartmentID) bool {
	if own, _ := p.Department(id); p.FrontOffice == "" && !own.Name.IsFrontOffice() {
		return false
	}
	front, exists := p.FrontDepartment()
	return exists && front.ID == id
}

// FrontDepartment returns the department to which residents are sent for help: FrontOffice if set,
// otherwise the first whose name marks it as a front office.
func (p *Plan) FrontDepartment() (Department, bool) {
	if p.FrontOffice != "" {
		return p.Department(p.FrontOffice)
	}
	for _, d := range p.Departments {
		if d.Name.IsFrontOffice() {
			return d, true
		}
	}
	return Department{}, false
}

// Desk returns a desk of the plan.
func (p *Plan) Desk(id DeskID) (Desk, bool) {
	return find(p.Desks, func(d *Desk) bool { return d.ID == id })
}

// Department returns a department of the plan.
func (p *Plan) Department(id DepartmentID) (Department, bool) {
	return find(p.Departments, func(d *Department) bool { return d.ID == id })
}

// Kiosk returns a kiosk of the plan.
func (p *Plan) Kiosk(id KioskID) (Kiosk, bool) {
	return find(p.Kiosks, func(k *Kiosk) bool { return k.ID == id })
}

// Served reports whether any desk can call tickets of a service, directly or as overflow.
func (p *Plan) Served(id ServiceID) bool {
	for i := range p.Desks {
		if slices.Contains(p.Desks[i].Services, id) {
			return true
		}
	}

	service, _ := p.Service(id)
	for i := range p.Desks {
		if helper, _ := p.Department(p.Desks[i].Department); helper.MayHelp(service.Department) {
			return true
		}
	}
	return false
}

// Hall returns a hall of the plan.
func (p *Plan) Hall(id HallID) (Hall, bool) {
	return find(p.Halls, func(h *Hall) bool { return h.ID == id })
}

// SeriesOf returns the series with these letters.
func (p *Plan) SeriesOf(letters string) (Series, bool) {
	return find(p.Series, func(s *Series) bool { return s.Letters == letters })
}

// Offers reports whether the desk serves a service.
func (d Desk) Offers(id ServiceID) bool { return slices.Contains(d.Services, id) }

// MayHelp reports whether the department's desks help another one while its wait is
// long.
func (d Department) MayHelp(id DepartmentID) bool {
	return slices.ContainsFunc(d.Helps, func(h Help) bool { return h.Department == id })
}

// AbleToHelp reports whether the department's clerks can handle the matters of another department.
// The manager says so by listing it in CanHelp or in Helps. The staffing advice proposes only such
// help.
func (d Department) AbleToHelp(id DepartmentID) bool {
	return slices.Contains(d.CanHelp, id) || d.MayHelp(id)
}

// Heard reports whether the residents of one department hear when desks of another
// call them: each desk of the helper calls into every hall that the desks of the
// helped one call into.
func (p *Plan) Heard(helper, helped DepartmentID) bool {
	var halls []HallID
	for i := range p.Desks {
		for _, hall := range p.Desks[i].Halls {
			if p.Desks[i].Department == helped && !slices.Contains(halls, hall) {
				halls = append(halls, hall)
			}
		}
	}

	for i := range p.Desks {
		for _, hall := range halls {
			if d := &p.Desks[i]; d.Department == helper && !d.CallsInto(hall) {
				return false
			}
		}
	}
	return true
}

// HeardFrom reports whether residents waiting for a service would hear a desk's calls: the desk
// either offers the service, or calls into every hall used by the desks that do.
func (p *Plan) HeardFrom(id DeskID, service ServiceID) bool {
	d, _ := p.Desk(id)
	if d.Offers(service) {
		return true
	}

	for _, o := range p.Desks {
		for _, hall := range o.Halls {
			if o.Offers(service) && !d.CallsInto(hall) {
				return false
			}
		}
	}
	return true
}

// CallsInto reports whether the desk's calls are shown in a hall.
func (d Desk) CallsInto(id HallID) bool { return slices.Contains(d.Halls, id) }

// find returns the first element that matches, or false if none does. match gets a pointer, since
// the elements are large.
func find[T any](list []T, match func(*T) bool) (T, bool) {
	for i := range list {
		if match(&list[i]) {
			return list[i], true
		}
	}
	var none T
	return none, false
}
