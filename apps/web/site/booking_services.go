package site

import (
	"net/http"
	"strings"

	"okienko/internal/textmatch"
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
	data := servicesPage{Search: len(v.office.Services) >= searchFrom, Query: strings.TrimSpace(v.r.URL.Query().Get("q"))}
	for _, d := range v.office.Departments {
		group := serviceGroup{Name: d.Name}
		for _, s := range v.office.Services {
			if s.Department == d.ID && listed(data.Query, s, d) {
				group.Services = append(group.Services, s)
			}
		}
		if len(group.Services) > 0 {
			data.Groups = append(data.Groups, group)
		}
	}
	p := page{Indexed: data.Query == ""}
	data.bookingHead, p.Title = v.head(stepService, v.t("book.service_heading"), "")
	p.Data = data
	v.render(http.StatusOK, "booking_services", p)
}

func listed(query string, s public.Service, d public.Department) bool {
	if query == "" {
		return s.Bookable
	}
	var names []string
	for _, lang := range languages {
		names = append(names, s.Name.In(lang), d.Name.In(lang))
	}
	return textmatch.Begins(strings.Join(names, " "), query)
}

// bookable returns a service, or says that it cannot be booked on-line and returns false.
func (v *bookingVisit) bookable(id plan.ServiceID) (public.Service, bool) {
	s, _ := v.office.Service(id)
	if !s.Bookable {
		v.stop(http.StatusNotFound, "book.withdrawn", "book.withdrawn_advice", "book", "book.other_service")
	}
	return s, s.Bookable
}
