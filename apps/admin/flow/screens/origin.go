package screens

import (
	"math"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/plan"
	"okienko/office/signage"
)

// originForm is a source while it is being added or changed.
type originForm struct {
	signage.Origin
	typed  page.Fields
	faults faults
}

// The controls of a source's form.
const (
	presetsID   = "presets"
	formatsID   = "formats"
	nameID      = "name"
	addressID   = "address"
	codeID      = "code"
	pointID     = "point"
	columnsID   = "columns"
	alertFromID = "alert_from"
)

var levels = []signage.Level{signage.Advice, signage.Yellow, signage.Orange, signage.Red}

func levelName(l signage.Level) phrase.Text { return phrase.T("screens.level." + strconv.Itoa(int(l))) }

func areaFields(a signage.Area) page.Fields {
	f := page.Fields{codeID: a.Code}
	if a.Latitude != 0 || a.Longitude != 0 {
		f[pointID] = strconv.FormatFloat(a.Latitude, 'f', -1, 64) + ", " + strconv.FormatFloat(a.Longitude, 'f', -1, 64)
	}
	return f
}

func originFormOf(o signage.Origin) originForm {
	f := originForm{Origin: o, typed: areaFields(o.Area)}
	f.typed[nameID], f.typed[addressID], f.typed[columnsID] = o.Name, o.Address, strings.Join(o.Columns, "; ")
	return f
}

// knownArea returns the area of the office's warnings, if it has a source for them.
func (m Model) knownArea() signage.Area {
	for _, s := range m.state.Sources {
		if s.Format.Feeds(signage.Warnings) && teryt.MatchString(s.Area.Code) {
			return s.Area
		}
	}
	return signage.Area{}
}

// unitsForSources returns the units in which the person may add a source.
func (m Model) unitsForSources() []plan.UnitID {
	return slices.DeleteFunc(m.units(), func(u plan.UnitID) bool {
		return m.win.Forbids(signage.SetSource{Origin: signage.Origin{Unit: u}}) != nil
	})
}

func (m Model) firstUnitForSources() plan.UnitID { return append(m.unitsForSources(), "")[0] }

var (
	teryt   = regexp.MustCompile(`^((\d\d){1,3}|\d{7})$`)
	degrees = regexp.MustCompile(`^(-?\d+(?:[.,]\d+)?)[°N ]*(?:[,;] *| +)(-?\d+(?:[.,]\d+)?)[°E ]*$`)
)

// area reads the code and the coordinates, such as "52.08, 20.93" or "52,08 20,93".
func (f originForm) area() (a signage.Area, wrong faults) {
	a.Code, wrong = plan.Tidy(f.typed[codeID]), faults{}
	text := plan.Tidy(f.typed[pointID])
	if found := degrees.FindStringSubmatch(text); found != nil {
		a.Latitude, _ = strconv.ParseFloat(strings.Replace(found[1], ",", ".", 1), 64)
		a.Longitude, _ = strconv.ParseFloat(strings.Replace(found[2], ",", ".", 1), 64)
	}
	if text != "" && (a.Latitude == 0 || math.Abs(a.Latitude) > 90 || math.Abs(a.Longitude) > 180) {
		wrong[pointID] = phrase.T("screens.wrong_point")
	}
	return a, wrong
}

func (f originForm) field(id, label string, half bool) page.Block {
	return page.Block{Kind: page.Field, ID: id, Text: phrase.T(label), Value: f.typed[id], Fault: f.faults[id], Half: half}
}

func (m Model) addPage() page.Page {
	f := m.origin
	area, _ := f.area()
	var presets []page.Row
	for i, o := range m.win.Presets(area) {
		presets = append(presets, page.Row{ID: strconv.Itoa(i), Glyph: "globe", Text: formatName(o.Format), Detail: phrase.Words(o.Name)})
	}
	format := func(f signage.Format) page.Row { return page.Row{ID: string(f), Glyph: "plus", Text: formatName(f)} }
	return page.Page{
		Title: phrase.T("screens.do_add_source"), Share: 0.56,
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("screens.presets_lead")},
			f.field(codeID, "screens.field_teryt", true), f.field(pointID, "screens.field_point", true),
			{Kind: page.List, ID: presetsID, Rows: presets},
		},
		Right:   []page.Block{{Kind: page.Lead, Text: phrase.T("screens.formats_lead")}, {Kind: page.List, ID: formatsID, Rows: each(signage.Formats(), format)}},
		Buttons: []screen.Item{back()},
	}
}

func (m Model) addTakes(msg Msg) (Model, []Intent) {
	f := &m.origin
	if typed, ok := msg.(page.Typed); ok {
		f.typed, f.faults = f.typed.With(typed), f.faults.without(typed.ID)
	}
	picked, ok := msg.(page.Picked)
	if !ok {
		return m, nil
	}
	o := signage.Origin{Format: signage.Format(picked.Row)}
	if picked.ID == presetsID {
		area, wrong := f.area()
		if !teryt.MatchString(area.Code) {
			wrong[codeID] = phrase.T("screens.wrong_teryt")
		}
		if f.faults = wrong; len(wrong) > 0 {
			return m, nil
		}
		i, _ := strconv.Atoi(picked.Row)
		o = option(m.win.Presets(area), page.Chose{Option: i})
	}
	m, id := m.newID()
	o.ID, o.Unit = signage.SourceID(id), m.firstUnitForSources()
	m.origin = originFormOf(o)
	return m.turn(editing), nil
}

func (m Model) originPage() page.Page {
	f := m.origin
	if s, known := m.state.Source(f.ID); known && !m.mayChange(s) { // another person has left the form open
		f.typed = f.typed.With(page.Typed{ID: addressID, Text: m.addressOf(s)})
	}
	save, why := m.win.Forbids.Allow(page.Forward(nextID, phrase.T("admin.do_save"), "check"), signage.SetSource{Origin: f.Origin})
	p := page.Page{
		Title:   formatName(f.Format),
		Left:    []page.Block{f.field(nameID, "screens.field_name", false), f.field(addressID, "screens.field_address", false)},
		Line:    page.Line{Weight: page.Warning, Text: why},
		Buttons: []screen.Item{back(), save},
	}
	if signage.IsHint(f.Address) {
		p.Left = append(p.Left, quiet(phrase.T("place.link_hidden")))
	}
	switch {
	case f.Format.Feeds(signage.Warnings):
		p.Left = append(p.Left, f.field(codeID, "screens.field_teryt", true), f.field(pointID, "screens.field_point", true))
		p.Right = []page.Block{
			choice(alertFromID, "screens.field_alert_from", int(f.AlertFrom), each(levels, levelName)...), quiet(phrase.T("screens.alert_from_how")),
		}
	case f.Format == signage.GIOSAir:
		p.Left = append(p.Left, f.field(codeID, "screens.field_station", true), f.field(pointID, "screens.field_point", true))
	case f.Format == signage.IMGWWeather:
		p.Left = append(p.Left, f.field(codeID, "screens.field_station", false))
	case f.Format == signage.Spreadsheet:
		p.Left = append(p.Left, f.field(columnsID, "screens.field_columns", false), quiet(phrase.T("screens.columns_how")))
	}
	if _, known := m.state.Source(f.ID); !known && len(m.unitsForSources()) > 1 {
		p.Right = append(p.Right, m.unitOpener(sourceUnit, f.Unit))
	}
	p.Right = append(p.Right, page.Block{Kind: page.Body, Text: phrase.T("screens.source_use")})
	return p
}

func (m Model) originTakes(msg Msg) (Model, []Intent) {
	f := &m.origin
	switch msg := msg.(type) {
	case page.Typed:
		f.typed, f.faults = f.typed.With(msg), f.faults.without(msg.ID)
	case page.Chose:
		f.AlertFrom = option(levels, msg)
	case page.Pressed:
		if msg.ID == string(sourceUnit) {
			return m.turn(sourceUnit), nil
		}
		var o signage.Origin
		if o, f.faults = f.read(); len(f.faults) == 0 {
			return m.send(sources, phrase.T("screens.line_source_saved"), signage.SetSource{Origin: o})
		}
	}
	return m, nil
}

// read returns the source as typed, and what is wrong with it.
func (f originForm) read() (o signage.Origin, wrong faults) {
	o = f.Origin
	o.Area, wrong = f.area()
	o.Name, o.Address = plan.Tidy(f.typed[nameID]), webAddress(f.typed[addressID])
	o.Columns = screenform.Split(f.typed[columnsID], ";") // a column's name may have a comma
	for id, texts := range map[string][]string{nameID: {o.Name}, codeID: {o.Area.Code}, columnsID: o.Columns} {
		if slices.ContainsFunc(texts, func(t string) bool { return utf8.RuneCountInString(t) > signage.MaxCell }) {
			wrong[id] = tooLong(signage.MaxCell)
		}
	}
	if o.Name == "" {
		wrong[nameID] = phrase.T("screens.no_name")
	}
	if o.Address == "" {
		wrong[addressID] = phrase.T("screens.wrong_address")
	} else if signage.IsHint(o.Address) && o.Address != f.Address {
		wrong[addressID] = phrase.T("place.link_partial")
	} else if utf8.RuneCountInString(o.Address) > signage.MaxLink {
		wrong[addressID] = tooLong(signage.MaxLink)
	}
	if len(o.Columns) > signage.MaxColumns {
		wrong[columnsID] = phrase.T("screens.many_columns", "Most", strconv.Itoa(signage.MaxColumns))
	}
	if o.AlertFrom != signage.Advice && o.Area == (signage.Area{}) && o.Format != signage.CAP {
		wrong[codeID] = phrase.T("screens.wrong_teryt") // or a storm anywhere in the country would raise an alert
	}
	return o, wrong
}

// webAddress completes an address as people paste it. It returns "" if that is none.
func webAddress(text string) string {
	text = plan.Tidy(text)
	scheme, rest, has := strings.Cut(text, "://")
	if scheme = strings.ToLower(scheme); !has {
		scheme, rest = "https", text
	} else if scheme == "webcal" {
		scheme = "https"
	}
	text = scheme + "://" + rest
	u, err := url.Parse(text)
	if err != nil || u.Host == "" || scheme != "http" && scheme != "https" || strings.ContainsFunc(text, unicode.IsSpace) {
		return ""
	}
	return text
}
