package flow

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/statistics"
	"okienko/apps/admin/flow/statistics/statisticstest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/plan"
	"okienko/office/stats"
)

func rightsOf(id plan.RoleID) []plan.Right {
	role, _ := new(plan.Plan).Role(id)
	return role.Rights
}

// signedInWith signs Anna in to a sound office, with some rights in her department.
func signedInWith(t *testing.T, rights ...plan.Right) *smallOffice {
	o := byTheHandbook(t)
	o.does(signOutID)
	p := &o.s.Queue.Plan
	p.Roles = []plan.Role{{ID: "own", Name: plan.Names{PL: "Własna"}, Rights: rights}}
	p.People[0].Grants = []plan.Grant{{Role: "own", Departments: []plan.DepartmentID{"civil"}}}
	p.Revision++
	o.report()
	o.signInAs("anna", pins["anna"])
	return o
}

func (w *manager) pages() string {
	var names []string
	for _, e := range w.m.Page().Frame.NavItems {
		names = append(names, strings.TrimPrefix(e.Label.Key, "frame."))
	}
	return strings.Join(names, " ")
}

func TestEverybodyHasThePagesThatSheCanUse(t *testing.T) {
	for _, c := range []struct {
		rights []plan.Right
		want   string
	}{
		{rightsOf(plan.Clerk), "now appointments"},
		{rightsOf(plan.Supervisor), "now appointments statistics hours"},
		{[]plan.Right{plan.EditDisplays, plan.EditMachines}, "screens departments settings online computers backups"},
		{[]plan.Right{plan.EditHours}, "now appointments services departments hours settings"},
		{[]plan.Right{plan.EditPeople}, "people settings"},
		{[]plan.Right{plan.Audit}, "history"},
		{[]plan.Right{plan.SeeNotes}, ""},
	} {
		o := signedInWith(t, c.rights...)
		if got := o.pages(); got != c.want {
			t.Errorf("with %v: got the pages %q, want %q", c.rights, got, c.want)
		}
		if _, found := o.m.Page().Item(ownPINID); !found {
			t.Errorf("with %v, she cannot change her own PIN", c.rights)
		}
		for _, hit := range o.m.newSearch("").fields {
			if !o.m.offers(hit.entry) {
				t.Errorf("with %v, the search finds %s in %s", c.rights, hit.label, hit.entry)
			}
		}
	}
}

func TestTheKeyOfAMissingPageSaysWhyNothingOpens(t *testing.T) {
	o := signedInWith(t, rightsOf(plan.Supervisor)...)
	key, _ := o.m.Page().ButtonForKey("F12")
	o.press(key.ID)
	if got := i18n.Localize("en", o.m.Page().Line.Text); o.m.tab != section.Now || !strings.Contains(got, "no access to the page “History") {
		t.Errorf("got the page %s with the line %q", o.m.tab, got)
	}
	key, _ = o.m.Page().ButtonForKey("F4")
	o.press(key.ID)
	if line := o.m.Page().Line; o.m.tab != section.Statistics || !line.Text.Empty() {
		t.Errorf("got the page %s with the line %v, want the statistics without one", o.m.tab, line)
	}
}

func TestAHeadIsToldOfFaultsButNotOfTheTechniciansRisks(t *testing.T) {
	technician := signedInWith(t, plan.EditMachines)
	technician.takeRisks()
	if !technician.isListed("local_backups") {
		t.Error("the technician is not told of the backups")
	}

	forScreens := signedInWith(t, plan.EditDisplays)
	forScreens.takeRisks()
	if all := forScreens.m.warnings(); len(all) > 0 {
		t.Errorf("whoever looks after the screens is told of %v", all)
	}

	o := signedInWith(t, rightsOf(plan.Supervisor)...)
	o.takeRisks()
	if all := o.m.warnings(); len(all) > 0 {
		t.Errorf("the head is told of %v", all)
	}
	o.loseKiosk()
	all := o.m.warnings()
	if len(all) != 1 || all[0].Cause != "fault/k" || len(all[0].Remedies) > 0 || o.status() == "" {
		t.Errorf("got %v, want the dead kiosk, without a way to the computers", all)
	}
}

func TestAnybodyMayRescueALostOffice(t *testing.T) {
	o := signedInWith(t, rightsOf(plan.Clerk)...)
	o.tell(feed.Contact{Since: o.now})
	if got := o.pages(); got != "now appointments computers" {
		t.Errorf("without contact she has the pages %q", got)
	}
	o.press("computers:lost")
	o.on("lost")
	o.tell(feed.Contact{Current: true})
	o.on("lost") // a rescue that is under way keeps its page
	o.press("path:0")
	if got := o.pages(); got != "now appointments" {
		t.Errorf("afterwards she has the pages %q", got)
	}
}

func TestHerPagesStayWhileTheNewsOfHerSignInIsLate(t *testing.T) {
	o := byTheHandbook(t)
	o.press(string(section.Backups))
	o.s.People.SignedIn = nil
	o.m.auth.isConfirmed = false
	o.tell(feed.Update{State: o.s, Now: o.now})
	if o.m.auth.SignedInPerson() != "" || o.m.tab != section.Backups {
		t.Errorf("got the page %s while %q is present, want the backups", o.m.tab, o.m.auth.SignedInPerson())
	}
}

func TestTheCalendarLeadsOnlyAnEditorOfHoursToTheUsualWeek(t *testing.T) {
	for right, want := range map[plan.Right]bool{plan.EditHours: true, plan.StopIssuing: false} {
		o := signedInWith(t, right)
		o.press(string(section.Hours))
		_, hasButton := o.m.Page().Item("part week")
		isFound := slices.ContainsFunc(o.m.findables(), func(f findable) bool { return strings.HasPrefix(f.Item, "week") })
		if hasButton != want || isFound != want {
			t.Errorf("with %s, the button is there: %t, and the search finds the week: %t", right, hasButton, isFound)
		}
	}
}

func TestTheGuideHasNoSidebarAndCanBeLeft(t *testing.T) {
	empty := office.New()
	empty.Machines = byTheHandbook(t).s.Machines
	empty.Machines.Confirmed = 0 // the recovery key was never checked, which is a risk
	w := &manager{t: t, m: New(Config{Languages: []string{"en"}, Self: "a", CanRescue: true})}
	w.tell(feed.Tick{Now: noon}, feed.Contact{Current: true}, feed.Update{State: empty, Now: noon})
	w.press(string(section.Computers))
	if w.status() == "" {
		t.Fatal("the office has no warning to hold back")
	}
	w.press(string(section.Services))
	w.tell(page.Picked{ID: "ways", Row: "guide"})
	if f := w.m.Page().Frame; w.pages() != "" || !f.Status.Text.Empty() {
		t.Errorf("the guide has the pages %q and the status %v", w.pages(), f.Status.Text)
	}
	if key, _ := w.m.Page().ButtonForKey("F6"); key.ID != string(section.Computers) {
		t.Errorf("in the guide, F6 presses %q, want the computers", key.ID)
	}
	back, _ := w.m.Page().ButtonForKey(page.BackKey)
	w.press(back.ID)
	if !strings.Contains(w.pages(), "computers") {
		t.Errorf("after leaving the guide, there are the pages %q", w.pages())
	}
}

// The statistics have something to say on every topic, and the tabs behind More count too.
func TestHowManyPagesAndTabsAManagerAndAHeadSee(t *testing.T) {
	for _, c := range []struct {
		who         string
		office      *smallOffice
		pages, tabs int
	}{
		{"a manager", byTheHandbook(t), 15, 24},
		{"a department's head", signedInWith(t, rightsOf(plan.Supervisor)...), 4, 6},
	} {
		o, tabs := c.office, 0
		entries := o.m.Page().Frame.NavItems
		for _, e := range entries {
			o.sent = nil
			o.press(e.ID)
			o.answerCounts()
			tabs += len(o.m.Page().AllTabs())
		}
		if len(entries) != c.pages || tabs != c.tabs {
			t.Errorf("%s sees %d pages and %d tabs, want %d and %d", c.who, len(entries), tabs, c.pages, c.tabs)
		}
	}
}

// answerCounts answers the statistics' questions with figures on every topic.
func (o *smallOffice) answerCounts() {
	town := statisticstest.Town{Departments: 2, Services: 4, Records: true, Now: o.now.Time()}
	town.Fill(office.New())
	for _, i := range o.sent {
		if count, is := i.(statistics.Count); is {
			answer, _ := count.Run(func(q stats.Query) (stats.Report, error) {
				q.Department = "" // the town has other departments
				return town.Figures(q)
			})
			o.tell(answer)
		}
	}
}
