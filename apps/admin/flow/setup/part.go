package setup

// part is a group of lists edited on one page.
type part struct {
	id    string // its name in the catalogue, after "setup.part."
	glyph string
	lists []list
}

// parts returns the parts of a plan, in set-up order.
func parts() []part {
	return []part{
		{"office", "building", []list{officeList(), sitesList(), unitsList()}},
		{"calendar", "calendar", []list{holidaysList(), closuresList(), specialList()}},
		{"departments", "people", []list{departmentsList()}},
		{"numbers", "ticket", []list{seriesList()}},
		{"services", "document", []list{servicesList()}},
		{"places", "screen", []list{hallsList(), kiosksList(), pronunciationsList()}},
		{"desks", "desk", []list{desksList()}},
		{"menu", "tiles", []list{menuList("menu", topMenu)}},
		{"appointments", "clock", []list{offersList(), absencesList()}},
		{"rules", "sliders", []list{rulesList(), parkReasonsList(), breakReasonsList()}},
		{"people", "key", []list{peopleList(), rolesList()}},
	}
}

func partOf(id string) part {
	for _, p := range parts() {
		if p.id == id {
			return p
		}
	}
	return parts()[0]
}
