package site

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"okienko/cluster"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

func TestQuietHoursLieWithinTheHoursInWhichTicketsCanBeHad(t *testing.T) {
	t.Parallel()
	at := func(hour, minute int) queue.Moment { // on Friday, in Warsaw
		return queue.At(time.Date(2026, time.November, 6, hour-1, minute, 0, 0, time.UTC))
	}

	get := func(path string, now queue.Moment, offer public.Offer, special ...calendar.Special) served {
		told := closedOnFriday()
		told.At, told.Setup.Office.Services[0].Department, told.Setup.Office.Days.Plan.Hours.Special = now, "tax", special
		told.Live.Queues[0].Services = []public.ServiceOffer{{Service: "tax", Offer: offer}}
		q := public.Quiet{Services: []plan.ServiceID{"tax"}}
		for _, weekday := range []time.Weekday{time.Monday, time.Wednesday, time.Friday} {
			day := public.QuietDay{Weekday: weekday}
			for i, minutes := range []int{2, 25, 20, 20, 20, 20, 6, 4, 1} {
				day.Hours = append(day.Hours, public.QuietHour{Hour: 8 + i, Minutes: minutes, Quiet: minutes < 10})
			}
			q.Days = append(q.Days, day)
		}
		told.Setup.Quiet = []public.Quiet{q}
		site := New(Config{})
		site.onPublic(cluster.Public{}, told)
		return recorded(t, site, httptest.NewRequest(http.MethodGet, path+"?lang=en", nil))
	}

	open := public.Offer{Status: public.Open, Until: at(16, 0)}
	get("/quiet/friday", at(8, 10), open).is(http.StatusOK, `date">Friday, 6 November`, "Usually quiet 8:00–9:00.", "Usually busiest 9:00–10:00: 25", `href="/quiet/monday?lang=en"`).
		lacks("16:00–17:00", "/quiet/wednesday") // a holiday
	get("/", at(8, 10), open).is(http.StatusOK, `href="/quiet/friday?lang=en">The best time to come`)

	get("/quiet/friday", at(8, 50), open).is(http.StatusOK, "Usually quiet 14:00–16:00. The average wait then is 5")
	get("/quiet/friday", at(9, 0), public.Offer{Status: public.Open, Until: at(16, 0), Sooner: at(14, 30)}).is(http.StatusOK, "Usually quiet 14:00–14:30.")
	get("/quiet/friday", at(9, 0), public.Offer{Status: public.Open, Until: at(16, 0), Midday: queue.Interval{From: at(13, 0), To: at(14, 30)}}).is(http.StatusOK, "Usually quiet 14:30–16:00.")
	for _, status := range []public.Status{public.SoldOut, public.TooLate, public.Closed, public.Alert} {
		get("/", at(9, 0), public.Offer{Status: status}).is(http.StatusOK, "/quiet/monday").lacks("/quiet/friday")
	}

	monday := calendar.Date{Year: 2026, Month: time.November, Day: 9}
	get("/quiet/monday", at(9, 0), open, calendar.Special{Date: monday, Hours: calendar.Span{From: 10 * 60, To: 15 * 60}}).is(http.StatusOK, "Usually quiet 14:00–15:00.")
	get("/quiet/monday", at(9, 0), open, calendar.Special{Date: monday, Hours: calendar.Span{From: 9 * 60, To: 12 * 60}}).is(http.StatusOK, "no quieter hours")
	get("/quiet/monday", at(9, 0), open, calendar.Special{Date: monday, Hours: calendar.Span{From: 9*60 + 30, To: 15 * 60}}).is(http.StatusOK, ">9:30</text>").lacks(">9:00</text>")
	get("/quiet/wednesday", at(9, 0), open).is(http.StatusOK, "Wednesday, 11 November: the office is closed.")
	get("/quiet/someday", at(9, 0), open).is(http.StatusNotFound)
}

func TestQuietHoursFollowTheTicketHoursOfTheServicesThatTheyName(t *testing.T) {
	t.Parallel()
	friday := calendar.Date{Year: 2026, Month: time.November, Day: 6}
	opening := queue.At(time.Date(2026, time.November, 6, 7, 0, 0, 0, time.UTC)) // 8:00 in Warsaw
	open := public.Offer{Status: public.Open, Until: opening.Add(8 * time.Hour)}

	// Two services share a queue from 8:00 to 16:00, but this Friday the tickets for "fees" end at 11:00.
	get := func(order []plan.ServiceID, fees public.Offer) served {
		told := closedOnFriday()
		told.At = opening
		office := &told.Setup.Office
		office.Services = []public.Service{{ID: "tax", Department: "tax"}, {ID: "fees", Department: "tax"}}
		office.Days.Plan = &plan.Plan{
			Hours:       office.Days.Plan.Hours,
			Sites:       []plan.Site{{ID: "house"}},
			Departments: []plan.Department{{ID: "tax", Site: "house"}},
			Services:    []plan.Service{{ID: "tax", Department: "tax"}, {ID: "fees", Department: "tax"}},
			Desks:       []plan.Desk{{ID: "1", Number: 1, Department: "tax", Services: order}},
			Calendar: []plan.CalendarEntry{{
				ID:          "mornings",
				What:        plan.OtherAccess,
				Who:         plan.Subjects{Services: []plan.ServiceID{"fees"}},
				When:        novemberDays(friday.Day, friday.Day),
				Access:      plan.BothWays,
				TicketHours: oClock(8, 11),
			}},
		}
		told.Live.Queues[0].Services = []public.ServiceOffer{{Service: "tax", Offer: open}, {Service: "fees", Offer: fees}}

		day := public.QuietDay{Weekday: time.Friday}
		for i, minutes := range []int{5, 20, 20, 25, 20, 20, 2, 2} {
			day.Hours = append(day.Hours, public.QuietHour{Hour: 8 + i, Minutes: minutes, Quiet: minutes < 10})
		}
		told.Setup.Quiet = []public.Quiet{{Services: order, Days: []public.QuietDay{day}}}

		site := New(Config{})
		site.onPublic(cluster.Public{}, told)
		return recorded(t, site, httptest.NewRequest(http.MethodGet, "/quiet/friday?lang=en", nil))
	}

	for _, order := range [][]plan.ServiceID{{"tax", "fees"}, {"fees", "tax"}} {
		// A service that gives no more tickets is left out, and does not shorten the other's day.
		get(order, public.Offer{Status: public.SoldOut}).is(http.StatusOK, "Usually quiet 14:00–16:00.", "Usually busiest 11:00–12:00")

		// While both give tickets, the page shows the hours that they share.
		get(order, open).is(http.StatusOK, "Usually quiet 8:00–9:00.", "Usually busiest 9:00–10:00").lacks("15:00–16:00")
	}
}
