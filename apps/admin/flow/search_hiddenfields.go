package flow

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
)

// hiddenFields is a group of fields that no page has until something is chosen, added or loaded, so
// a fieldFinder cannot discover them. The search leads to the step that makes them appear. For
// example, a service has a field for Monday only once it has hours of its own, so a search for
// "Monday" leads to that tick box.
type hiddenFields struct {
	entry   section.NavItem
	field   string   // the name of the field that makes them appear; see [fieldHit]
	page    string   // without such a field, the Item of the page to open; "" is the entry itself
	control string   // on that page, if one control is the next step
	labels  []string // the catalogue keys of the hidden fields' labels
}

var weekdayLabels = []string{
	"setup.field.mon", "setup.field.tue", "setup.field.wed", "setup.field.thu", "setup.field.fri", "setup.field.sat", "setup.field.sun",
}

var allHiddenFields = []hiddenFields{
	{entry: section.Now, labels: []string{
		"now.field_aim", "now.field_where", "now.field_helper", "now.field_reason", "now.field_hours", "now.field_waiting",
		"now.field_which", "now.field_appointments", "staffnow.field_services",
	}},
	{entry: section.Appointments, labels: []string{
		"appointments.date", "diary.desk", "diary.hours", "deskforms.service", "desk.do.how_many", "desk.do.tongue", "desk.do.needs",
		"bookingcard.also", "bookingcard.when", "bookingcard.minutes", "bookingcard.anyway", "bookingcard.who", "bookingcard.reason",
		"bookingcard.name", "bookingcard.phone", "bookingcard.mail", "bookingcard.remark", "bookingcard.desk", "bookingcard.rung", "diary.told",
	}},
	{entry: section.History, page: "skipped/", labels: []string{"skipped.field_nth", "skipped.field_lang"}},

	{entry: section.Content, labels: []string{
		"editor.fact.status", "editor.fact.once_approved", "calloff.remark.field",
		"editor.field.unit", "editor.field.screen", "editor.field.at", "editor.preview_on", "editor.field.new_date", "editor.field.note",
	}},
	{entry: section.Content, page: "new:notice", labels: []string{"editor.field.closes", "showtime.date.closure"}},
	{entry: section.Content, page: "new:notice", control: "choose_file", labels: []string{"editor.field.crop"}},
	{entry: section.Content, page: "new:weather", control: "source_add", labels: []string{"editor.field.source", "feeds.field_shown_place"}},
	{entry: section.Content, page: "new:picture", control: "choose_file", labels: []string{"editor.field.alt", "editor.name_in_list"}},
	{entry: section.Content, page: "new:picture", control: "library", labels: []string{"editor.field.sought"}},
	{entry: section.Content, page: "new:gallery", control: "choose_file", labels: []string{"editor.field.caption"}},
	{entry: section.Content, page: "new:film", control: "choose_file", labels: []string{"editor.film_description"}},
	{entry: section.Content, page: "new:map", control: "choose_file", labels: []string{"editor.field.label", "editor.field.door", "editor.field.mark"}},
	{entry: section.Content, page: "new:table", control: "choose_file", labels: []string{
		"editor.field.shown_columns", "editor.field.column", "table.field.sheet", "table.field.headings", "table.field.aside",
		"table.field.labels", "table.field.series", "table.field.sums", "table.field.decimal", "table.field.highlight", "table.field.column",
	}},
	{entry: section.Content, page: "new:contacts", control: "add_contacts", labels: []string{
		"editor.field.person", "editor.field.role", "editor.field.room", "editor.field.phone", "editor.field.mail",
	}},
	{entry: section.Content, page: "new:news", control: "add_news", labels: []string{"editor.field.day"}},
	{entry: section.Content, page: "new:news", labels: []string{"feeds.field_days"}},
	{entry: section.Content, field: "air", labels: []string{"editor.field.station", "editor.field.name"}},

	{entry: section.Screens, labels: []string{
		"screens.field_unit", "building.field", "screens.field_layout", "screens.field_tags", "distance.field", "screens.field_brightness",
		"screens.field_volume", "screens.field_versions", "screens.do_contrast", "screens.do_still", "screens.field_hours",
		"settings.which_layout", "settings.which_hall", "settings.which_desk", "settings.field_inches",
		"setup.field.announce", "setup.field.volume", "setup.field.quiet_hours", "displayform.wait_here", "webcode.field",
	}},
	{entry: section.Screens, field: "place", labels: []string{"feeds.field_found", "feeds.field_service", "feeds.field_shown_place"}},

	{entry: section.Services, field: "own_hours", labels: weekdayLabels},
	{entry: section.Services, field: "what", labels: []string{"setup.field.entries"}},
	{entry: section.Services, field: "early", labels: []string{"setup.field.rule_early_minutes", "bookingrules.which_offers"}},
	{entry: section.Services, labels: []string{"setup.field.season"}},
	{entry: section.Departments, field: "own_hours", labels: weekdayLabels},
	{entry: section.Departments, page: "sites", labels: []string{"setup.field.site", "setup.field.also_for", "setup.field.unit_site"}},
	{entry: section.Hours, control: "days", labels: []string{
		"dates.days", "dates.what", "dates.who", "dates.weekdays", "dates.weeks", "dates.during", "dates.except", "dates.sentence", "dates.ask.end",
	}},
	{entry: section.Hours, labels: []string{"displaced.ask_keep"}},
	{entry: section.Hours, page: "closures", labels: []string{"dates.stays_open", "dates.stays_hours", "dates.ask.duty", "dates.withdraw"}},
	{entry: section.Hours, page: "special", labels: []string{
		"setup.field.hours", "dates.by_weekday", "dates.ask.other_days", "dates.ask.shorter", "dates.ask.beyond", "dates.ask.own_week", "dates.ask.anyway",
	}},
	{entry: section.Hours, page: "absences", control: "stand_ins", labels: []string{"dates.stand_ins"}},
	{entry: section.Hours, page: "access", control: "access", labels: []string{"dates.access", "dates.ticket_hours", "dates.booking_hours"}},
	{entry: section.Hours, page: "room", control: "room", labels: []string{"setup.field.room", "setup.field.floor", "dates.address"}},
	{entry: section.Hours, field: "holidays_from", labels: []string{"setup.field.days", "setup.field.date", "setup.field.reason"}},
	{entry: section.People, field: "role", labels: []string{"setup.field.departments", "setup.field.units", "setup.field.outages_everywhere", "setup.field.books_everywhere"}},
	{entry: section.Settings, page: "brand", labels: []string{"brand.whose"}},

	{entry: section.Online, page: "certificate", labels: []string{
		"online.field.way", "online.field.port", "acme.consent", "online.field.certificate", "online.field.key", "online.field.chain",
		"online.field.key_password", "online.field.proxies", "online.field.proxy_port",
	}},
	{entry: section.Online, page: "statement", labels: []string{
		"online.field.contact", "online.field.email", "online.field.phone", "online.field.published", "online.field.reviewed",
		"online.field.buildings", "online.field.sign_language", "online.field.easy_to_read",
	}},
	{entry: section.Computers, labels: []string{"rescue.field_key", "screens.field_stores"}},
}

// withHiddenFields adds the hidden fields that are not among fields yet. Each leads to the field or
// page that makes it appear, and is left out if the user is not offered that field or page.
func (m Model) withHiddenFields(fields []fieldHit, others []findable) []fieldHit {
	lang := m.prefs.Lang
	inOfficeLang := i18n.InLanguage(lang, m.office.plan.Lang())
	for _, group := range allHiddenFields {
		hit, isOffered := group.origin(lang, fields, others)
		if !isOffered {
			continue
		}

		hit.where = i18n.Localize(lang, phrase.T("search.later", "Place", hit.where))
		// Each label gets its own copy of the hit, so all of them lead to the same place.
		for _, key := range group.labels {
			hit.label = i18n.Localize(lang, phrase.T(key, "In", inOfficeLang))
			readsTheSame := func(f fieldHit) bool { return f.entry == hit.entry && f.label == hit.label }
			if !slices.ContainsFunc(fields, readsTheSame) {
				fields = append(fields, hit)
			}
		}
	}
	return fields
}

// origin returns a hit that leads to the field or page that makes these fields appear, or false if
// that is not among the given hits.
func (l hiddenFields) origin(lang string, fields []fieldHit, others []findable) (fieldHit, bool) {
	if l.field != "" {
		if i := slices.IndexFunc(fields, func(f fieldHit) bool { return f.entry == l.entry && f.name == l.field }); i >= 0 {
			return fields[i], true
		}
		return fieldHit{}, false
	}

	for _, f := range others {
		if f.Open == (section.Open{NavItem: l.entry, Item: l.page}) {
			e, _ := entryOf(l.entry)
			return fieldHit{entry: l.entry, where: pagePath(lang, e, f.Name), route: []Msg{f.Open}, id: l.control}, true
		}
	}
	return fieldHit{}, false
}
