// Package planeditor has the pages on which services, departments, desks, people and the other parts of
// an office's configuration, its plan, are edited.
//
// Each page has a file, such as services.go. It composes the page from the table and the form of package
// listform, and adds its own notes and preview. A page sees only the selection and its own state. It
// changes the draft by reporting a [listform.Result].
//
// The fields of a form are not here, but in package forms. entrylinks.go and previews.go have blocks that
// several pages show.
package planeditor

import (
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/listform"
	"okienko/office/plan"
)

// Model is the state of the pages. It is a value: changing a copy leaves the original as it was.
type Model struct {
	listform.Model // the selection, which decides the page

	// Each of these belongs to one page. The other pages remember nothing.
	brand        brandState
	bookingRules bookingRulesState
	daysOff      daysOffState
}

// New returns the model at the first part of the plan.
func New() Model { return Model{Model: listform.New()} }

// Build draws the page for the kind of the selected list. addDepartment opens the form for a new
// department, which is in another package.
func (m *Model) Build(pg *listform.Page, addDepartment func()) {
	switch pg.List.Kind {
	case forms.ServiceKind:
		servicesPage{pg}.draw()
	case forms.TileKind:
		kioskMenuPage(pg)
	case forms.OfferKind:
		offersPage{pg}.draw()
	case forms.BookingRulesKind:
		bookingRulesPage{pg, &m.bookingRules}.draw()
	case forms.DepartmentKind:
		departmentsPage(pg, addDepartment)
	case forms.DeskKind:
		desksPage(pg)
	case forms.HallKind, forms.KioskPlaceKind:
		placesPage(pg)
	case forms.SiteKind:
		sitesPage(pg)
	case forms.UnitKind:
		unitsPage(pg)
	case forms.WeekKind:
		weekPage(pg)
	case forms.HolidaysKind:
		holidaysPage(pg)
	case forms.ClosureKind:
		daysOffPage{pg, &m.daysOff}.draw()
	case forms.OfficeKind:
		officePage(pg)
	case forms.BrandKind:
		brandPage{pg, &m.brand}.draw()
	case forms.PrivacyKind:
		privacyPage(pg)
	case forms.RulesKind:
		rulesPage(pg)
	case forms.PronunciationKind:
		pronunciationPage(pg)
	default:
		plainPage(pg)
	}
}

// plainPage shows a list that needs only its table and form, such as people, roles or a desk's weights.
// To give such a list more, add a page for its kind.
func plainPage(pg *listform.Page) {
	pg.ItemTable(listform.Table{})
	if pg.HasItem {
		pg.ItemBesideTable(listform.Form{})
	}
}

// Restart adapts the pages to a plan that has replaced the edited one, as after discarding the draft.
func (m *Model) Restart(p *plan.Plan) {
	m.brand = brandState{}
	m.Model.Restart(p)
}

// Follow adapts the pages to a colleague's changes; see [listform.Model.Follow].
func (m *Model) Follow(before, p *plan.Plan, typingIn string, isShown bool) listform.Result {
	m.daysOff = daysOffState{} // the copies need no longer be the last days of their list
	return m.Model.Follow(before, p, typingIn, isShown)
}
