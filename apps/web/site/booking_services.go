package site

import (
	"cmp"
	"net/http"
	"strings"

	"okienko/internal/text/search"
	"okienko/office/plan"
	"okienko/office/public"
)

// minServicesForSearch is the number of services from which a list is worth searching.
const minServicesForSearch = 6

type servicesPage struct {
	bookingHead
	Search bool
	Query  string
	Groups []serviceGroup
}

type serviceGroup struct {
	Name     plan.Names
	Services []public.Service
}

// showServices lists what can be booked, online or by staff. A search also finds what cannot, and says what to do instead.
func (v *bookingVisit) showServices() {
	if !v.office.Bookable() {
		v.showStop(http.StatusOK, "book.closed", "book.closed_advice", "", "site.now")
		return
	}
	if !v.requireMajority() {
		return
	}
	data := servicesPage{Search: len(v.office.Services) >= minServicesForSearch, Query: strings.TrimSpace(v.r.URL.Query().Get("q"))}
	data.Groups = v.search(data.Query)
	p := page{Indexed: data.Query == ""}
	data.bookingHead, p.Title = v.head("book.service_heading", v.t("book.start"))
	p.Data = data
	v.render(http.StatusOK, "booking_services", p)
}

// search looks at the names and keywords of services in every language, and failing that at their departments'.
func (v *bookingVisit) search(query string) []serviceGroup {
	if query == "" {
		return v.groups(func(s public.Service, _ public.Department) bool { return s.Bookable || s.ByStaff && !s.Resting })
	}
	q := search.Parse(query)
	if found := v.bestMatches(func(s public.Service, _ public.Department) int {
		return q.Score(search.Text(s.Name, s.Keywords))
	}); found != nil {
		return found
	}
	return v.bestMatches(func(_ public.Service, d public.Department) int { return q.Score(search.Text(d.Name)) })
}

// bestMatches lists the services with the highest score, if that is above zero.
func (v *bookingVisit) bestMatches(score func(public.Service, public.Department) int) []serviceGroup {
	scores, top := make(map[plan.ServiceID]int), 1
	for _, s := range v.office.Services {
		d, _ := v.office.Department(s.Department)
		scores[s.ID] = score(s, d)
		top = max(top, scores[s.ID])
	}
	return v.groups(func(s public.Service, _ public.Department) bool { return scores[s.ID] == top })
}

func (v *bookingVisit) groups(listed func(public.Service, public.Department) bool) (groups []serviceGroup) {
	for _, d := range v.office.Departments {
		group := serviceGroup{Name: cmp.Or(d.Short, d.Name)}
		for _, s := range v.office.Services {
			if s.Department == d.ID && listed(s, d) {
				group.Services = append(group.Services, s)
			}
		}
		if len(group.Services) > 0 {
			groups = append(groups, group)
		}
	}
	return groups
}

// requireBookable returns a service, or says that it cannot be booked on-line and returns false.
func (v *bookingVisit) requireBookable(id plan.ServiceID) (public.Service, bool) {
	s, _ := v.office.Service(id)
	if s.Resting {
		v.showStop(http.StatusNotFound, "offered.not_now", "offered.not_now_advice", "book", "book.other_service")
	} else if !s.Bookable {
		v.showStop(http.StatusNotFound, "book.withdrawn", "book.withdrawn_advice", "book", "book.other_service")
	}
	return s, s.Bookable
}
