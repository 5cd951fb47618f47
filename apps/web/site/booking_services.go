package site

import (
	"net/http"
	"strings"

	"okienko/apps/web/search"
	"okienko/office/plan"
	"okienko/office/public"
)

// searchFrom is the number of services from which a list is worth searching.
const searchFrom = 6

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

// services lists what can be booked. A search also finds what cannot, and says what to do instead.
func (v *bookingVisit) services() {
	if !v.office.Bookable() {
		v.stop(http.StatusOK, "book.closed", "book.closed_advice", "", "site.now")
		return
	}
	if !v.inService() {
		return
	}
	data := servicesPage{Search: len(v.office.Services) >= searchFrom, Query: strings.TrimSpace(v.r.URL.Query().Get("q"))}
	data.Groups = v.search(data.Query)
	p := page{Indexed: data.Query == ""}
	data.bookingHead, p.Title = v.head(stepService, v.t("book.service_heading"), "")
	p.Data = data
	v.render(http.StatusOK, "booking_services", p)
}

// search looks at the names and keywords of services in every language, and failing that at their departments'.
func (v *bookingVisit) search(query string) []serviceGroup {
	if query == "" {
		return v.groups(func(s public.Service, _ public.Department) bool { return s.Bookable })
	}
	q := search.Parse(query)
	if found := v.best(func(s public.Service, _ public.Department) int { return q.Score(allOf(s.Name) + allOf(s.Keywords)) }); found != nil {
		return found
	}
	return v.best(func(_ public.Service, d public.Department) int { return q.Score(allOf(d.Name)) })
}

func allOf(n plan.Names) string { return n.PL + " " + n.EN + " " + n.UK + " " }

// best lists the services with the highest score, if that is above zero.
func (v *bookingVisit) best(score func(public.Service, public.Department) int) []serviceGroup {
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
		group := serviceGroup{Name: d.Name}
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

// bookable returns a service, or says that it cannot be booked on-line and returns false.
func (v *bookingVisit) bookable(id plan.ServiceID) (public.Service, bool) {
	s, _ := v.office.Service(id)
	if !s.Bookable {
		v.stop(http.StatusNotFound, "book.withdrawn", "book.withdrawn_advice", "book", "book.other_service")
	}
	return s, s.Bookable
}
