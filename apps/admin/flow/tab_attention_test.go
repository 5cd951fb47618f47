package flow

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/backups"
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/status/remote"
	"okienko/internal/text/i18n"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func (w *manager) isListed(cause string) bool {
	return slices.ContainsFunc(w.m.warnings(), func(c section.Warning) bool { return c.Cause == cause })
}

// follows opens the list, and presses the first remedy of a concern.
func (w *manager) follows(cause string) {
	w.press(string(section.Attention))
	w.press(cause + ":0")
}

// status returns the text of the status line, if that tells of a concern or an emergency.
func (w *manager) status() string {
	if s := w.m.Page().Frame.Status; s.Count > 0 || s.IsEmergency {
		return i18n.Localize("en", s.Text)
	}
	return ""
}

// smallOffice is what the handbook's planning and installation make of a small office, with what its computers report.
type smallOffice struct {
	*guarded
	health   computers.Health
	programs computers.Programs
	backups  backups.Status
}

// byTheHandbook returns an open office of four computers that is set up as the handbook advises,
// with its manager signed in.
func byTheHandbook(t *testing.T) *smallOffice {
	o := &smallOffice{guarded: guard(t), health: computers.Health{Known: true, TolerableFailures: 1}, backups: backups.Status{}}
	register := &o.s.Machines
	register.Level, register.Authorities = office.Level, []machines.Authority{{}}
	register.Recovery, register.Confirmed = "age1paper", noon

	register.Machines = nil
	for _, one := range []machines.Machine{
		{ID: "a", Name: "Manager", Role: machines.Admin, Keys: machines.Keys{Windows: "age1a"}},
		{ID: "b", Name: "Deputy", Role: machines.Admin, Keys: machines.Keys{Windows: "age1b"}},
		{ID: "k", Name: "Kiosk", Role: machines.Kiosk},
		{ID: "h", Name: "Display", Role: machines.Hall, Place: machines.PublicPlace},
	} {
		one.Keeps, one.StaysOn, one.Level = true, true, office.Level
		one.Joined, one.Expires = noon, noon.Add(365*24*time.Hour)
		one.Processes = []machines.Process{{Place: string(one.Role) + "-1"}}
		register.Machines = append(register.Machines, one)
		o.health.Machines = append(o.health.Machines, computers.MachineStatus{ID: one.ID, Reachable: true, IsVoter: one.ID != "h", DiskFree: 50 << 30})
		o.programs.Running = append(o.programs.Running, remote.Status{Machine: one.ID, Program: string(one.Role), Sound: remote.SoundOK})
		o.backups[one.ID] = backups.MemberStatus{Reachable: true, Folder: "/data/backups", IsLocal: true}
	}

	for _, one := range register.Machines {
		o.programs.Running = append(o.programs.Running, remote.Status{Machine: one.ID, Program: remote.Service})
		if one.Role != machines.Admin {
			o.programs.Running = append(o.programs.Running, remote.Status{Machine: one.ID, Program: remote.Watchdog})
		}
	}

	o.s.Queue.Plan.People[0].Grants = []plan.Grant{{Role: plan.Manager}} // Anna stands in for Zofia
	o.programs.Running[2].Printer, o.programs.Running[2].StaffPIN = "ok", remote.HasPIN
	o.backups["a"] = backups.MemberStatus{Reachable: true, Folder: "/mnt/backups", Newest: noon}
	o.s.Queue.Day.Open = true

	o.report()
	o.signInAs("zofia", pins["zofia"])
	return o
}

// report lets the window hear the computers for long enough to miss one.
func (o *smallOffice) report() {
	for range 2 {
		o.wait(time.Minute)
		o.tell(feed.Update{State: o.s, Now: o.now}, o.health, o.programs, maps.Clone(o.backups))
	}
}

func (o *smallOffice) loseKiosk() {
	o.health.TolerableFailures, o.health.Machines[2].Reachable = 0, false
	o.programs.Running = slices.DeleteFunc(o.programs.Running, func(s remote.Status) bool { return s.Machine == "k" })
	o.report()
}

func (o *smallOffice) takeRisks() {
	o.s.Machines.Machines[1].Role = machines.Desk
	o.backups["a"] = o.backups["k"]
	o.report()
}

// raise begins an alert, which is a warning if it has a source.
func (o *smallOffice) raise(source signage.SourceID) {
	o.s.Signage.Alerts = []signage.Alert{{ID: "1", Source: source, Title: signage.Text{PL: "Burze"}, From: o.now, Until: o.now.Add(time.Hour)}}
	o.report()
}

func (o *smallOffice) useKey() {
	o.s.Machines.KeyUses = []machines.KeyUse{{At: o.now, Machine: "a", Person: "zofia"}}
	o.report()
}

func TestAnOfficeSetUpByTheHandbookShowsNoWarning(t *testing.T) {
	o := byTheHandbook(t)
	if all := o.m.warnings(); len(all) > 0 || o.m.Page().Frame.Status.Text.Key != "attention.nothing" {
		t.Errorf("got the concerns %+v and the status %+v, want that nothing needs attention", all, o.m.Page().Frame.Status)
	}
	for _, e := range []section.NavItem{section.Now, section.Computers, section.Backups} {
		o.press(string(e))
		for _, b := range o.m.Page().Blocks() {
			if b.Kind == page.Note && b.Severity != page.Info {
				t.Errorf("%s: got the warning %+v, want none", e, b.Text)
			}
		}
	}
}

func TestAQueueThatNobodyCallsNeedsAttention(t *testing.T) {
	o := byTheHandbook(t)
	service := o.s.Queue.Plan.Services[0]
	o.s.Queue.Tickets = []queue.Ticket{{ID: "1", Service: service.ID, Phase: queue.Waiting, Issued: o.now, Reference: o.now}}
	o.s.Queue.Index()
	for i := range o.s.Queue.Desks { // their windows run, so the clerks are asked first
		o.s.Queue.Desks[i].Watch = queue.Watch{Since: o.now.Add(-time.Hour), Heard: o.now}
	}
	o.report()
	if s := o.m.Page().Frame.Status; s.Count != 0 {
		t.Errorf("after two minutes: got the status %+v, want nothing yet", s)
	}
	o.s.Queue.Tickets[0].Issued = o.now.Add(-10 * time.Minute)
	o.report()
	if o.m.Page().Frame.Status.Severity != page.Alarm {
		t.Errorf("after ten minutes: got the status %+v, want it red", o.m.Page().Frame.Status)
	}
	o.follows("department:" + string(service.Department))
	if o.m.tab != section.Now || o.m.overview.AtHome() {
		t.Errorf("got the page %s, want the department's", o.m.Page().Name)
	}
}

func TestOneDeadKioskIsOneRedEntry(t *testing.T) {
	o := byTheHandbook(t)
	o.loseKiosk()
	if s := o.m.Page().Frame.Status; s.Count != 1 || s.Severity != page.Alarm || !strings.HasPrefix(o.status(), "Kiosk: does not answer") {
		t.Fatalf("got the status %+v, want only that the kiosk is broken", s)
	}
	o.follows("fault/k")
	if name, _ := o.m.Page().Block("name:k"); name.Value != "Kiosk" {
		t.Errorf("got the page %s, want the kiosk's details", o.m.Page().Name)
	}
}

func TestRisksCountInTheFoldedSidebarAndAreNotRed(t *testing.T) {
	o := byTheHandbook(t)
	o.takeRisks()
	if f := o.m.Page().Frame; f.Fold.On || f.Fold.Badge != 2 || f.Fold.Severity != page.Warning || f.Status.Severity != page.Warning || f.Status.Count != 2 {
		t.Errorf("got the fold %+v and the status %+v, want two risks counted", f.Fold, f.Status)
	}
	o.press(string(section.Attention))
	for _, cause := range []string{"one_manager", "local_backups"} {
		if _, canHide := o.m.Page().Item(cause + ":acknowledge"); canHide || !o.isListed(cause) {
			t.Errorf("%s: got that it is listed: %t, and can be acknowledged: %t, want only the first", cause, o.isListed(cause), canHide)
		}
	}
}

func TestALastingRiskHidesNoNews(t *testing.T) {
	o := byTheHandbook(t)
	o.takeRisks()
	o.useKey()
	if !strings.Contains(o.status(), "the recovery key") || o.m.Page().Frame.Fold.Badge != 2 {
		t.Errorf("got the status %q and the fold %+v, want the use of the key, and only the risks counted", o.status(), o.m.Page().Frame.Fold)
	}
	bySeverity := func(a, b section.Warning) int { return int(b.Severity - a.Severity) }
	if list := o.m.warnings(); !slices.IsSortedFunc(list, bySeverity) {
		t.Errorf("got the list %+v, want the risks before the notice", list)
	}
}

// The search for a banner: no trouble may add a block above the content of any page, or a line to the sidebar.
func TestTroubleMovesNothingOnAnyPage(t *testing.T) {
	layout := func(o *smallOffice) map[section.NavItem][2]int {
		all := map[section.NavItem][2]int{}
		for _, e := range sidebar[:len(sidebar)-1] {
			m, _ := Update(o.m, page.Pressed{ID: string(e.id)})
			all[e.id] = [2]int{len(m.Page().Top), len(m.Page().Frame.NavItems)}
		}
		return all
	}
	for name, befall := range map[string]func(*smallOffice){
		"a dead kiosk": (*smallOffice).loseKiosk,
		"risks":        (*smallOffice).takeRisks,
		"a notice":     (*smallOffice).useKey,
		"no contact":   func(o *smallOffice) { o.tell(feed.Contact{Since: o.now}) },
		"a full disk":  func(o *smallOffice) { o.tell(feed.Contact{Current: true, Trouble: feed.DiskFull}) },
		"no backup":    func(o *smallOffice) { o.tell(backups.Status{"a": {Reachable: true, LastFailed: true}}) },
		"two offices":  func(o *smallOffice) { o.tell(feed.Contact{Current: true, Trouble: feed.Apart}) },
		"a call for help": func(o *smallOffice) {
			o.s.Queue.HelpCalls = []queue.HelpCall{{No: 1, Desk: "d1", Clerk: "Anna"}}
			o.report()
		},
		"an alert":  func(o *smallOffice) { o.raise("") },
		"a warning": func(o *smallOffice) { o.raise("weather") },
		"a silent source": func(o *smallOffice) {
			o.s.Signage.Sources = []signage.Source{{Origin: signage.Origin{ID: "news", Name: "News"}, Failing: o.now}}
			o.report()
		},
		"a robot": func(o *smallOffice) { o.s.Bookings.Flood = o.now; o.report() },
	} {
		o := byTheHandbook(t)
		before := layout(o)
		befall(o)
		if o.status() == "" || !maps.Equal(layout(o), before) {
			t.Errorf("%s: got the status %q and the layout %v, want a status and still %v", name, o.status(), layout(o), before)
		}
	}
}

func TestEntriesKeepTheirPlacesWhileTheListIsOpen(t *testing.T) {
	o := byTheHandbook(t)
	listed := func() (all []string) {
		for _, b := range o.m.Page().Top {
			all = append(all, b.ID+map[bool]string{true: " over"}[b.Off])
		}
		return all
	}
	o.useKey()
	o.press(string(section.Attention))
	o.loseKiosk()
	o.does("key_used:acknowledge")
	if want := []string{"key_used over", "fault/k"}; !slices.Equal(listed(), want) {
		t.Errorf("got %q, want %q", listed(), want)
	}
	back, _ := o.m.Page().ButtonForKey(page.BackKey)
	o.press(back.ID)
	if o.m.tab != section.Now {
		t.Errorf("after Esc: got %s, want the page that the list was opened from", o.m.tab)
	}
	o.press(string(section.Attention))
	if !slices.Equal(listed(), []string{"fault/k"}) {
		t.Errorf("opened again: got %q, want only the kiosk", listed())
	}
}

func TestLostContactMendsNothing(t *testing.T) {
	o := byTheHandbook(t)
	o.loseKiosk()
	o.press(string(section.Attention))
	o.tell(feed.Contact{Since: o.now})
	if b, found := o.m.Page().Block("fault/k"); !found || b.Off {
		t.Errorf("got the entry %+v, want it still open", b)
	}
}

func TestWithoutContactTheListDoesNotSayThatAllIsWell(t *testing.T) {
	o := byTheHandbook(t)
	o.press(string(section.Attention))
	if got := len(o.m.Page().Top); got != 1 {
		t.Errorf("in contact: got %d blocks, want the one sentence", got)
	}
	o.tell(feed.Contact{Since: o.now})
	if slices.ContainsFunc(o.m.Page().Top, func(b page.Block) bool { return b.Text.Key == "attention.nothing" }) {
		t.Error("without contact: got the sentence that all is well, want none")
	}
}

func TestAnAcknowledgedKeyUseIsInTheHistoryAndStillToldToOthers(t *testing.T) {
	o := byTheHandbook(t)
	o.useKey()
	o.press(string(section.Attention))
	o.does("key_used:acknowledge")
	if last := o.s.Queue.Traced[len(o.s.Queue.Traced)-1]; o.isListed("key_used") || last.Person != "zofia" || last.About != "notice_key_used" {
		t.Errorf("got the entry %+v and the status %q, want Zofia's acknowledgement and no notice", last, o.status())
	}
	annas := *o.manager
	annas.m.auth.who = "anna"
	if !annas.isListed("key_used") {
		t.Error("got no notice for another person, want one")
	}
	o.useKey()
	if !o.isListed("key_used") {
		t.Error("got no notice of the next use, want one")
	}
}

func TestAnOfficeThatIsNotUpgradedCannotAcknowledge(t *testing.T) {
	o := byTheHandbook(t)
	o.s.Machines.Level = office.Needs(machines.AcknowledgeNotice{}) - 1
	o.useKey()
	o.press(string(section.Attention))
	if b, _ := o.m.Page().Block("key_used"); len(b.Items) != 1 {
		t.Errorf("got the buttons %+v, want only the remedy", b.Items)
	}
}

func TestALockedWindowTellsOnlyWhatIsBroken(t *testing.T) {
	o := byTheHandbook(t)
	o.takeRisks()
	o.lockNow()
	if s := o.m.Page().Frame.Status; !s.Text.Empty() {
		t.Errorf("got the status %+v, want none", s)
	}
	o.loseKiosk()
	o.press(string(section.Attention))
	if o.status() == "" || o.m.Page().Frame.Status.Open.ID != "" || o.m.tab == section.Attention {
		t.Errorf("got the status %+v on %s, want the kiosk, and no way to the list", o.m.Page().Frame.Status, o.m.tab)
	}
}

func TestAKeyOpensAFoldedPage(t *testing.T) {
	o := byTheHandbook(t)
	it, _ := o.m.Page().ButtonForKey("F6")
	o.press(it.ID)
	if o.m.tab != section.Computers || !o.m.Page().Frame.Fold.On {
		t.Errorf("got %s and the fold %+v, want Computers, unfolded", o.m.tab, o.m.Page().Frame.Fold)
	}
	o.press(upkeepID)
	if o.m.Page().Frame.Fold.On {
		t.Error("got it unfolded after a click, want it folded")
	}
}

func TestOnlineBringsOneBack(t *testing.T) {
	o := withAppointments(t)
	errand := func() {
		o.press(string(section.Online))
		o.sent = nil
		o.m, _ = o.m.followOpens([]Intent{section.Open{NavItem: section.Settings}})
	}
	errand()
	o.press(o.m.Page().Breadcrumbs[0].ID)
	if o.m.tab != section.Online {
		t.Errorf("by the path: got %s, want Online", o.m.tab)
	}
	errand()
	o.write("office.name.pl", "Inny Urząd")
	for range 2 { // the review, and then the change
		apply, _ := o.m.Page().ButtonForKey("F7")
		o.does(apply.ID)
	}
	if o.s.Queue.Plan.Name.PL != "Inny Urząd" || o.m.tab != section.Online {
		t.Errorf("after applying: got the name %q on %s, want the new one on Online", o.s.Queue.Plan.Name.PL, o.m.tab)
	}
	errand()
	o.press(string(section.Hours))
	if len(o.m.Page().Breadcrumbs) > 0 {
		t.Errorf("after a click in the sidebar: got the path %+v, want none", o.m.Page().Breadcrumbs)
	}
}

func TestSoundThatFailsAnewIsListedAgain(t *testing.T) {
	o := byTheHandbook(t)
	display := &o.programs.Running[3]
	display.Sound = remote.NoVoice
	o.s.Queue.Plan.Halls[0].Announce = plan.ChimeOnly // elsewhere a lost voice is a fault
	o.report()
	o.press(string(section.Attention))
	o.does("sound_missing/h:acknowledge")
	o.report()
	if o.isListed("sound_missing/h") {
		t.Error("acknowledged: got the notice, want none")
	}
	display.SoundWorked = o.now
	o.report()
	if !o.isListed("sound_missing/h") {
		t.Error("after it has worked: got no notice, want one")
	}
}

func TestAddASecondProposesManagementThatStaysOn(t *testing.T) {
	o := byTheHandbook(t)
	o.takeRisks()
	o.follows("one_manager")
	o.write("name", "Second")
	o.press(nextID)
	if want := (computers.Invite{Name: "Second", Role: machines.Admin, StoresData: true, StaysOn: true}); o.last() != want {
		t.Errorf("got %+v, want %+v", o.last(), want)
	}
}

func TestTheStatusLineDoesNotRepeatTheOpenList(t *testing.T) {
	o := byTheHandbook(t)
	o.loseKiosk()
	o.press(string(section.Attention))
	if o.status() != "" {
		t.Errorf("got the status %q, want none", o.status())
	}
	o.raise("")
	if !strings.HasPrefix(o.status(), "Alert in force") || len(o.m.Page().Top) != 1 {
		t.Errorf("got the status %q and the list %+v, want an alert in the first alone", o.status(), o.m.Page().Top)
	}
}

func TestALockedWindowTellsOfEveryEmergencyBeforeAFault(t *testing.T) {
	o := byTheHandbook(t)
	o.loseKiosk()
	o.s.Queue.HelpCalls = []queue.HelpCall{{No: 1, Desk: "d1", Clerk: "Anna", By: "d2", ByClerk: "Ewa"}, {No: 2, Desk: "d2", Clerk: "Jan"}}
	o.raise("")
	o.lockNow()
	for _, want := range []string{"Jan is calling for help! Help for desk 1 (Anna)", "Alert in force"} {
		if s := o.m.Page().Frame.Status; !strings.Contains(o.status(), want) || !s.IsEmergency || s.Action.ID != helpCallPrefix+"2" {
			t.Errorf("got the status %+v, want %q, and the button for Jan", s, want)
		}
	}
	o.tell(feed.Contact{Since: o.now})
	if !strings.Contains(o.status(), "No contact since") {
		t.Errorf("without contact: got the status %q, want that told too", o.status())
	}
}

func TestAnOfficeThatRunsTwiceMendsNothingAndACopyCanBeStopped(t *testing.T) {
	o := byTheHandbook(t)
	o.loseKiosk()
	o.press(string(section.Attention))
	o.tell(feed.Contact{Current: true, Trouble: feed.Apart})
	if b, found := o.m.Page().Block("fault/k"); !found || b.Off {
		t.Errorf("got the entry %+v, want it still open", b)
	}
	o.press("twice:1")
	if o.last() != (computers.SwitchOff{}) {
		t.Errorf("got %+v, want SwitchOff", o.last())
	}
}

func TestPeopleWhomNobodyCallsComeBeforeEquipment(t *testing.T) {
	for _, isLocked := range []bool{false, true} {
		o := byTheHandbook(t)
		o.loseKiosk()
		if isLocked {
			o.lockNow()
		}
		if !strings.Contains(o.status(), "Kiosk") {
			t.Errorf("locked %t, nobody waits: got %q, want the kiosk's fault", isLocked, o.status())
		}
		q := &o.s.Queue
		q.Tickets = append(q.Tickets, queue.Ticket{ID: "waits", Service: q.Plan.Services[0].ID, Class: queue.Ordinary, Phase: queue.Waiting, Issued: noon.Add(-time.Hour)})
		q.Index()
		o.report()
		if o.m.Page().Frame.Status.Text.Key != "attention.nobody_calls" {
			t.Errorf("locked %t: got %q, want those who wait", isLocked, o.status())
		}
	}
}
