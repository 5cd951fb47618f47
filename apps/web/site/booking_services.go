package site

import (
	"net/http"
	"strings"

	"okienko/internal/text/textmatch"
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

// search looks at the names of services in every language, and failing that at their departments'.
func (v *bookingVisit) search(query string) []serviceGroup {
	if query == "" {
		return v.groups(func(s public.Service, _ public.Department) bool { return s.Bookable })
	}
	matches := func(n plan.Names) bool { return textmatch.Begins(n.PL+" "+n.EN+" "+n.UK, query) }
	if found := v.groups(func(s public.Service, _ public.Department) bool { return matches(s.Name) }); found != nil {
		return found
	}
	return v.groups(func(_ public.Service, d public.Department) bool { return matches(d.Name) })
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
