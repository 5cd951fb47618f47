package setup

import (
	"slices"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

// guide holds the answers given so far in the set-up guide for a new office.
type guide struct {
	step  int
	name  string
	kind  int      // index in presets
	left  []string // deselected departments
	week  calendar.Week
	typed []typing
	desks []seats
}

// seats is the typed number of desks of a department.
type seats struct {
	department string
	text       string
}

// The steps of the guide.
const (
	naming = iota
	serving
	opening
	seating
	reviewing
	steps
)

const (
	guideID   = "guide"
	exampleID = "example"
	nameID    = "name"
	kindID    = "kind"
)

func newGuide(name string) guide { return guide{name: name, week: usualWeek()} }

// beginning returns the first page for an office without a plan.
func (m Model) beginning() page.Page {
	return page.Page{
		Title: phrase.T("setup.title"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("setup.begin_lead")},
			{Kind: page.Body, Text: phrase.T("setup.begin_how")},
			{Kind: page.List, ID: partsID, Whole: true, Rows: []page.Row{
				{ID: guideID, Glyph: "arrow-right", Text: phrase.T("setup.begin_guide"), Detail: phrase.T("setup.begin_guide_detail")},
				{ID: exampleID, Glyph: "tiles", Text: phrase.T("setup.begin_example"), Detail: phrase.T("setup.begin_example_detail")},
				{ID: importID, Glyph: "document", Text: phrase.T("setup.begin_file"), Detail: phrase.T("setup.begin_file_detail")},
			}},
		},
	}
}

// begins handles a selection on that first page.
func (m Model) begins(row string) (Model, []Intent) {
	switch row {
	case exampleID:
		p := m.withinLevel(edit.Clone(m.cfg.Example))
		if m.cfg.Office != "" {
			p.Name = plan.Names{PL: m.cfg.Office}
		}
		return m.adopt(p, m.begun(p))
	}
	return m.homeDoes(row)
}

var opensOn = [...]string{
	"setup.line_ready_sunday", "setup.line_ready_monday", "setup.line_ready_tuesday", "setup.line_ready_wednesday",
	"setup.line_ready_thursday", "setup.line_ready_friday", "setup.line_ready_saturday",
}

// begun returns the message that the office is ready, with its next opening time if it is closed
// now.
func (m Model) begun(p plan.Plan) phrase.Text {
	now, zone := m.now.Time(), m.cfg.Zone
	opens, ok := p.Hours.NextOpening(now, zone)
	if !ok || p.Hours.OpenAt(now, zone) {
		return phrase.T("setup.line_open")
	}
	opens = opens.In(zone)
	today, day := calendar.DateOf(now, zone), calendar.DateOf(opens, zone)
	key := "setup.line_ready_date"
	switch {
	case day == today:
		key = "setup.line_ready_today"
	case day.Before(today.AddDays(7)):
		key = opensOn[opens.Weekday()]
	}
	return phrase.T(key, "Date", opens.Format("2.01.2006"), "Time", phrase.Clock(opens))
}

func (m Model) guidingPage() page.Page {
	p := [steps]func(Model) page.Page{Model.namingPage, Model.servingPage, Model.openingPage, Model.seatingPage, Model.reviewingPage}[m.guide.step](m)
	p.Title = phrase.T("setup.guide_title." + stepNames[m.guide.step])
	p.Under = phrase.T("setup.guide_step", "Step", itoa(m.guide.step+1), "Steps", itoa(steps))
	if p.Buttons == nil {
		p.Buttons = []screen.Item{back(), onward("setup.do_next", "arrow-right")}
	}
	return p
}

var stepNames = [steps]string{"name", "departments", "hours", "desks", "review"}

func (m Model) namingPage() page.Page {
	var kinds []phrase.Text
	for _, k := range presets {
		kinds = append(kinds, phrase.T("setup.preset."+k.id))
	}
	return page.Page{Left: []page.Block{
		{Kind: page.Field, ID: nameID, Text: phrase.T("setup.field.guide_name"), Value: m.guide.name, Fault: m.guide.nameFault(), Form: true},
		{Kind: page.Choice, ID: kindID, Text: phrase.T("setup.field.guide_kind"), Options: kinds, Chosen: m.guide.kind},
		{Kind: page.Body, Text: phrase.T("setup.guide_kind_how")},
	}}
}

func (m Model) servingPage() page.Page {
	var rows []page.Row
	for _, s := range presets[m.guide.kind].departments {
		row := page.Row{ID: s.id, Glyph: "square", Text: phrase.Words(s.name.In(m.lang)), Detail: phrase.Words(matterNames(s, m.lang))}
		if !slices.Contains(m.guide.left, s.id) {
			row.Glyph, row.On = "square-check", true
		}
		rows = append(rows, row)
	}
	return page.Page{Left: []page.Block{
		{Kind: page.Body, Text: phrase.T("setup.guide_departments_how")},
		{Kind: page.List, ID: "departments", Ticks: true, Rows: rows},
	}}
}

// nameFault returns the error in the name typed so far, if any.
func (g guide) nameFault() phrase.Text {
	p := plan.Plan{Name: plan.Names{PL: plan.Tidy(g.name)}}
	if long := p.TooLong(); len(long) > 0 {
		return fault(long[0])
	}
	return unshown(g.name)
}

func matterNames(s section, lang string) string {
	var names []string
	for _, m := range s.matters {
		names = append(names, m.name.In(lang))
	}
	return strings.Join(names, " · ")
}

func (m Model) openingPage() page.Page {
	p := page.Page{Left: []page.Block{{Kind: page.Body, Text: phrase.T("setup.guide_hours_how")}}}
	for _, d := range days {
		b := page.Block{Kind: page.Field, ID: d.name, Text: phrase.T("setup.field." + d.name), Value: calendartext.Hours(m.guide.week[d.day]), Half: true, Form: true}
		if t, ok := m.guide.typing(d.name); ok {
			b.Value = t.text
			if m.writes != d.name {
				b.Fault = phrase.T(t.fault)
			}
		}
		p.Left = append(p.Left, b)
	}
	return p
}

func (m Model) seatingPage() page.Page {
	p := page.Page{Left: []page.Block{{Kind: page.Body, Text: phrase.T("setup.guide_desks_how")}}}
	for _, s := range m.guide.sections() {
		b := page.Block{Kind: page.Field, ID: s.id, Text: phrase.Words(s.short.In(m.lang)), Value: m.guide.desksOf(s.id), Half: true, Form: true}
		if _, ok := deskCount(b.Value); !ok && m.writes != s.id {
			b.Fault = phrase.T("problem.out_of_range", "From", "1", "To", itoa(mostDesks))
		}
		p.Left = append(p.Left, b)
	}
	return p
}

// mostDesks is the maximum number of desks per department in the guide.
const mostDesks = 20

func deskCount(text string) (n int, ok bool) {
	ok = setNumber(&n, text, 0)
	return n, ok && n >= 1 && n <= mostDesks
}

func (m Model) reviewingPage() page.Page {
	p := m.guide.compose()
	v := view{plan: &p, lang: m.lang, now: m.now, m: &m}
	open := page.Forward(nextID, phrase.T("setup.do_open"), "check")
	return page.Page{
		Left: []page.Block{
			{Kind: page.Body, Text: phrase.T("setup.guide_review_how")},
			{Kind: page.Facts, ID: "review", Rows: []page.Row{
				{Text: phrase.T("setup.fact_name"), End: phrase.Words(p.Name.In(m.lang))},
				{Text: phrase.T("setup.part.departments"), End: phrase.Words(itoa(len(p.Departments)))},
				{Text: phrase.T("setup.part.services"), End: phrase.Words(itoa(len(p.Services)))},
				{Text: phrase.T("setup.part.desks"), End: phrase.Words(itoa(len(p.Desks)))},
			}},
			{Kind: page.Quiet, Text: phrase.T("setup.guide_later")},
		},
		Right:   []page.Block{{Kind: page.Quiet, Text: phrase.T("setup.looks_kiosk")}, v.tiles(p.Menu)},
		Buttons: []screen.Item{back(), open},
	}
}

func (g guide) typing(id string) (typing, bool) {
	for _, t := range g.typed {
		if t.id == id {
			return t, true
		}
	}
	return typing{}, false
}

// sections returns the selected departments.
func (g guide) sections() (all []section) {
	for _, s := range presets[g.kind].departments {
		if !slices.Contains(g.left, s.id) {
			all = append(all, s)
		}
	}
	return all
}

func (g guide) desksOf(id string) string {
	for _, c := range g.desks {
		if c.department == id {
			return c.text
		}
	}
	return "1"
}

func (m Model) guideWrites(id, text string) Model {
	switch m.guide.step {
	case naming:
		m.guide.name = text
	case opening:
		for _, d := range days {
			if d.name == id {
				span, sense := calendartext.ReadHours(text)
				if sense {
					m.guide.week[d.day] = span
				}
				m.guide.typed = typedIn(m.guide.typed, id, text, sense, "problem.wrong_hours")
			}
		}
	case seating:
		m.guide.desks = slices.DeleteFunc(slices.Clone(m.guide.desks), func(c seats) bool { return c.department == id })
		m.guide.desks = append(m.guide.desks, seats{id, text})
	}
	return m
}

func (m Model) guideChose(c page.Chose) Model {
	if c.ID == kindID && c.Option >= 0 && c.Option < len(presets) && c.Option != m.guide.kind {
		m.guide.kind, m.guide.left, m.guide.desks = c.Option, nil, nil
	}
	return m
}

func (m Model) guidePicks(id string) (Model, []Intent) {
	if m.guide.step != serving {
		return m, nil
	}
	if i := slices.Index(m.guide.left, id); i >= 0 {
		m.guide.left = slices.Delete(slices.Clone(m.guide.left), i, i+1)
	} else {
		m.guide.left = append(slices.Clone(m.guide.left), id)
	}
	return m, nil
}

// guideDoes moves back a step, or forward if the current step is complete.
func (m Model) guideDoes(id string) (Model, []Intent) {
	switch {
	case id == backID && m.guide.step == naming:
		return m.turn(home), nil
	case id == backID:
		m.guide.step--
		return m.turn(guiding), nil
	case id != nextID:
		return m, nil
	}
	if why := m.guide.lacks(); why != "" {
		return m.say(page.Warning, phrase.T(why)), nil
	}
	if m.guide.step == reviewing {
		p := m.withinLevel(m.guide.compose())
		return m.adopt(p, m.begun(p))
	}
	m.guide.step++
	return m.turn(guiding), nil
}

// withinLevel drops from a first plan what an older program in the office would not understand.
func (m Model) withinLevel(p plan.Plan) plan.Plan {
	if m.level < queue.CrowdLevel {
		p.Rules.AssumeArrival = false
		for i := range p.Services {
			p.Services[i].Keywords = plan.Names{}
		}
	}
	return p
}

// lacks returns the catalogue key of the reason the step is incomplete, or "".
func (g guide) lacks() string {
	switch g.step {
	case naming:
		if plan.Tidy(g.name) == "" {
			return "setup.line_no_name"
		}
		if p := (plan.Plan{Name: plan.Names{PL: plan.Tidy(g.name)}}); len(p.TooLong()) > 0 {
			return "setup.line_problems"
		}
	case serving:
		if len(g.sections()) == 0 {
			return "setup.line_no_department"
		}
	case opening:
		for _, t := range g.typed {
			if t.fault != "" {
				return "setup.line_hours"
			}
		}
		if g.week == (calendar.Week{}) {
			return "setup.line_never_open"
		}
	case seating:
		for _, s := range g.sections() {
			if _, ok := deskCount(g.desksOf(s.id)); !ok {
				return "setup.line_desks"
			}
		}
	}
	return ""
}

// compose builds the plan that the answers describe.
func (g guide) compose() plan.Plan {
	p := plan.Plan{
		Revision: 1, Name: plan.Names{PL: plan.Tidy(g.name)}, Zone: "Europe/Warsaw", StatusAddress: plan.PageToCome,
		Hours:  calendar.Calendar{Week: g.week},
		Sites:  []plan.Site{{ID: "main", Name: plan.Names{PL: plan.Tidy(g.name)}}},
		Halls:  []plan.Hall{{ID: "main", Site: "main", Name: n("Poczekalnia", "Waiting hall", "Зал очікування")}},
		Kiosks: []plan.Kiosk{{ID: "entrance", Site: "main", Name: n("Biletomat przy wejściu", "Ticket kiosk at the entrance", "Талонний термінал біля входу")}},
		Rules:  plan.Rules{AssumeArrival: true}.Filled(),
	}
	for _, s := range g.sections() {
		g.addSection(&p, s)
	}
	p.Menu = g.menu()
	return p
}

func (g guide) addSection(p *plan.Plan, s section) {
	d := plan.Department{ID: plan.DepartmentID(s.id), Site: "main", Name: s.name}
	if s.short != s.name {
		d.Short = s.short
	}
	p.Departments = append(p.Departments, d)
	p.Series = append(p.Series, plan.Series{Letters: s.letter, First: 1, Last: 999})
	var all []plan.ServiceID
	for _, m := range s.matters {
		all = append(all, plan.ServiceID(m.id))
		p.Services = append(p.Services, plan.Service{
			ID: plan.ServiceID(m.id), Department: d.ID, Name: m.name, Series: s.letter, Minutes: m.minutes,
			Keywords: presetKeywords[m.id],
		})
	}
	desks, _ := deskCount(g.desksOf(s.id))
	for range desks {
		no := len(p.Desks) + 1
		p.Desks = append(p.Desks, plan.Desk{
			ID: plan.DeskID("desk-" + itoa(no)), Number: no, Department: d.ID, Halls: []plan.HallID{"main"}, Services: all,
		})
	}
}

// menu returns a kiosk menu with the common services on the first page and a group for the rest.
func (g guide) menu() (menu []plan.Entry) {
	var rest []plan.Entry
	for _, s := range g.sections() {
		for _, m := range s.matters {
			e := plan.Entry{Service: plan.ServiceID(m.id)}
			if m.usual && len(menu) < plan.MaxTiles-1 {
				menu = append(menu, e)
			} else {
				rest = append(rest, e)
			}
		}
	}
	switch {
	case len(rest) == 0:
	case len(menu)+len(rest) <= plan.MaxTiles:
		menu = append(menu, rest...)
	default:
		menu = append(menu, plan.Entry{Name: edit.Others, Entries: pages(rest)})
	}
	return menu
}

// pages moves the tiles that do not fit on a page into nested groups.
func pages(entries []plan.Entry) []plan.Entry {
	if len(entries) <= plan.MaxTiles {
		return entries
	}
	rest := plan.Entry{Name: edit.Others, Entries: pages(entries[plan.MaxTiles-1:])}
	return append(slices.Clone(entries[:plan.MaxTiles-1]), rest)
}
