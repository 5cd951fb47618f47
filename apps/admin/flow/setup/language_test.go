package setup

import (
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/setup/controls"
	"okienko/apps/admin/flow/setup/forms"
	"okienko/apps/admin/flow/setup/holidayfile"
	"okienko/apps/admin/flow/setup/inconsistency"
	"okienko/apps/admin/flow/setup/planeditor"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/test/kit/plantest"
)

func TestTheGuideOpensAnOfficeOfEachLanguage(t *testing.T) {
	for _, c := range []struct {
		lang, zone string
		abroad     bool
	}{{"pl", "Europe/Warsaw", false}, {"en", "Europe/Dublin", true}, {"uk", "Europe/Kyiv", true}, {"uk", "Europe/Warsaw", false}} {
		w := newManager(t, plan.Plan{})
		w.pick(waysID, guideID)
		w.write(nameID, "Town")
		w.pick(langID, c.lang)
		if c.lang != "pl" {
			w.pick(zoneID, c.zone)
		}
		w.press(controls.NextID, controls.AddID+"departments")
		w.write("name."+c.lang, "Culture")
		w.write("first_service."+c.lang, "Grant")
		w.press(controls.NextID, controls.NextID)
		w.executeSent(0)
		p := w.office.Queue.Plan
		own, _ := p.Service("grant")
		_, pesel := p.Service("pesel")
		if p.Lang() != c.lang || p.Zone != c.zone || p.Name != p.Named("Town") || own.Name != p.Named("Grant") || p.Hours.Holidays.Own != c.abroad || pesel == c.abroad {
			t.Errorf("%v: got the plan %+v, want it in that language and zone", c, p)
		}
		if front, _ := p.FrontDepartment(); front.ID != p.Departments[0].ID || front.Name.LangIn("") != c.lang {
			t.Errorf("%v: got the front office %+v, want the first department, named in that language", c, front)
		}
	}
}

func TestAWindowInEnglishOpensAPolishOfficeUnlessAsked(t *testing.T) {
	w := newManager(t, plan.Plan{})
	w.pick(waysID, guideID)
	w.write(nameID, "Gmina")
	w.press(controls.NextID, controls.NextID)
	w.executeSent(0)
	if p := w.office.Queue.Plan; p.Name.PL != "Gmina" || p.Lang() != "pl" || p.Zone != "Europe/Warsaw" || p.Hours.Holidays.Own {
		t.Errorf("got the plan %+v, want a Polish office", p)
	}
}

func TestARunningOfficeChangesItsLanguageOnceAllIsTranslated(t *testing.T) {
	p := town()
	p = p.WithNames(func(n plan.Names) plan.Names {
		if n.PL != "" && n.PL != "Podatek" {
			n.EN = "English " + n.PL
		}
		return n
	})
	w := newManager(t, p)
	w.open("office")
	w.pick("office.language", "en")
	if says := i18n.Localize("en", w.block("untranslated").Text); !strings.Contains(says, "in English: 1") {
		t.Error(says)
	}
	w.press(changesID, applyID)
	if len(w.sent) > 0 {
		t.Fatalf("with a name untranslated: got the intents %v, want none", w.sent)
	}
	w.pickChange("services[2].name")
	if focus := w.page().Focus; focus != "services[2].name.en" || w.block(focus).Error.Key != "problem.not_english" {
		t.Fatalf("the fault leads to %s, want the English name with its fault", focus)
	}
	w.write("services[2].name.en", "Tax")
	w.apply()
	if got := w.office.Queue.Plan; got.Lang() != "en" || got.Zone != p.Zone || got.Services[2].Name.In("uk") != "Tax" || w.m.HasChanges() {
		t.Fatalf("got the plan %+v, want it in English", got)
	}
	w.press(backID, undoID, controls.NextID)
	w.executeSent(1)
	if got := w.office.Queue.Plan; got.Language != "" || got.Name != p.Name {
		t.Errorf("after undo: got the plan %+v, want it in Polish", got)
	}
}

func TestHolidaysComeFromAFileAndRunOut(t *testing.T) {
	w := newManager(t, town())
	w.update(section.Open{NavItem: section.Hours, Item: HolidaysItem})
	w.press(planeditor.HolidayFileID)
	w.update(page.FileChosen{ID: planeditor.HolidayFileID, Path: "a.ics"})
	monday := func(month time.Month, day int) calendar.Date {
		return calendar.Date{Year: 2027, Month: month, Day: day}
	}
	w.update(HolidaysRead{Days: []holidayfile.Day{
		{Date: monday(2, 1), Name: "Winter"}, {Date: monday(2, 1), Name: "Twice"}, {Date: monday(3, 1), Name: "Pancakes", Observance: true}, {Date: monday(4, 5), Name: "Regional"}, {Date: monday(6, 7), Name: "Summer"},
	}})
	w.update(page.Chose{ID: fileContentID, Option: 1})
	w.press(holidayID+"Regional", controls.NextID, applyID)
	w.apply()
	p := w.office.Queue.Plan
	for d, open := range map[calendar.Date]bool{monday(2, 1): false, monday(3, 1): true, monday(4, 5): true, monday(5, 3): true, monday(6, 7): false} {
		if got := p.HoursOf(p.Sites[0].ID).Hours(d); got.Open != open {
			t.Errorf("%v: got %+v, want open: %t", d, got, open)
		}
	}
	for today, want := range map[calendar.Date]string{monday(3, 1): "", monday(4, 5): "holidays.run_out", monday(6, 14): "holidays.none_left"} {
		if got := inconsistency.HolidayWarning(&p, today).Key; got != want {
			t.Errorf("on %v: got the warning %q, want %q", today, got, want)
		}
	}
	w.press(backID)
	w.update(section.Open{NavItem: section.Hours, Item: HolidaysItem})
	w.pick("holidays[0].holidays_from", forms.YesID(false))
	w.apply()
	if w.office.Queue.Plan.Hours.Hours(monday(5, 3)).Open {
		t.Error("Poland's holidays have not come back")
	}
}

func TestAnOfficeAbroadIsAskedForItsHolidaysAndItsAuthority(t *testing.T) {
	p := town()
	plantest.Abroad("en")(&p)
	for want, l := range map[string]calendar.HolidayList{"holidays.still_polish": {}, "holidays.none_left": {Own: true}} {
		p.Hours.Holidays = l
		if inconsistency.HolidayWarning(&p, calendar.Date{Year: 2027, Month: 1, Day: 1}).Key != want {
			t.Errorf("no %s", want)
		}
	}
	w := newManager(t, p)
	w.open("privacy")
	if untold := p.Untold(); untold[len(untold)-1].Field != "authority" || !w.block("privacy.authority").Empty.Empty() {
		t.Errorf("got the missing facts %v, want the authority last, without a default", untold)
	}
}
