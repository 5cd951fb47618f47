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

	"okienko/apps/admin/flow/builder"
	"okienko/apps/admin/flow/screenform"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/signage"
)

// originForm is a source while it is being added or changed.
type originForm struct {
	signage.Origin
	form
}

// The fields of a source's form.
const (
	nameID    = "name"
	addressID = "address"
	codeID    = "code"
	pointID   = "point"
	columnsID = "columns"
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
	f := originForm{Origin: o, form: form{typed: areaFields(o.Area)}}
	f.typed[nameID], f.typed[addressID], f.typed[columnsID] = o.Name, o.Address, strings.Join(o.Columns, "; ")
	return f
}

// knownArea returns the area of the office's warnings, if it has a source for them.
func (m *Model) knownArea() signage.Area {
	for _, s := range m.state.Sources {
		if s.Format.Feeds(signage.Warnings) && teryt.MatchString(s.Area.Code) {
			return s.Area
		}
	}
	return signage.Area{}
}

// unitsForSources returns the units in which the person may add a source.
func (m *Model) unitsForSources() []plan.UnitID {
	return slices.DeleteFunc(m.units(), func(u plan.UnitID) bool {
		return m.win.Forbids(signage.SetSource{Origin: signage.Origin{Unit: u}}) != nil
	})
}

func (m *Model) firstUnitForSources() plan.UnitID { return append(m.unitsForSources(), "")[0] }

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

func (m *Model) addSource() {
	m.origin = originForm{form: form{typed: areaFields(m.knownArea())}}
	m.open(sources)
	m.open(adding)
}

// editSource opens the form of a source, which is new if it has no ID.
func (m *Model) editSource(o signage.Origin) {
	if o.ID == "" {
		o.ID, o.Unit = signage.SourceID(m.newID()), m.firstUnitForSources()
	}
	m.source, m.origin = o.ID, originFormOf(o)
	m.open(sources)
	m.open(editing)
}

func (s *sheet) areaForm(code string) {
	s.field(&s.origin.form, codeID, code).Half = true
	s.field(&s.origin.form, pointID, "screens.field_point").Half = true
}

func (s *sheet) addPage() {
	area, wrong := s.origin.area()
	if !teryt.MatchString(area.Code) {
		wrong[codeID] = phrase.T("screens.wrong_teryt")
	}
	presets, formats := s.outside.Presets(area), signage.Formats()
	var rows []page.Row
	for i, o := range presets {
		rows = append(rows, page.Row{ID: strconv.Itoa(i), Text: formatName(o.Format), Cells: builder.Cells(phrase.Words(o.Name))})
	}
	s.Page.Share = 0.6
	s.Lead(phrase.T("screens.presets_lead"))
	s.areaForm("screens.field_teryt")
	s.Table("presets", rows, func(i int) {
		if s.origin.faults = wrong; len(wrong) == 0 {
			s.editSource(presets[i])
		}
	}, "editor.fact.kind", "screens.head_source")
	s.Right()
	s.Lead(phrase.T("screens.formats_lead"))
	rows = builder.Each(formats, func(f signage.Format) page.Row { return page.Row{ID: string(f), Text: formatName(f)} })
	s.Table("formats", rows, func(i int) { s.editSource(signage.Origin{Format: formats[i]}) }, "editor.fact.kind")
}

func (s *sheet) originPage() {
	f := &s.origin
	stored, known := s.state.Source(f.ID)
	s.Page.Under = formatName(f.Format)
	s.field(&f.form, nameID, "screens.field_name")
	address := s.field(&f.form, addressID, "screens.field_address")
	if known && !s.mayChange(stored) { // the right was taken away meanwhile
		address.Value = s.addressOf(stored)
	}
	if signage.IsHint(f.Address) {
		s.Quiet(phrase.T("place.link_hidden"))
	}
	switch {
	case f.Format.Feeds(signage.Warnings):
		s.areaForm("screens.field_teryt")
		s.Select("alert_from", "screens.field_alert_from", builder.Among(f.AlertFrom, builder.Into(&f.AlertFrom), levelName, levels...)).Hint = phrase.T("screens.alert_from_how")
	case f.Format == signage.GIOSAir:
		s.areaForm("screens.field_station")
	case f.Format == signage.IMGWWeather:
		s.field(&f.form, codeID, "screens.field_station")
	case f.Format == signage.Spreadsheet:
		s.field(&f.form, columnsID, "screens.field_columns").Hint = phrase.T("screens.columns_how")
	}
	if !known {
		s.unitChoice(&f.Unit, s.unitsForSources())
	}
	why := s.forbidden(signage.SetSource{Origin: f.Origin})
	s.Quiet(phrase.T("screens.source_use"))
	s.Caution(why)
	s.Foot(s.Back(s.leaveForm), page.BackKey)
	s.Main(s.allowed(why, nextID, "screens.do_save", func() {
		var o signage.Origin
		if o, f.faults = f.read(); len(f.faults) == 0 {
			s.request(s.nav.Send(job{done: phrase.T("screens.line_source_saved"), form: *f}, signage.SetSource{Origin: o})...)
		}
	}), page.ForwardKey)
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
