package site

import (
	"cmp"
	"net/http"
	"strings"

	"okienko/internal/text/queuetext"
	"okienko/internal/text/search"
	"okienko/office/plan"
	"okienko/office/public"
)

// minServicesForSearch is the number of services from which a list is worth searching.
const minServicesForSearch = 6

// servicesPage is the data of pages/booking_services.html, the first step of booking.
type servicesPage struct {
	bookingHead
	Search bool // the page has a search field
	Query  string
	Groups []serviceGroup
	Others []serviceGroup // the services without appointments, which are folded

	ComeBack string // when booking should work again, while it does not
}

// serviceGroup lists the services of one department.
type serviceGroup struct {
	Name     plan.Names
	Services []serviceChoice
}

type serviceChoice struct {
	public.Service
	Sign serviceSign
	Hint string // why or when the service is restricted, if it is
}

// showServices lists the services, or those that match the search, with links to their pages.
// Services for which one can only take a ticket are folded.
func (req *bookingRequest) showServices() {
	data := servicesPage{
		Search: len(req.office.Services) >= minServicesForSearch,
		Query:  strings.TrimSpace(req.r.URL.Query().Get("q")),
	}

	booksOnline := req.office.Bookable()
	isUnfolded := func(s public.Service) bool {
		if !booksOnline { // an office without on-line booking folds nothing
			return true
		}
		return s.Bookable || s.ByStaff || s.NoTile || req.isByAppointment(s.ID)
	}
	if data.Query != "" {
		data.Groups = req.search(data.Query)
	} else {
		data.Groups = req.groups(func(s public.Service, _ public.Department) bool { return req.isListed(s.ID) && isUnfolded(s) })
		data.Others = req.groups(func(s public.Service, _ public.Department) bool { return req.isListed(s.ID) && !isUnfolded(s) })
	}

	p := page{Back: req.link(""), Indexed: data.Query == ""}
	status := http.StatusOK
	var caption string
	if booksOnline && req.stale {
		status, data.ComeBack = req.bookingOutage()
	} else if booksOnline {
		caption = req.t("book.start")
	}

	data.bookingHead, p.Title = req.head("book.service_heading", caption)
	data.Caption = "" // those who only look for a service's hours come here too
	p.Data = data
	req.render(status, "booking_services", p)
}

// isListed reports whether a service appears in the list. One that is suspended, or whose last
// season is over, does not. The search still finds it, and says so.
func (req *bookingRequest) isListed(id plan.ServiceID) bool {
	day := req.days.On(req.today())
	if day.Rests(id) {
		return false
	}
	return !day.Service(id).Seasonal || req.seasons(id) != nil
}

func (req *bookingRequest) serviceChoice(s public.Service) serviceChoice {
	c := serviceChoice{Service: s, Sign: document{Office: req.office}.SignOf(s.ID)}
	day := req.days.On(req.today()).Service(s.ID)
	seasons := req.seasons(s.ID)
	switch {
	case day.Why == plan.NotOffered, day.Seasonal && seasons == nil:
		c.Hint = req.t("offered.not_now")
	case day.NoEnd && !day.Hours.Valid() && len(req.laterDates(s.ID)) == 0:
		c.Hint = req.localize(queuetext.OpenEndedClosure(day.ForGood))
	case seasons != nil:
		c.Hint = seasons[0]
	case req.isByAppointment(s.ID):
		c.Hint = req.t("answer.whole.by_appointment")
	case s.ByStaff && !s.Bookable:
		c.Hint = req.t("book.by_phone")
	}
	return c
}

// search returns the services whose names or keywords, in any language, match the query best. If
// none does, it tries the names of the departments.
func (req *bookingRequest) search(query string) []serviceGroup {
	q := search.Parse(query)
	byService := func(s public.Service, _ public.Department) int { return q.Score(search.Text(s.Name, s.Keywords)) }
	if found := req.bestMatches(byService); found != nil {
		return found
	}
	return req.bestMatches(func(_ public.Service, d public.Department) int { return q.Score(search.Text(d.Name)) })
}

// bestMatches lists the services with the highest score, if that is above zero.
func (req *bookingRequest) bestMatches(score func(public.Service, public.Department) int) []serviceGroup {
	scores := make(map[plan.ServiceID]int)
	top := 1 // so that a score of zero never matches
	for _, s := range req.office.Services {
		d, _ := req.office.Department(s.Department)
		scores[s.ID] = score(s, d)
		top = max(top, scores[s.ID])
	}
	return req.groups(func(s public.Service, _ public.Department) bool { return scores[s.ID] == top })
}

// groups returns the services that listed accepts, by department.
func (req *bookingRequest) groups(listed func(public.Service, public.Department) bool) (groups []serviceGroup) {
	for _, d := range req.office.Departments {
		group := serviceGroup{Name: cmp.Or(d.Short, d.Name)}
		for _, s := range req.office.Services {
			if s.Department == d.ID && listed(s, d) {
				group.Services = append(group.Services, req.serviceChoice(s))
			}
		}
		if len(group.Services) > 0 {
			groups = append(groups, group)
		}
	}
	return groups
}

// requireBookable returns a service, or tells the visitor that it cannot be booked online and
// returns false.
func (req *bookingRequest) requireBookable(id plan.ServiceID) (public.Service, bool) {
	s, _ := req.office.Service(id)
	if req.days.On(req.today()).Rests(id) {
		req.showStop(http.StatusNotFound, "offered.not_now", "offered.not_now_advice", "book", "book.other_service")
	} else if !s.Bookable {
		req.showStop(http.StatusNotFound, "book.withdrawn", "book.withdrawn_advice", "book", "book.other_service")
	}
	return s, s.Bookable
}
