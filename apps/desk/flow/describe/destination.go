package describe

import (
	"slices"
	"strings"

	"okienko/apps/desk/flow/part"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/internal/ui/destination"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// A clerk who transfers a ticket tells its holder where to go, and whether anybody calls there now.

// maxRooms is the maximum number of rooms in a transfer's confirmation.
const maxRooms = 3

// roomsSuffix returns a suffix with the rooms of the desks that will call a service: the open desks,
// or else those whose clerks are on a break, or else all of them.
func roomsSuffix(w part.Env, id plan.ServiceID) string {
	desks := w.OpenDesksFor(id)
	if len(desks) == 0 {
		desks = slices.DeleteFunc(slices.Clone(w.Office.DesksOf(id)), func(planned plan.Desk) bool {
			d, _ := w.Office.Desk(planned.ID)
			return !d.OnBreak()
		})
	}
	if len(desks) == 0 {
		desks = w.Office.DesksInUse(id)
	}
	return directionsSuffix(w, desks, id)
}

// WhyNobodyCalls says why a ticket that is sent to a destination is not called now, such as "break
// until 11:05". The text is empty if a desk is calling.
func WhyNobodyCalls(w part.Env, answers public.Answers, to destination.Target) phrase.Text {
	switch d, isNamed := namedDesk(w, to); {
	case d.Break.Until > w.Now:
		return phrase.T("answer.break_until", "Time", w.FormatTime(d.Break.Until))
	case d.OnBreak():
		return phrase.T("answer.break")
	case isNamed:
		return phrase.Text{}
	}

	answer := answers.Service(to.Service, queue.Ordinary)
	if answer.Staffed {
		return phrase.Text{}
	}
	return queuetext.Pause(answer, w.Zone)
}

// namedDesk returns the staffed desk that a destination names, or at which its person sits.
func namedDesk(w part.Env, to destination.Target) (queue.Desk, bool) {
	for _, d := range w.Office.Desks {
		hasPerson := to.Person != "" && d.Who() == string(to.Person)
		if d.Taken() && (d.ID == to.Desk || hasPerson) {
			return d, true
		}
	}
	return queue.Desk{}, false
}

// pauseSuffix returns [WhyNobodyCalls] as a suffix.
func pauseSuffix(w part.Env, to destination.Target) string {
	why := WhyNobodyCalls(w, w.PublicAnswers(), to)
	if why.Empty() {
		return ""
	}
	return ": " + i18n.Localize(w.Lang, why)
}

// directionsSuffix returns a suffix with the rooms of some desks. If none of the desks is in this
// building, the suffix also names the building of the first.
func directionsSuffix(w part.Env, desks []plan.Desk, id plan.ServiceID) (suffix string) {
	site, rooms := public.WayTo(w.Office, desks, id, w.Desk().Department)
	if len(rooms) > 0 {
		suffix = ", " + i18n.Localize(w.Lang, i18n.Room(rooms[:min(len(rooms), maxRooms)]...))
	}
	if site.ID != "" {
		suffix += ", " + strings.Trim(site.Name.In(w.Lang)+", "+site.Address, ", ")
	}
	return suffix
}

// wayTo returns a suffix with the person, the desk or the rooms of a transfer's destination.
func wayTo(w part.Env, to destination.Target) string {
	if d, isStaffed := namedDesk(w, to); isStaffed {
		to.Desk = d.ID
	}

	if desk, ok := w.Office.Plan.Desk(to.Desk); ok {
		return ", " + deskDescription(w, desk, to.Service)
	}
	if person, ok := w.Office.Plan.Person(to.Person); ok {
		return ", " + person.Name
	}
	return roomsSuffix(w, to.Service)
}
