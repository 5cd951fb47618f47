package newdepartment

import (
	"maps"
	"strconv"

	"okienko/apps/admin/flow/setup/forms"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// The guide for a new office stores the departments that the user has added, as texts by the IDs of
// the form's controls. That format is on people's disks, so it must not change.

// Stored returns the department in its stored form.
func (d Department) Stored() page.Fields {
	stored := page.Fields{
		"site":    string(d.Site),
		"room":    d.Room,
		"minutes": strconv.Itoa(d.Minutes),
		"letters": d.Letters,
		"desks":   strconv.Itoa(d.Desks),
	}
	for _, lang := range forms.Languages {
		stored["name."+lang] = *d.Name.At(lang)
		stored["first_service."+lang] = *d.FirstService.At(lang)
	}
	maps.DeleteFunc(stored, func(_, text string) bool { return text == "" })
	return stored
}

// FromStored is the reverse of [Department.Stored].
func FromStored(stored page.Fields) Department {
	a := answers{
		site:    plan.SiteID(stored["site"]),
		room:    stored["room"],
		minutes: stored["minutes"],
		letters: stored["letters"],
		desks:   stored["desks"],
	}
	for _, lang := range forms.Languages {
		*a.name.At(lang) = stored["name."+lang]
		*a.firstService.At(lang) = stored["first_service."+lang]
	}
	return a.department()
}
