package audit

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
)

// Entries refer to people, desks and services by ID. This file finds their names in the current
// plan, or else in the entries that added or removed them.

func (m Model) personText(id plan.PersonID) phrase.Text {
	if id == "" {
		return phrase.T("trace.all_people")
	}
	return phrase.Literal(m.nameOf("people", string(id)))
}

func (m Model) deskText(id plan.DeskID) phrase.Text {
	if id == "" {
		return phrase.T("trace.all_desks")
	}
	return phrase.Literal(m.nameOf("desks", string(id)))
}

// machineName returns the name of a computer. The register keeps removed ones.
func (m Model) machineName(id string) string {
	if i := slices.IndexFunc(m.machines, func(machine machines.Machine) bool { return string(machine.ID) == id }); i >= 0 {
		return m.machines[i].Title()
	}
	return id
}

// kioskName returns the name of a kiosk in the plan, or else of the computer with that ID.
func (m Model) kioskName(id string) string {
	name, _ := m.currentName("kiosks", id)
	return cmp.Or(name, m.machineName(id))
}

// nameOf returns the name of an item in a list of the plan. The trail is evidence, so a removed
// item whose name is unknown is shown by its ID, marked as removed.
func (m Model) nameOf(list, id string) string {
	if name, known := m.currentName(list, id); known || id == "" {
		return name
	}
	if name := m.formerNames["plan/"+list+"/"+id]; name != "" {
		return name
	}
	return m.localize(phrase.T("trace.removed", "Name", id))
}

// currentName returns the name of an item in a list of the current plan, or false if the plan has
// no such item.
func (m Model) currentName(list, id string) (string, bool) {
	p := m.plan
	switch list {
	case "services":
		v, ok := p.Service(plan.ServiceID(id))
		return v.Name.In(m.lang), ok
	case "tiles": // a service's tile, or a group of tiles, whose ID is its name
		name, _ := m.currentName("services", id)
		return cmp.Or(name, m.formerNames["plan/services/"+id], id), true
	case "series":
		return id, true
	case "departments":
		v, ok := p.Department(plan.DepartmentID(id))
		return v.Name.In(m.lang), ok
	case "halls":
		v, ok := p.Hall(plan.HallID(id))
		return v.Name.In(m.lang), ok
	case "sites":
		v, ok := p.Site(plan.SiteID(id))
		return v.Name.In(m.lang), ok
	case "units":
		v, ok := p.Unit(plan.UnitID(id))
		return v.Name.In(m.lang), ok
	case "people":
		v, ok := p.Person(plan.PersonID(id))
		return v.Name, ok
	case "desks":
		if v, ok := p.Desk(plan.DeskID(id)); ok {
			return deskName(v.Number, m.lang), true
		}
	case "roles":
		v, ok := p.Role(plan.RoleID(id))
		if _, isBuiltIn := new(plan.Plan).Role(v.ID); isBuiltIn && v.Name.Main() == "" { // an empty plan has only those
			return m.localize(phrase.T("usualrole." + id)), true
		}
		return v.Name.In(m.lang), ok
	case "kiosks":
		v, ok := find(p.Kiosks, func(v plan.Kiosk) bool { return string(v.ID) == id })
		return v.Name.In(m.lang), ok
	case "park_reasons":
		v, ok := find(p.ParkReasons, func(v plan.Reason) bool { return string(v.ID) == id })
		return v.Name.In(m.lang), ok
	case "break_reasons":
		v, ok := p.BreakReason(plan.ReasonID(id))
		return v.Name.In(m.lang), ok
	case "appointments":
		if v, _ := find(p.Appointments, func(v plan.Offer) bool { return string(v.ID) == id }); len(v.Services) > 0 {
			return m.nameOf("services", string(v.Services[0])), true
		}
	}
	return "", false
}

func find[T any](list []T, is func(T) bool) (v T, found bool) {
	if i := slices.IndexFunc(list, is); i >= 0 {
		return list[i], true
	}
	return v, false
}

func deskName(number int, lang string) string {
	return i18n.Localize(lang, phrase.T("desk.title_desk", "Number", itoa(number)))
}

// formerNames returns the names in the entries that add or remove an item of the plan, by the item's path.
func formerNames(entries []queue.Traced, lang string) map[string]string {
	names := make(map[string]string)
	for _, e := range entries {
		if strings.HasPrefix(e.About, "plan/") && strings.Count(e.About, "/") == 2 && names[e.About] == "" {
			names[e.About] = nameIn(cmp.Or(e.From, e.To), lang)
		}
	}
	return names
}

// nameIn returns the name of an item in the log's JSON, or "" if the log has truncated the JSON
// before the name.
func nameIn(item, lang string) string {
	decoder := json.NewDecoder(strings.NewReader(item))
	if token, _ := decoder.Token(); token != json.Delim('{') {
		return ""
	}

	for decoder.More() {
		key, _ := decoder.Token()
		var value json.RawMessage
		if err := decoder.Decode(&value); err != nil {
			return ""
		}

		switch key {
		case "name": // a plain text, or one for each language
			var name string
			if err := json.Unmarshal(value, &name); err == nil {
				return name
			}
			var names plan.Names
			if err := json.Unmarshal(value, &names); err == nil {
				return names.In(lang)
			}
		case "number":
			var number int
			if err := json.Unmarshal(value, &number); err == nil {
				return deskName(number, lang)
			}
		}
	}
	return ""
}
