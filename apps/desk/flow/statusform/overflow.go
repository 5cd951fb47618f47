package statusform

import (
	"slices"

	"okienko/apps/desk/flow/deskstatus"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/station"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// A desk helps when it also calls another department's queue. The clerk can choose that herself in
// this form. Help can also be assigned to her, in Management or automatically during a long wait
// (see [station.AssignedHelp]).

// maxHelpBoxes is how many departments are shown as checkboxes. If there are more, all of them go
// into a drop-down.
const maxHelpBoxes = 3

// isHelping reports whether the desk also calls another queue now, for whatever reason.
func isHelping(w part.Env) bool {
	d, _ := w.Office.Desk(w.Seat.Desk)
	return len(d.Helps) > 0 || len(w.AssignedHelps()) > 0
}

// addHelp adds the controls for the queues that the clerk may also call.
func addHelp(w part.Env, f *part.Form) {
	options := helpOptions(w)
	if len(options) > maxHelpBoxes {
		b := f.Select(helpsID, "deskstatus.label_helps", options)
		b.MultiSelect = true
		b.Empty = phrase.T("deskstatus.helps_nobody")
		return
	}

	for _, o := range options {
		b := f.Checkbox(helpsID+"/"+o.ID, "deskstatus.label_helps", o.On, func(bool) { o.Choose() })
		b.Text = phrase.Literal(i18n.Localize(w.Lang, b.Text) + ": " + o.Label.Literal)
	}
}

// helpOptions returns an option for each department that the clerk may help. Assigned help is
// ticked too, but the input contains only her own choice, so saving never turns assigned help into
// chosen help.
func helpOptions(w part.Env) []builder.Option {
	assigned := w.AssignedHelps()
	return builder.Map(w.Office.HelpableAt(w.Seat.Desk), func(id plan.DepartmentID) builder.Option {
		d, _ := w.Office.Plan.Department(id)
		name := d.Brief().In(w.Lang)
		if id == w.Desk().Department {
			name = i18n.Localize(w.Lang, phrase.T("deskhints.other_services"))
		}

		isChosen := slices.Contains(inputOf(w).Helps, id)
		at := slices.IndexFunc(assigned, func(h station.AssignedHelp) bool { return h.Department == id })
		isAssigned := at >= 0
		if isAssigned && assigned[at].IsLimited && !isChosen {
			name = i18n.Localize(w.Lang, phrase.T("staffnow.some_services", "Department", name))
		}

		return builder.Option{ID: string(id), Label: phrase.Literal(name), On: isChosen || isAssigned, Choose: func() {
			if !isAssigned {
				chooseHelp(w, id, !isChosen)
				return
			}
			chooseHelp(w, id, false)
			w.ExplainDisabled(howHelpEnds(assigned[at]))
		}}
	})
}

// howHelpEnds returns the explanation for a clerk who tries to untick assigned help.
func howHelpEnds(help station.AssignedHelp) phrase.Text {
	if help.IsOrdered {
		return phrase.T("deskqueue.ends_in_management")
	}
	return phrase.T("deskqueue.ends_by_itself")
}

func chooseHelp(w part.Env, id plan.DepartmentID, on bool) {
	helps := slices.DeleteFunc(slices.Clone(inputOf(w).Helps), func(other plan.DepartmentID) bool { return other == id })
	if on {
		helps = append(helps, id)
		slices.Sort(helps)
	}
	w.EditInput(func(in *deskstatus.Input) { in.Helps = helps })
}

// addHelpReasons explains each assigned help. Its checkbox is already ticked, so a button lets the
// clerk choose that help herself if it would end with the long wait, or covers only some services.
func addHelpReasons(w part.Env, f *part.Form) {
	helpable := w.Office.HelpableAt(w.Seat.Desk)
	for _, help := range w.AssignedHelps() {
		id := help.Department
		if slices.Contains(inputOf(w).Helps, id) {
			continue
		}

		note := page.Block{Kind: page.Note, ID: "why/" + string(id), Severity: page.Info, Text: help.Reason}
		label := phrase.T("deskqueue.keep_helping")
		if help.IsLimited {
			label = phrase.T("staffnow.help_with_all")
		}
		isOrderedForAll := help.IsOrdered && !help.IsLimited
		if !isOrderedForAll && slices.Contains(helpable, id) {
			note.Items = append(note.Items, f.Button("keep/"+string(id), label, func() {
				chooseHelp(w, id, true)
				focusOnHelp(w, id) // the button disappears
			}))
		}
		f.Add(note)
	}
}

func focusOnHelp(w part.Env, id plan.DepartmentID) {
	if len(w.Office.HelpableAt(w.Seat.Desk)) > maxHelpBoxes {
		w.FocusOn(helpsID)
		return
	}
	w.FocusOn(helpsID + "/" + string(id))
}

// addWhoArrangesHelp says who can let the clerk help another department. It does so if she may help
// nobody, or if people wait with no desk staffed in a department that she may not help.
func addWhoArrangesHelp(w part.Env, f *part.Form) {
	closed := closedNeighbours(w)
	isStrandedThere := func(t queue.Ticket) bool {
		service, _ := w.Office.Plan.Service(t.Service)
		return slices.Contains(closed, service.Department) && w.IsStranded(t)
	}
	mayHelpNobody := len(w.Office.HelpableAt(w.Seat.Desk)) == 0 && !isHelping(w)
	if len(closed) == 0 || !mayHelpNobody && !slices.ContainsFunc(w.Office.Tickets, isStrandedThere) {
		return
	}

	text := phrase.T("deskhints.manager_arranges")
	if names := w.ColleaguesWithRight(plan.StopIssuing, w.Desk().Department, ""); names != "" {
		text = phrase.T("deskhints.who_arranges", "Names", names)
	}
	f.Add(page.Block{Kind: page.SecondaryText, ID: "who_arranges", Text: text})
}

// closedNeighbours returns the departments that the clerk may not help, although they are in her
// building and their residents would hear her calls.
func closedNeighbours(w part.Env) (closed []plan.DepartmentID) {
	p := &w.Office.Plan
	own, _ := p.Department(w.Desk().Department)
	helpable := w.Office.HelpableAt(w.Seat.Desk)
	for _, d := range p.Departments {
		isNeighbour := d.ID != own.ID && d.Site == own.Site && p.Heard(own.ID, d.ID)
		if isNeighbour && !slices.Contains(helpable, d.ID) {
			closed = append(closed, d.ID)
		}
	}
	return closed
}
