package forms

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
)

// Part is a part of the plan that has a tab of its own, under an item of the sidebar. Its lists
// share a table.
type Part struct {
	ID      string // its name in the catalogue, after "setup.part."
	NavItem section.NavItem
	Lists   []List
}

// The IDs of the parts that some page treats specially.
const (
	BrandPart       = "brand"
	DepartmentsPart = "departments"
	HolidaysPart    = "holidays"
	MenuPart        = "menu"
	OffersPart      = "appointments"
	OfficePart      = "office"
	PeoplePart      = "people"
	PlacesPart      = "places"
	WeekPart        = "week"
)

// Parts has the parts of a plan, in the order of the window.
var Parts = []Part{
	{"services", section.Services, []List{Services}},
	{MenuPart, section.Services, []List{menuList("menu", topMenu)}},
	{"numbers", section.Services, []List{seriesList()}},
	{OffersPart, section.Services, []List{offersList(), bookingRulesList()}},
	{DepartmentsPart, section.Departments, []List{departmentsList()}},
	{"desks", section.Departments, []List{desksList()}},
	{PlacesPart, section.Departments, []List{hallsList(), kiosksList()}},
	{"sites", section.Departments, []List{sitesList(), unitsList()}},
	{WeekPart, section.Hours, []List{weekList()}},
	{HolidaysPart, section.Hours, []List{holidaysList()}},
	{PeoplePart, section.People, []List{peopleList()}},
	{"roles", section.People, []List{rolesList()}},
	{OfficePart, section.Settings, []List{officeList()}},
	{BrandPart, section.Settings, []List{Brands}},
	{"privacy", section.Settings, []List{privacyList()}},
	{"rules", section.Settings, []List{rulesList()}},
	{"reasons", section.Settings, []List{parkReasonsList(), breakReasonsList()}},
	{"speech", section.Settings, []List{pronunciationsList()}},
}

// The lists that other packages name.
var (
	Services = servicesList()
	Brands   = brandsList()
)

// titles holds the catalogue key of the title of each item of the sidebar that has parts.
var titles = map[section.NavItem]string{
	section.Services:    "frame.services",
	section.Departments: "frame.departments",
	section.Hours:       "frame.hours",
	section.People:      "frame.people",
	section.Settings:    "frame.settings",
}

// HasParts reports whether an item of the sidebar edits the plan.
func HasParts(item section.NavItem) bool { return titles[item] != "" }

// TitleOf returns the title of an item of the sidebar that has parts.
func TitleOf(item section.NavItem) phrase.Text { return phrase.T(titles[item]) }

// PartOf returns the part with an ID, or the first part if there is none.
func PartOf(id string) Part {
	return Parts[max(0, slices.IndexFunc(Parts, func(p Part) bool { return p.ID == id }))]
}

// PartsOf returns the parts under an item of the sidebar.
func PartsOf(e section.NavItem) []Part {
	return slices.DeleteFunc(slices.Clone(Parts), func(p Part) bool { return p.NavItem != e })
}

// Name returns the label of the part's tab.
func (p Part) Name() phrase.Text { return phrase.T("setup.part." + p.ID) }
