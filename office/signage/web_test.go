package signage_test

import (
	"bytes"
	"strings"
	"testing"
	"time"

	"okienko/office"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/office/wire"
)

// webScene is a scene in which "culture" has turned the web on.
func webScene(t *testing.T) *scene {
	s := newScene(t)
	s.must(signage.SetWeb{Unit: "culture", On: true})
	return s
}

func web(e *signage.Edition)      { e.Audience.Web = culture.All() }
func webAlone(e *signage.Edition) { e.Audience = signage.Audience{Web: culture.All()} }
func hallAlone(e *signage.Edition) {
	e.Audience = signage.Audience{Screens: []signage.ScreenID{"hall"}}
}

func (s *scene) webItems() []signage.WebItem {
	all, _ := s.Signage.OnWeb("culture", signage.Query{At: s.now, Zone: warsaw})
	return all
}

// onWeb checks the titles that "culture" has on the web.
func (s *scene) onWeb(want string) {
	s.t.Helper()
	var titles []string
	for _, item := range s.webItems() {
		titles = append(titles, item.Content.Title.PL)
	}
	if got := strings.Join(titles, ", "); got != want {
		s.t.Fatalf("the web has %q, want %q", got, want)
	}
}

func (s *scene) addingToWeb(ids ...string) (c signage.AddToWeb) {
	for _, id := range ids {
		c.Items = append(c.Items, s.ref(id))
	}
	return c
}

func (s *scene) saving(id string, changes ...change) signage.SaveItem {
	return signage.SaveItem{Ref: s.ref(id), Unit: "culture", Edition: notice(id, changes...), Phase: signage.Published}
}

func (s *scene) undo(id string) {
	s.t.Helper()
	s.must(signage.UndoItem{Ref: s.ref(id)})
}

func TestTurningTheWebOnPublishesNoStoredItem(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.refused(s.saving("b", web), queue.WrongRequest)
	s.refused(s.addingToWeb("a"), signage.WrongPhase)
	s.refused(signage.SetWeb{Unit: "zoo", On: true}, queue.WrongRequest)
	s.must(signage.SetWeb{Unit: "culture", On: true})
	s.must(signage.SetWeb{Unit: "culture", On: true})
	s.onWeb("")

	s.wait("23 08:00")
	switched := s.stored("a").Switched
	s.must(s.addingToWeb("a"))
	s.onWeb("a")
	s.wantPublished("a", "a")
	if got := s.stored("a"); got.Switched != switched || len(s.Signage.WebUnits) != 1 {
		t.Errorf("got %+v in %q, want the screens' round as it was, and the unit once", got, s.Signage.WebUnits)
	}
	s.undo("a")
	s.onWeb("")
	s.undo("a")
	s.onWeb("a")
}

func TestStoredItemsAreAddedAllOrNone(t *testing.T) {
	s := webScene(t)
	s.publish("a")
	s.publish("there", web)
	s.publish("child", consentUntil("30 00:00"))
	s.must(s.draft("draft"))
	s.withSource(signage.IMGWWarnings, signage.Warnings, signage.Advice)
	for _, id := range []string{"there", "child", "draft", "fed"} {
		s.refused(s.addingToWeb("a", id), signage.WrongPhase)
	}
	s.refused(s.addingToWeb("a", "a"), signage.ItemChanged)
	s.refused(s.addingToWeb("a", "unknown"), signage.UnknownItem)
	s.refused(s.addingToWeb(), queue.WrongRequest)
	s.onWeb("there")
}

func TestWhatMustStayOffTheWebIsRefused(t *testing.T) {
	s := webScene(t)
	s.must(signage.SetWeb{Unit: "sport", On: true})
	s.withSource(signage.IMGWWarnings, signage.Warnings, signage.Advice)
	for _, unsuited := range []change{
		consentUntil("30 00:00"),
		func(e *signage.Edition) { e.Content.Kind, e.Content.Source = signage.Warnings, "imgw" },
		func(e *signage.Edition) {
			e.Content.Kind, e.Content.Data.Contacts = signage.Contacts, []signage.Contact{{Name: "Kasa"}}
		},
		func(e *signage.Edition) { e.Audience.Web = []plan.UnitID{"sport"} },
	} {
		s.refused(s.saving("a", web, unsuited), queue.WrongRequest)
	}
	alert := signage.RaiseAlert{Alert: "x", Title: signage.Text{PL: "!"}, Audience: notice("", web).Audience, Minutes: 5}
	s.refused(alert, queue.WrongRequest)
}

func TestOnlyItsOwnUnitsApprovalBringsAnEditionToTheWeb(t *testing.T) {
	s := webScene(t)
	s.submit("first", web)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.wantPublished("", "first")
	s.onWeb("")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.onWeb("first")
	s.undo("a")
	s.onWeb("")
	s.undo("a")

	s.submit("second", web)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.must(signage.ReturnItem{Ref: s.ref("a"), For: culture, Note: "no"})
	s.onWeb("first")

	s.submit("third", web)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture, Retracts: true})
	s.wantPublished("third", "")
	s.onWeb("third")

	s.submit("fourth")
	s.onWeb("third")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.onWeb("")
}

func TestAUnitWithoutScreensIsAskedForItsWeb(t *testing.T) {
	s := webScene(t)
	s.submit("first", hallAlone, web)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.onWeb("")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.onWeb("first")
}

func TestAddingAnItemDoesNotPublishItsCorrection(t *testing.T) {
	s := webScene(t)
	s.publish("a")
	s.submit("for the hall", hallAlone)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.must(s.addingToWeb("a"))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.wantPublished("", "for the hall")
	s.onWeb("a")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.onWeb("for the hall")
}

func TestAddingAnApprovedEditionAsksNobodyAgain(t *testing.T) {
	s := webScene(t)
	s.submit("first")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.must(s.addingToWeb("a"))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: townHall})
	s.onWeb("first")
	if got := s.stored("a").Phase; got != signage.Published {
		t.Errorf("it is %s, want published", got)
	}
}

func TestTakingDownReachesTheWebAndUndoReturns(t *testing.T) {
	s := webScene(t)
	s.publish("a", web)
	s.must(signage.WithdrawItem{Ref: s.ref("a"), For: townHall})
	s.onWeb("a")
	s.undo("a")
	for _, takeDown := range []func(signage.Ref) office.Command{
		func(r signage.Ref) office.Command { return signage.WithdrawItem{Ref: r, For: culture} },
		func(r signage.Ref) office.Command { return signage.WithdrawItem{Ref: r} },
		func(r signage.Ref) office.Command { return signage.DeleteItem{Ref: r} },
		func(signage.Ref) office.Command { return s.saving("a") },
	} {
		s.must(takeDown(s.ref("a")))
		s.onWeb("")
		s.undo("a")
		s.onWeb("a")
	}
	s.must(signage.DeleteItem{Ref: s.ref("a")})
	s.must(signage.EndConsent{Item: "a"})
	s.refused(signage.UndoItem{Ref: s.ref("a")}, signage.UnknownItem)
	s.onWeb("")
}

func TestTurningTheWebOffLetsNothingReturn(t *testing.T) {
	s := webScene(t)
	s.publish("a", web)
	s.publish("a", web)
	s.must(signage.SetWeb{Unit: "culture"})
	s.wantPublished("a", "a")
	s.must(signage.SetWeb{Unit: "culture", On: true})
	s.onWeb("")
	s.undo("a")
	s.onWeb("")
}

func TestAnItemMayBeOnTheWebAlone(t *testing.T) {
	s := webScene(t)
	s.publish("a", webAlone)
	s.wantPublished("", "")
	s.wait("2028-11-23 07:00")
	s.onWeb("a")
	s.must(signage.SetWeb{Unit: "culture"})
	s.wait("2028-11-24 07:00")
	if got := s.stored("a"); got.Phase != signage.Withdrawn {
		t.Errorf("got %+v, want it withdrawn and kept", got)
	}
}

func TestARemovedUnitsItemsDoNotPassToTheOfficesWeb(t *testing.T) {
	s := webScene(t)
	s.must(signage.SetWeb{On: true})
	s.publish("a", web)
	s.publish("b", webAlone)
	smaller := town()
	smaller.Revision, smaller.Units = 2, smaller.Units[1:]
	s.must(queue.AdoptPlan{Plan: smaller})
	if all, _ := s.Signage.OnWeb("", signage.Query{At: s.now, Zone: warsaw}); len(all) > 0 || s.Signage.HasWeb("culture") {
		t.Errorf("got %+v of %q, want nothing", all, s.Signage.WebUnits)
	}
	restored := s.restored()
	due, _ := s.Signage.NextTimer()
	if restoredDue, _ := restored.Signage.NextTimer(); restoredDue != due || !restored.Signage.HasWeb("") {
		t.Errorf("a snapshot has the timer %v and the units %q, want %v and the office", restoredDue, restored.Signage.WebUnits, due)
	}
}

// restored returns the state as a snapshot brings it back.
func (s *scene) restored() *office.State {
	var snapshot bytes.Buffer
	if err := wire.WriteState(&snapshot, s.State); err != nil {
		s.t.Fatalf("%v", err)
	}
	restored, err := wire.ReadState(&snapshot)
	if err != nil {
		s.t.Fatalf("%v", err)
	}
	return restored
}

func TestASnapshotKeepsTheWebOfAnOfficeWithoutScreens(t *testing.T) {
	s := webScene(t)
	s.Signage.Screens = nil
	s.State = s.restored()
	s.publish("a", webAlone)
	s.State = s.restored()
	s.onWeb("a")
}

func TestAnOutagesWordsReachTheWebAtOnce(t *testing.T) {
	s := webScene(t)
	save := s.saving("a", web, outage("23 08:00", "23 14:00"), picture("a"))
	save.Phase, save.WordsFirst = signage.Submitted, true
	s.must(save)
	s.onWeb("a")
	s.must(signage.ReturnItem{Ref: s.ref("a"), For: townHall, Note: "no map"})
	if got := s.webItems()[0]; !got.Urgent || len(got.Content.Media) != 1 {
		t.Errorf("got %+v, want it urgent and whole", got)
	}
}

func TestACancellationAndItsSentenceReachTheWeb(t *testing.T) {
	s := webScene(t)
	s.publish("a", web, outage("24 08:00", "24 14:00"))
	s.must(s.cancellingWith("Prace przełożono."))
	s.must(s.townHallsDecision(true))
	if got := s.webItems()[0]; !got.Cancelled || got.Remark != "Prace przełożono." || got.Urgent || got.Until == 0 {
		t.Errorf("got %+v, want it cancelled with its sentence and an end, and not urgent", got)
	}
	s.must(s.restoring("a"))
	if got := s.webItems()[0]; got.Cancelled || got.Remark != "" {
		t.Errorf("got %+v, want it restored", got)
	}

	s.publish("a", web, programme(play, chess))
	s.must(s.cancellingWith("Zwrot w kasie.", play))
	rows := s.webItems()[0].Content.Data.Events
	if !rows[0].Cancelled || rows[0].Remark != "Zwrot w kasie." || rows[1].Cancelled || rows[1].Remark != "" {
		t.Errorf("got %+v, want only the first row cancelled, with its sentence", rows)
	}
}

func TestAConsentOnADraftTakesTheItemOffTheWeb(t *testing.T) {
	s := webScene(t)
	s.publish("a", web)
	s.submit("names a child", consentUntil("30 00:00"))
	s.onWeb("")
	s.wantPublished("a", "a")
	s.undo("a")
	s.onWeb("a")
}

func TestTheWebHasTodaysItemsWhateverTheScreensShow(t *testing.T) {
	s := webScene(t)
	tuesdays := make([][]signage.DayPart, 7)
	tuesdays[time.Tuesday] = parts(16*60, 18*60)
	s.publish("evening", web, when(signage.Schedule{Parts: parts(16*60, 18*60), Until: at("24 09:00")}))
	s.publish("later", web, when(signage.Schedule{From: at("23 12:00")}))
	s.publish("tuesday", web, when(signage.Schedule{Week: tuesdays}))
	s.publish("alone", class(signage.Campaign))
	s.must(signage.SetScreen{Screen: "foyer", Settings: signage.Settings{Unit: "culture", Layout: signage.ContentAlone, Lit: signage.Schedule{Parts: parts(60, 120)}}})
	s.must(signage.RaiseAlert{Alert: "x", Title: signage.Text{PL: "!"}, Audience: signage.Audience{Everywhere: true}, Minutes: 60})
	s.onWeb("evening")
	s.wait("23 12:00")
	s.onWeb("evening, later")
	s.wait("24 00:00")
	s.onWeb("evening, later, tuesday")
	s.wait("24 09:00")
	s.onWeb("later, tuesday")
}

func TestUrgentItemsComeFirstAndThenTheNewest(t *testing.T) {
	s := webScene(t)
	publish := func(title string, changes ...change) {
		s.now = s.now.Add(time.Minute)
		s.publish(title, append(changes, web)...)
	}
	publish("warning", warningUntil("25 00:00"))
	publish("outage", outage("23 08:00", "23 14:00"))
	publish("often", func(e *signage.Edition) { e.Often = true })
	publish("old")
	publish("new")
	s.onWeb("warning, outage, often, new, old")
}

// The leader refuses a command that needs more than the office's level.
func TestTheWebNeedsItsLevelAndLeavesNoTraceBelowIt(t *testing.T) {
	s := newScene(t)
	s.level = feature.ItemsOnWeb - 1
	for _, c := range []office.Command{
		signage.SetWeb{}, s.addingToWeb("a"), s.saving("b", web), signage.SetScreen{Settings: signage.Settings{WebCode: true}},
	} {
		if got := office.Needs(c); got != feature.ItemsOnWeb {
			t.Errorf("%s needs level %d, want %d", c.Kind(), got, feature.ItemsOnWeb)
		}
	}
	s.submit("first")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.must(signage.SaveItem{Ref: s.ref("a"), Edition: *s.stored("a").Live, Phase: signage.Published})
	for _, e := range s.log {
		if got := office.Needs(e.Command); got > s.level {
			t.Errorf("%s without the web needs level %d", e.Command.Kind(), got)
		}
	}
	if got := text(s.Signage); strings.Contains(got, "web") {
		t.Errorf("got %s, want no word of the web", got)
	}
}
