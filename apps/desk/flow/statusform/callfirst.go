package statusform

import (
	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/part"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// addCallFirst adds the drop-down with which the clerk calls one of her services before the others.
func addCallFirst(w part.Env, f *part.Form) {
	choices := w.Office.FirstChoicesAt(w.Seat.Desk)
	if len(choices) == 0 || !w.Supports(queue.SetDeskToday{First: choices[0]}) {
		return
	}

	name := func(id plan.ServiceID) phrase.Text {
		if id == "" {
			return phrase.T("deskstatus.first_none")
		}
		return phrase.Literal(serviceName(w, id))
	}
	first := inputOf(w).First
	setFirst := w.InputSetter(func(in *deskstatus.Input, id plan.ServiceID) { in.First = id })
	choices = append([]plan.ServiceID{""}, choices...)
	f.Select(firstID, "deskstatus.label_first", builder.OneOf(first, setFirst, name, choices...))

	if first != "" {
		f.Add(page.Block{Kind: page.SecondaryText, ID: "first_limits", Text: phrase.T("deskstatus.first_limits")})
	}
}

func callsFirst(w part.Env, id plan.ServiceID) phrase.Text {
	return phrase.T("deskstatus.calls_first", "Service", serviceName(w, id))
}

func serviceName(w part.Env, id plan.ServiceID) string {
	service, _ := w.Office.Plan.Service(id)
	return service.Name.In(w.Lang)
}
