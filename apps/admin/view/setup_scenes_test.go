package view_test

import (
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/apps/admin/listimport"
	"okienko/examples/lesznowola"
	"okienko/internal/brand/brandtest"
	"okienko/internal/machine/config"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/signage"
	"okienko/test/kit/suite"
	"okienko/widgets"
)

var exampleFile = sync.OnceValue(func() plan.Plan {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		panic(err)
	}
	return p
})

// example returns the example plan with staff added.
func example() plan.Plan {
	p := edit.Clone(exampleFile())
	p.Rules = p.Rules.Filled()
	p.Hours.Closures = []calendar.Closure{{Date: calendar.Date{Year: 2026, Month: 12, Day: 31}, Reason: "Inwentaryzacja"}}
	p.People = []plan.Person{
		{ID: "anna", Name: "Anna Kowalska", Grants: []plan.Grant{{Role: plan.Manager}}},
		{ID: "jan", Name: "Jan Nowak", Grants: []plan.Grant{{Role: plan.Clerk, Departments: []plan.DepartmentID{"taxes"}}}},
	}
	return p
}

// setting is a window on the set-up of an office.
func setting(p plan.Plan, msgs ...flow.Msg) flow.Model {
	s := office.New()
	s.Queue.Plan = p
	if p.Revision > 0 {
		s.Queue.Previous = p
		s.Queue.Previous.Services = append([]plan.Service(nil), p.Services...)
		s.Queue.Previous.Services[0].Minutes = 8
		s.Queue.Previous.Revision = max(1, p.Revision-1)
	}
	s.Machines = machines.State{Level: office.Level, Machines: []machines.Machine{machine("m-1", "Sekretariat", machines.Admin, true), machine("m-2", "Biletomat", machines.Kiosk, true)}}
	acceptOneHolder(s)
	m := flow.New(flow.Config{Languages: []string{"pl", "en", "uk"}, Zone: warsaw, Self: "m-1", Example: example()})
	for _, msg := range append([]flow.Msg{
		feed.Tick{Now: morning}, feed.Update{State: s, Now: morning}, feed.Contact{Current: true}, health(), press("tab_office"),
	}, msgs...) {
		m, _ = flow.Update(m, msg)
	}
	return m
}

// entryOfPart names the line of the sidebar that has each part of the set-up.
var entryOfPart = map[string]string{
	"services": "tab_office", "menu": "tab_office", "numbers": "tab_office", "appointments": "tab_office",
	"departments": "tab_departments", "desks": "tab_departments", "places": "tab_departments", "sites": "tab_departments",
	"week": "tab_hours", "calendar": "tab_hours", "holidays": "tab_hours", "people": "tab_staff", "roles": "tab_staff",
	"office": "tab_settings", "brand": "tab_settings", "rules": "tab_settings", "reasons": "tab_settings", "speech": "tab_settings",
}

// openIn is a window on one part of a plan.
func openIn(p plan.Plan, part string, more ...flow.Msg) flow.Model {
	return setting(p, append([]flow.Msg{press(entryOfPart[part]), press("part " + part)}, more...)...)
}

// open returns a window on a part of the example office's set-up, after further messages.
func open(part string, more ...flow.Msg) flow.Model { return openIn(example(), part, more...) }

// greenSquare is a crest for a page that shows its checksum. One that is drawn here would be compressed differently by
// each version of Go.
const greenSquare = "iVBORw0KGgoAAAANSUhEUgAAAAgAAAAICAIAAABLbSncAAAAEElEQVR42mNgaLHFjoaWBADLljBBe9LddwAAAABJRU5ErkJggg=="

// crested returns a window in which the office (0) or its unit (1) has just got a crest.
func crested(whose int, crest string, more ...flow.Msg) flow.Model {
	p := example()
	p.Units = []plan.Unit{{ID: "gok", Name: plan.Names{PL: "Gminny Ośrodek Kultury"}}}
	asked := planeditor.ReadCrest{Unit: []plan.UnitID{"", "gok"}[whose], Path: "herb.svg"}
	return openIn(p, "brand", append([]flow.Msg{
		pickIn("brand", fmt.Sprintf("brands[%d]", whose)), content.FilesDropped{Paths: []string{asked.Path}},
		planeditor.CrestRead{ReadCrest: asked, Crest: plan.Crest(crest)},
	}, more...)...)
}

// pickIn returns the message that selects a row of a list.
func pickIn(list, row string) flow.Msg { return page.Picked{ID: list, Row: row} }

// guided returns a window after the given number of steps in the guide.
func guided(steps int) flow.Model {
	msgs := []flow.Msg{pickIn("ways", "guide"), write("name", "Urząd Gminy Jabłonna")}
	for range steps {
		msgs = append(msgs, press("next"))
	}
	return setting(plan.Plan{}, msgs...)
}

// mistakes is the result of reading an invalid office file.
var mistakes = wrongFile(`revision: 4
status_address: https://kolejka.example.pl/t/
nmae: Urząd Gminy
hours: {mon: 8-16, tue: "16:00-08:00"}
departments:
  taxes: {name: Podatki}
  taxes: {name: Kasa}
series: [A]
services:
  rates: {department: taxs, name: Podatek, series: A, minutes: dziesięć}
`)

func wrongFile(text string) setup.FileRead {
	read := setup.FileRead{Path: "/home/anna/Dokumenty/urzad.yaml"}
	_, err := config.ReadOfficeText(read.Path, []byte(text))
	var found config.Mistakes
	errors.As(err, &found)
	lines := strings.Split(text, "\n")
	for _, m := range found {
		one := setup.FileError{Line: m.Line, Column: m.Column, Messages: m.Sentences}
		if m.Line > 0 {
			one.LineText = strings.TrimSpace(lines[m.Line-1])
		}
		read.Errors = append(read.Errors, one)
	}
	return read
}

// fromSheet is a list out of a spreadsheet.
var fromSheet = func() setup.FileRead {
	sheets, err := listimport.Read([]byte(`Lp.;Referat;Sprawa;Czas (min);Co przynieść;Godziny;Stanowisko
1;Podatki i opłaty;Podatek od nieruchomości;12;Akt notarialny;pn–pt 8.00–15.30;6
2;Podatki i opłaty;Opłata za śmieci;kwadrans;;pn–pt 8.00–15.30;6, 7
3;Sprawy obywatelskie;Dowód osobisty;12;Stary dowód; wt 8–18;3
4;Geodezja;Wyrys z mapy;20;;co drugi wtorek;12
5;Geodezja;Podział działki;25;;;12
`))
	if err != nil {
		panic(err)
	}
	return setup.FileRead{Sheets: sheets}
}()

// unserved is the set-up after somebody took a service from its desks.
func unserved(more ...flow.Msg) flow.Model {
	return open("services", append([]flow.Msg{
		pickIn("services", "services[15]"), pickIn("services[15].served_at", "desk-8"),
	}, more...)...)
}

// translatedReason is a new reason for parking a ticket, back at its Polish name after a translation was typed.
func translatedReason() flow.Model {
	const name = "park_reasons[3].name."
	return open("reasons", press("add park_reasons"), write(name+"pl", "Po wniosek do biura podawczego"),
		choose(name+"pl", 2), write(name+"uk", "По заяву до канцелярії"), choose(name+"uk", 0))
}

// absence is a department's only desk on leave, entered by somebody who may edit nothing but hours.
func absence(more ...flow.Msg) flow.Model {
	return as([]plan.Right{plan.EditHours}, append([]flow.Msg{
		press(string(section.Hours)), write("days", "20.11-4.12"), choose("kind", 2), pickIn("who", "desk desk-8"),
	}, more...)...)
}

// none is the example without staff.
var none = func() plan.Plan {
	p := example()
	p.People = nil
	return p
}()

// setupScenes returns the states of the set-up for the golden tests.
func setupScenes() map[string]flow.Model {
	bare, unreachable := example(), example()
	bare.Appointments, unreachable.StatusAddress = nil, plan.PageToCome

	return map[string]flow.Model{
		"setup-offer": open("appointments"),
		"setup-reworded": open("services", pickIn("services", "services[4]"), write("services[4].name.pl", "Odbiór dowodu"),
			press(string(section.Hours)), press("part week"), write("office.hours.mon", "8-19"), press("changes")),
		"setup-offer-none":       openIn(bare, "appointments"),
		"setup-offer-no-room":    openIn(unreachable, "appointments", pickIn("appointments", "appointments[2]"), write("appointments[2].minutes", "60")),
		"setup-absence":          absence(),
		"setup-absence-apply":    absence(press("changes")),
		"setup-more":             open("services", pickIn("services", "services[4]"), choose("services[4].name.pl", 2), press("more")),
		"setup-department":       open("departments", press("add departments"), write("name.pl", "Kultura i sport"), write("first_service.pl", "Dotacja dla klubu")),
		"setup-unit":             open("sites", press("add units"), write("units[0].name.pl", "Dom Kultury")),
		"setup-changed":          open("services", write("services[0].minutes", "7"), press("add services"), write("services[26].name.pl", "Prawo jazdy"), press("changes")),
		"setup-grey":             as([]plan.Right{plan.EditHours}, press("tab_office"), write("services[0].minutes", "7"), press("changes")),
		"setup-wrong":            open("desks", pickIn("desks", "desks[1]"), write("desks[1].number", "1"), pickIn("desks", "desks[2]"), write("desks[2].number", ""), press("changes")),
		"setup-name":             open("office"),
		"setup-brand":            open("brand"),
		"setup-brand-tall":       crested(0, brandtest.Tall()),
		"setup-brand-white":      crested(0, brandtest.White(), write("brands[0].colour", "#FFD500")),
		"setup-brand-unit":       crested(1, brandtest.Wide(), write("brands[1].colour", "#00"), page.FocusLost{ID: "brands[1].colour"}),
		"setup-brand-changed":    crested(0, greenSquare, press("changes")),
		"setup-week":             open("week", write("office.hours.sat", "9-"), page.FocusLost{ID: "office.hours.sat"}),
		"setup-unread":           open("week", write("office.hours.sat", "rano"), press("changes")),
		"setup-holidays":         open("holidays"),
		"setup-calendar":         openIn(withAnnex(), "calendar"),
		"setup-calendar-hours":   shorterHours(),
		"setup-calendar-apply":   shorterHours(press("changes")),
		"setup-calendar-service": serviceHours(),
		"setup-oversights":       oversights(),
		"setup-closure":          open("calendar", pickIn("entered", dayOffID())),
		"setup-departments":      open("departments", pickIn("departments", "departments[1]")),
		"setup-numbers":          open("numbers"),
		"setup-services":         open("services", pickIn("services", "services[4]"), write("services[4].minutes", "14")),
		"setup-resting":          open("services", pickIn("services", "services[4]"), pickIn("services[4].offered", "resting")),
		"setup-first-page":       open("services", pickIn("services", "services[20]"), pickIn("services[20].offered", "first")),
		"setup-new":              open("services", press("add services")),
		"setup-not-named":        open("services", press("add services"), page.FocusLost{ID: "services[26].name.pl"}),
		"setup-sign":             open("services", pickIn("services", "services[4]"), write("services[4].name.pl", "Dowód 👶 osobisty")),
		"setup-empty":            setting(none, press("tab_staff")),
		"setup-lacks":            unserved(),
		"setup-apply-again":      unserved(press("changes"), press("apply")),
		"setup-desks":            open("desks", pickIn("desks", "desks[6]")),
		"setup-halls":            open("places"),
		"setup-said":             open("speech", press("add pronunciations"), write("pronunciations[0].written", "ePUAP"), write("pronunciations[0].said.pl", "e-puap")),
		"setup-kiosk":            open("places", pickIn("places", "kiosks[0]")),
		"setup-menu":             open("menu", pickIn("menu", "menu[6]")),
		"setup-group":            open("menu", pickIn("menu", "menu[6]"), press("menu[6].entries")),
		"setup-rules":            open("rules"),
		"setup-arriving":         open("appointments", pickIn("appointments", "booking_rules[0]")),
		"setup-weights":          open("rules", press("more")),
		"setup-desk-weights":     open("desks", press("more"), press("desks[0].weights"), press("add desks[0].weights")),
		"setup-search":           searchFor(open("services"), "ile minut"),
		"setup-search-later":     searchFor(open("services"), "kolumn"),
		"setup-phone":            openIn(unreachable, "rules", pickIn("rules", "rules[3]")),
		"setup-names":            open("rules", pickIn("rules", "rules[5]"), write("rules.keep_names_months", "12")),
		"setup-names-apply":      open("rules", pickIn("rules", "rules[5]"), write("rules.keep_names_months", "12"), press("changes"), press("apply")),
		"setup-role":             open("roles", press("add roles")),
		"setup-people":           open("people", pickIn("people", "jan")),
		"setup-where":            open("people", press("add people"), write("people[2].name", "Małgorzata Brzęczyszczykiewicz"), pickIn("people[2].grants[0].role", "supervisor"), page.FocusLost{ID: "people[2].grants[0].departments"}),
		"setup-grants":           open("people", pickIn("people", "jan"), press("more"), press("people[1].grants")),
		"setup-reasons":          translatedReason(),
		"setup-breaks":           open("reasons", press("add break_reasons"), write("break_reasons[0].name.pl", "Szkolenie"), pickIn("break_reasons[0].break_kind", "back_office"), press("add break_reasons")),
		"setup-undo":             setting(example(), press("undo")),
		"setup-mistakes":         setting(example(), page.FileChosen{ID: "import", Path: mistakes.Path}, mistakes),
		"setup-list":             setting(example(), page.FileChosen{ID: "import"}, fromSheet),
		"setup-listed":           setting(example(), page.FileChosen{ID: "import"}, fromSheet, press("next")),
		"setup-silent":           open("services", contact(feed.Contact{Since: morning.Add(-3 * 60_000_000_000)})),
		"guide-begin":            setting(plan.Plan{}),
		"guide-name":             guided(0),
		"guide-departments":      guided(1),
	}
}

// Each error takes one line, which is reserved in advance. A field is validated when it loses
// focus, often by a click on a control that would otherwise move.
func TestFormErrorsMoveNothing(t *testing.T) {
	const half, whole = 255, 560
	found := make(map[string]bool)
	for _, part := range []string{"departments", "numbers", "services", "places", "desks", "menu", "appointments", "rules", "people"} {
		first := open(part)
		first, _ = flow.Update(first, press("more"))
		list := first.Page().Left[0]
		for _, row := range list.Rows[:min(4, len(list.Rows))] {
			m, _ := flow.Update(first, pickIn(list.ID, row.ID))
			for _, b := range m.Page().Right {
				if !suite.OneIn(4, row.ID, b.ID) {
					continue
				}
				if b.Kind != page.Field {
					continue
				}
				for _, text := range []string{"", "0", "1", "99999", "rano"} {
					left, _ := flow.Update(m, write(b.ID, text))
					left, _ = flow.Update(left, page.FocusLost{ID: b.ID})
					judged, _ := left.Page().Block(b.ID)
					for _, lang := range pagetest.Languages {
						says, width := i18n.Localize(lang, judged.Error), float32(whole)
						if b.HalfWidth {
							width = half
						}
						set := widgets.TextStyle{Size: 16, Bold: true}
						found[says] = true
						if widgets.NewParagraph(says, set).HeightFor(width) > widgets.NewParagraph("1", set).HeightFor(width) {
							t.Errorf("%s: %q takes several lines", b.ID, says)
						}
					}
				}
			}
		}
	}
	if len(found) < 10 {
		t.Errorf("only %d faults were found", len(found))
	}
}

// oversights is the review of a surgery and a new telephone number.
func oversights() flow.Model {
	p, s := example(), office.New()
	notice := signage.Content{Title: signage.Text{PL: "Umów wizytę przez internet"}, Text: signage.Text{PL: p.Sites[0].Phone}}
	s.Queue.Plan, s.Machines.Level = p, office.Level
	s.Signage.Items = []signage.Item{{Version: signage.Version{Live: &signage.Edition{Content: notice}}}}
	return openIn(p, "sites", feed.Update{State: s, Now: morning}, write("sites[0].phone", "22 000 11 11"), press("changes"))
}
