package site

import (
	"slices"

	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
)

// alertNotice is what pages say about an alert that has stopped a building's queues. It never has
// the alert's own text, which may be about an intruder.
type alertNotice struct {
	Headline, Advice string
}

// alertNotice returns the notice for a building whose queues have the status [public.Alert].
func (req *request) alertNotice(site plan.SiteID) *alertNotice {
	if req.hasDrill(site) {
		return &alertNotice{req.t("standing.drill"), req.t("standing.drill_advice")}
	}
	return &alertNotice{req.t("standing.alert"), req.t("standing.alert_advice")}
}

// hasDrill reports whether a building's queues are stopped by a drill, and by no real alert.
func (req *request) hasDrill(site plan.SiteID) bool {
	return slices.ContainsFunc(req.live.Board.Dangers, func(d public.Danger) bool { return d.Site == site && d.Stops && d.Drill })
}

// isTodayHalted reports whether a real alert keeps today's times of a service out of days, which
// are its free times.
func (req *request) isTodayHalted(id plan.ServiceID, days []booking.Day) bool {
	offer, _ := req.offerOf(id)
	isRealAlert := offer.Status == public.Alert && !req.hasDrill(req.siteOf(id))
	return isRealAlert && indexOfDate(days, req.today()) < 0
}
