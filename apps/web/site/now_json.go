package site

import (
	"cmp"
	"encoding/json"
	"net/http"
	"strings"
	"time"

	"okienko/internal/text/queuetext"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file serves now.json, the current waits for other programs. Its types are the published
// format of docs/reference/web.md. They are separate from package public, so that the format
// stays the same when that package changes.

type officeJSON struct {
	Name        string           `json:"name"`
	AsOf        time.Time        `json:"as_of"`
	Current     bool             `json:"current"`
	Departments []departmentJSON `json:"departments"`
	Usual       []usualJSON      `json:"usual_waits"`
}

type departmentJSON struct {
	ID       plan.DepartmentID `json:"id"`
	Name     string            `json:"name"`
	Building string            `json:"building"`
	Where    string            `json:"where,omitempty"`
	Waiting  int               `json:"waiting"`
	offerJSON
	Services []serviceJSON `json:"services"`

	OpenDesks *int       `json:"open_desks,omitempty"` // unknown to a member of an earlier release
	LastCalls []callJSON `json:"last_calls"`
}

type callJSON struct {
	Number string    `json:"number"`
	Desk   int       `json:"desk"`
	At     time.Time `json:"at"`
}

type serviceJSON struct {
	ID   plan.ServiceID `json:"id"`
	Name string         `json:"name"`
	offerJSON
	Reason   string `json:"reason,omitempty"`
	Bookable bool   `json:"bookable"`
	Left     *int   `json:"tickets_left,omitempty"`

	Returns calendar.Date `json:"reopens_on,omitzero"`
	Advice  string        `json:"advice,omitempty"`
}

type offerJSON struct {
	Status  public.Status `json:"status"`
	Staffed bool          `json:"staffed"`
	Break   bool          `json:"on_break,omitempty"`
	Back    time.Time     `json:"break_until,omitzero"`
	Wait    *waitJSON     `json:"wait_minutes,omitempty"`
	From    time.Time     `json:"tickets_from,omitzero"`
	Until   time.Time     `json:"tickets_until,omitzero"`
	Sooner  time.Time     `json:"tickets_likely_until,omitzero"`

	ByAppointment bool `json:"by_appointment,omitempty"`
}

type waitJSON struct {
	From int `json:"from"`
	To   int `json:"to"`
}

type usualJSON struct {
	Weekday string `json:"weekday"`
	Hour    int    `json:"hour"`
	Minutes int    `json:"minutes"`
}

// serveJSON serves now.json. It is not added with handle, which would answer in HTML while the
// office is not known.
func (s *Site) serveJSON(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Access-Control-Allow-Origin", "*")
	req := s.newRequest(w, r)
	if req.office == nil {
		w.Header().Set("Retry-After", "10")
		req.send(http.StatusServiceUnavailable, jsonType, []byte(`{"current":false}`))
		return
	}

	c, err := req.cached("json", func() (content, error) {
		body, err := json.Marshal(req.officeJSON())
		return newContent(jsonType, body), err
	})
	if err != nil {
		req.renderFailed("json", err)
		return
	}

	w.Header().Set("Cache-Control", "public, max-age=5")
	w.Header().Set("Vary", "Accept-Language")
	c.send(w, r, http.StatusOK)
}

func (req *request) officeJSON() officeJSON {
	result := officeJSON{
		Name:        req.office.Name.In(req.lang),
		AsOf:        req.local(req.asOf),
		Current:     !req.stale,
		Departments: []departmentJSON{},
		Usual:       []usualJSON{}, // empty lists are written as [], not null
	}
	for _, q := range req.live.Queues {
		result.Departments = append(result.Departments, req.departmentJSON(q))
	}
	for _, h := range req.usual {
		result.Usual = append(result.Usual, usualJSON{strings.ToLower(h.Weekday.String()), h.Hour, h.Minutes})
	}
	return result
}

func (req *request) departmentJSON(q public.Queue) departmentJSON {
	d, _ := req.office.Department(q.Department)
	site, _ := req.office.Site(d.Site)
	result := departmentJSON{
		ID:        q.Department,
		Name:      d.Name.In(req.lang),
		Building:  site.Name.In(req.lang),
		Where:     formatRoom(req.lang, d.Room, d.Floor),
		Waiting:   q.Waiting,
		offerJSON: req.offerJSON(q.Offer),
		OpenDesks: req.openDesks(q.Department),
		LastCalls: []callJSON{},
	}
	if address := req.days.On(req.today()).Address(d.ID, ""); address != "" {
		result.Building = address
	}

	for _, c := range req.live.Board.Last {
		if c.Department == q.Department {
			result.LastCalls = append(result.LastCalls, callJSON{c.Number, c.Desk, req.optionalTime(c.At)})
		}
	}

	for _, o := range q.Services {
		service, _ := req.office.Service(o.Service)
		advice := cmp.Or(req.closureOf(o), o.Advice)
		result.Services = append(result.Services, serviceJSON{
			ID:        o.Service,
			Name:      service.Name.In(req.lang),
			offerJSON: req.offerJSON(o.Offer),
			Reason:    o.Reason.In(req.lang),
			Bookable:  service.Bookable,
			Left:      req.ticketsLeft(o),
			Returns:   advice.Returns,
			Advice:    req.localize(queuetext.WhereToAsk(advice, req.lang)),
		})
	}
	return result
}

// openDesks counts a department's open desks. It returns nil if the member is of a release that
// does not report desks.
func (req *request) openDesks(id plan.DepartmentID) *int {
	if req.live.Board.Desks == nil {
		return nil
	}

	n := 0
	for _, d := range req.live.Board.Desks {
		if d.Department == id && d.Open {
			n++
		}
	}
	return &n
}

// ticketsLeft returns the rest of a service's daily quota, or nil if it has none. It is zero once issuing has ended.
func (req *request) ticketsLeft(o public.ServiceOffer) *int {
	left, limited := req.live.Board.Left[o.Service]
	if !limited {
		return nil
	}
	if o.Status == public.Closed || o.Status == public.TooLate {
		left = 0
	}
	return &left
}

func (req *request) offerJSON(o public.Offer) offerJSON {
	j := offerJSON{
		Status:        o.Status,
		Staffed:       o.Staffed,
		Break:         o.Break,
		Back:          req.optionalTime(o.Back),
		From:          req.optionalTime(o.From),
		Until:         req.optionalTime(o.Until),
		Sooner:        req.optionalTime(o.Sooner),
		ByAppointment: o.ByAppointment,
	}
	if o.Wait.Known {
		j.Wait = &waitJSON{o.Wait.From, o.Wait.To}
	}
	return j
}

// optionalTime returns the local time of a moment, or the zero time for none.
func (req *request) optionalTime(m queue.Moment) time.Time {
	if m == 0 {
		return time.Time{}
	}
	return req.local(m).Truncate(time.Second)
}
