package view_test

import (
	"testing"

	"okienko/apps/admin/flow"
	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/widgets"
)

func bookingRulesScenes() map[string]flow.Model {
	p := example()
	p.Appointments[1].Horizon = 180
	return map[string]flow.Model{
		"setup-booking-limits": openIn(p, "appointments",
			pickIn("appointments", "booking_rules[0]"), pickIn("rules.early", "limited"), write("rules.early_minutes", "30")),
		"setup-longer-service": open("services", pickIn("services", "services[4]"), write("services[4].minutes", "40")),
		"setup-offer-from":     open("appointments", write("appointments[0].minutes", "30"), write("appointments[0].from", "4.01")),
		"setup-offer-review":   open("appointments", write("appointments[0].minutes", "30"), write("appointments[0].from", "4.01"), press("changes")),
		"setup-inherited":      open("services", pickIn("services", "services[21]"), press("add services")),
	}
}

func TestPicturesOfTheBookingRules(t *testing.T) {
	for name, m := range bookingRulesScenes() {
		w := pagetest.Open(t, widgets.Day, 1366, 768)
		for _, lang := range pagetest.Languages {
			w.CheckGolden(t, name+"-"+lang, inLanguage(m, lang).Page())
		}
		for _, lang := range pagetest.Languages {
			pagetest.Open(t, widgets.Day, 1000, 560).CheckLayout(t, name+" small "+lang, inLanguage(m, lang).Page())
		}
		m, _ = flow.Update(m, page.Pressed{ID: page.ContrastID})
		pagetest.Open(t, widgets.Contrast, 1366, 768).CheckGolden(t, name+"-contrast", m.Page())
	}
}
