package player_test

import (
	"bytes"
	"image"
	"reflect"
	"slices"
	"testing"
	"time"

	"okienko/apps/hall/flow/player"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/signage"
)

func TestSlidesTakeTurnsAndTheNextIsKnownAhead(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.shows("nothing")
	r.publish("old")
	r.pass(time.Second)
	r.publish("new")
	r.shows("new")
	next := r.m.Frame().Next
	r.pass(signage.ShortestPage)
	if f := r.m.Frame(); !reflect.DeepEqual(f.Main, next) || !f.Fades || r.status.Showing != "old" {
		t.Errorf("after %+v comes %+v, with status %+v", next, f, r.status)
	}
	r.set(func(s *signage.Settings) { s.Still = true })
	r.pass(signage.ShortestPage)
	if r.m.Frame().Fades {
		t.Error("a still screen fades")
	}
}

func TestACallPausesTheContent(t *testing.T) {
	for _, c := range []struct {
		layout       signage.Layout
		needsRoom    bool
		during, then player.BoardPosition
	}{
		{signage.ContentAlone, false, player.FullScreen, player.Hidden},
		{signage.Beside, false, player.InZone, player.InZone},
		{signage.Beside, true, player.FullScreen, player.InZone},
	} {
		r := newRig(t, c.layout)
		r.publish("a")
		r.publish("b")
		r.pass(3 * time.Second)
		before := r.m.Frame()
		r.tell(player.CallChanged{On: true, NeedsRoom: c.needsRoom})
		r.pass(21 * time.Second)
		during := r.m.Frame()
		r.tell(player.CallChanged{})
		after := r.m.Frame()
		if during.Board != c.during || !during.Paused || after.Board != c.then || after.Turn != before.Turn || after.Elapsed != 3*time.Second {
			t.Errorf("%+v: during the call %+v, after it %+v", c, during, after)
		}
	}
}

func TestAScreenIsReportedWhenNewOrChanged(t *testing.T) {
	r := newRig(t, signage.Beside)
	r.set(func(s *signage.Settings) { s.Layout = signage.ContentAlone })
	r.start()
	r.pass(time.Minute)
	if s, _ := r.state.Signage.Screen("s"); len(r.sent) != 1 || s.Settings.Layout != signage.ContentAlone {
		t.Fatalf("it sent %+v, and is %+v, want one report and ContentAlone", r.sent, s)
	}
	r.tell(player.Resized{Width: 1080, Height: 1920})
	if s, _ := r.state.Signage.Screen("s"); !s.Panel.Portrait() || s.Settings.Layout != signage.ContentAlone {
		t.Errorf("turned upright it is %+v, want portrait and ContentAlone", s)
	}
	r.place.Unit = "gok"
	r.tell(r.place)
	r.pass(time.Minute)
	if s, _ := r.state.Signage.Screen("s"); len(r.sent) != 3 || s.Settings.Unit != "gok" || s.Settings.Layout != signage.Beside {
		t.Errorf("installed anew it sent %+v, and is %+v, want three reports, unit gok and Beside", r.sent, s)
	}
	r.state.Machines.Level, r.state.Signage, r.sent = feature.InformationScreens-1, signage.State{}, nil
	r.start()
	r.pass(time.Minute)
	if len(r.sent) > 0 {
		t.Errorf("an office that is not upgraded gets %+v, want none", r.sent)
	}
}

func TestAnAlertIsConfirmedOnlyOnceDrawn(t *testing.T) {
	r := newRig(t, signage.QueueAlone)
	r.blind = true
	r.raise("fire", false)
	r.pass(time.Minute)
	if a, _ := r.state.Signage.Alert("fire"); a.HasLit("s") || r.m.Frame().Board != player.Hidden || r.m.Frame().Main.Kind != player.AlertPicture {
		t.Fatalf("%+v is shown as %+v", a, r.m.Frame())
	}
	r.connect(false)
	r.draw()
	r.connect(true)
	if a, _ := r.state.Signage.Alert("fire"); !a.HasLit("s") || len(taken[player.Speak](r)) > 0 {
		t.Errorf("a silent alert that was drawn is %+v", a)
	}
	r.pass(4 * time.Minute)
	r.shows("queue")
}

func TestAnAlertIsSpokenAgainUntilItEnds(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.raise("fire", true)
	r.pass(2 * time.Minute)
	said := taken[player.Speak](r)
	if len(said) != 1 || len(said[0].Sentences) != 4 || said[0].Sentences[3] != (player.Sentence{Lang: "en", Text: "Fire"}) {
		t.Fatalf("it says %+v, want four sentences, the last in English", said)
	}
	r.tell(player.SpeechDone{})
	r.pass(time.Minute)
	if len(taken[player.Speak](r)) != 1 {
		t.Error("it is not repeated")
	}
	r.do(signage.EndAlert{Alert: "fire"})
	if len(taken[player.StopSpeech](r)) != 1 {
		t.Error("it goes on speaking")
	}
}

func TestAWarningGoesOnAsABandThatCoversNothing(t *testing.T) {
	r := newRig(t, signage.Beside)
	r.publish("a")
	r.state.Signage.Alerts = []signage.Alert{{ID: "storm", Source: "imgw", Audience: signage.Audience{Everywhere: true}, From: r.now, Until: r.now.Add(time.Hour)}}
	r.news()
	r.shows("emergency")
	r.pass(2 * time.Minute)
	r.shows("a")
	zone, _ := r.m.BoardZones()
	if f := r.m.Frame(); f.Band.Kind != player.BandPicture || zone != image.Pt(768, 1080-bandHeight) || f.Main.Screen.Panel.Height != 1080-bandHeight {
		t.Errorf("it is %+v, want a band, with the board and the slide above it", f)
	}
}

func TestADarkScreenIsOffUntilItIsNeeded(t *testing.T) {
	r := newRig(t, signage.Beside)
	r.publish("a")
	r.did = nil
	r.set(func(s *signage.Settings) { s.Lit.Parts = []signage.DayPart{{From: 12 * 60, To: 16 * 60}} })
	r.pass(90 * time.Second)
	r.shows("dark")
	r.raise("fire", false)
	r.do(signage.EndAlert{Alert: "fire"})
	r.tell(player.CallChanged{On: true})
	r.pass(10 * time.Second)
	r.tell(player.CallChanged{})
	r.pass(9 * time.Minute)
	r.shows("a")
	r.pass(time.Minute)
	if got, want := taken[player.SetPanelPower](r), []player.SetPanelPower{{}, {}, {On: true}, {}, {On: true}, {}}; !slices.Equal(got, want) {
		t.Errorf("the panel is switched %v, want %v", got, want)
	}
}

func TestMissingAndBrokenFilesSkipTheirItem(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.missing = map[signage.File]bool{file(1): true}
	r.publish("text")
	r.pass(time.Second)
	r.publish("poster", withPicture(1))
	r.shows("text")
	if r.status.FilesMissing != 1 {
		t.Errorf("the status is %+v, want one missing file", r.status)
	}
	reported := func(id signage.ItemID) bool {
		item, _ := r.state.Signage.Item(id)
		return r.status.Receipt.Covers(item)
	}
	if !reported("text") || reported("poster") {
		t.Errorf("the receipt is %+v, want one for the text alone", r.status.Receipt)
	}
	r.missing = nil
	r.hold()
	r.shows("poster")
	if !reported("poster") {
		t.Errorf("the receipt is %+v, want one for the poster too", r.status.Receipt)
	}
	r.tell(player.SlideFailed{Edition: r.m.Frame().Main.Slide.Edition})
	if want := (player.Status{Showing: "text", Reason: signage.ByList, Broken: "poster", Receipt: r.status.Receipt}); r.status != want || reported("poster") {
		t.Errorf("the status is %+v, want %+v", r.status, want)
	}
	r.pass(time.Hour)
	if r.status.Broken != "" {
		t.Error("it is not tried again")
	}
}

func TestFilesAreWantedAWeekAhead(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("ends", withPicture(1), until(r.now.Add(time.Minute)))
	r.publish("comes", withPicture(2), func(e *signage.Edition) { e.Schedule.From = r.now.Add(signage.LookAhead + time.Minute) })
	first := r.wanted
	r.pass(2 * time.Minute)
	if !slices.Equal(first, []signage.File{file(1)}) || !slices.Equal(r.wanted, []signage.File{file(2)}) {
		t.Errorf("it wants %v, then %v", first, r.wanted)
	}
}

func TestItGoesOnAloneAndErasesWhatItMayNotKeep(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("Zosia", withPicture(1), func(e *signage.Edition) {
		e.Consent = signage.Consent{Record: "x", Until: r.now.Add(6 * 24 * time.Hour)}
	})
	r.line, r.now = false, r.now.Add(6*24*time.Hour-time.Minute)
	r.start()
	r.tell(feed.Update{State: office.New(), Now: r.now}) // from a member that knows nothing yet
	r.shows("Zosia")
	r.pass(time.Minute)
	r.shows("nothing")
	if bytes.Contains(r.stock, []byte("Zosia")) || len(r.wanted) > 0 {
		t.Errorf("it keeps %s and %v, want the work erased", r.stock, r.wanted)
	}
}

func TestARemovedScreenKeepsNoContent(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("Zosia", withPicture(1))
	r.line = false
	r.tell(feed.Contact{Trouble: feed.Removed})
	r.shows("nothing")
	if bytes.Contains(r.stock, []byte("Zosia")) || len(r.wanted) > 0 {
		t.Errorf("it keeps %s and %v, want the work erased", r.stock, r.wanted)
	}
}

func TestAWrongClockShowsNothingDated(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("always", func(e *signage.Edition) { e.Class = signage.Fallback })
	r.publish("dated", until(r.now.Add(24*time.Hour)))
	r.pass(2 * time.Minute)
	r.line, r.off = false, -10*time.Minute
	r.start()
	r.shows("always")
	r.pass(20 * time.Minute) // passing the last known time does not make it right
	r.start()
	r.shows("always")
	if r.m.Frame().Main.Minute != 0 {
		t.Error("it shows the time")
	}
	r.off = 0
	r.pass(time.Second)
	r.shows("dated")
}

func TestPlaysAreSentInBatches(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("a")
	r.pass(4 * time.Second)
	r.raise("fire", false)
	r.do(signage.EndAlert{Alert: "fire"})
	r.sent = nil
	r.pass(31 * time.Minute)
	if got, want := r.counted(), (signage.Tally{Times: 181, Seconds: 1800, Cut: 1}); got != want || len(r.sent) != 2 {
		t.Errorf("%d reports count %+v, want %+v", len(r.sent), got, want)
	}
}

func TestWhatWasNotDrawnIsNotCounted(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.blind = true
	r.publish("a")
	r.pass(20 * time.Minute)
	if r.counted() != (signage.Tally{}) {
		t.Errorf("it counts %+v, want none", r.counted())
	}
}

func TestABatchIsCountedOnceThroughAPowerCut(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("a")
	r.pass(15 * time.Minute)
	counted := r.counted()
	r.stock = nil // so it cannot know that the office has the batch
	r.start()
	r.pass(2 * time.Minute)
	if counted.Times == 0 || r.counted() != counted {
		t.Errorf("%+v became %+v, want the same count, above zero", counted, r.counted())
	}
}

func TestAnAlertDoesNotWaitForAClockThatIsBehindTheLog(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.line, r.now = false, monday.Add(40*time.Second)
	r.state.Queue.Now = r.now
	r.raise("fire", false)
	r.line, r.now = true, monday
	r.news()
	r.pass(time.Second)
	r.shows("emergency")
}

func TestAWrongClockShowsNothingWithHoursByWeekday(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("on Mondays", func(e *signage.Edition) { e.Schedule.Week = [][]signage.DayPart{time.Monday: {{}}, time.Saturday: nil} })
	r.pass(2 * time.Minute)
	r.shows("on Mondays")
	r.line, r.off = false, -10*time.Minute
	r.start()
	r.shows("nothing")
}

func TestAnAllClearIsSpokenCalmlyAndLetsCallsThrough(t *testing.T) {
	r := newRig(t, signage.Beside)
	r.raise("fire", true)
	r.do(signage.EndAlert{Alert: "fire", AllClear: signage.AllClear{Title: signage.Text{PL: "Alarm odwołany"}}})
	if said := taken[player.Speak](r); len(said) != 2 || said[0].IsAllClear || !said[1].IsAllClear || said[1].Sentences[0].Text != "Alarm odwołany" {
		t.Errorf("it says %+v, want the alarm and then a calm all-clear", said)
	}
	r.tell(player.CallChanged{On: true, Awaited: "A1"})
	if f := r.m.Frame(); f.StopsCalls || f.Band.Call != "A1" {
		t.Errorf("a call gives %+v, want A1 in the band", f)
	}
}

func TestTheLastViewingDistanceHolds(t *testing.T) {
	r := newRig(t, signage.Beside)
	is := func(want int) {
		t.Helper()
		r.pass(time.Minute)
		if listed, _ := r.state.Signage.Screen("s"); listed.Panel.Distance != want || r.m.Frame().Screen.Panel.Distance != want {
			t.Errorf("the office has %d and the screen %d, want %d", listed.Panel.Distance, r.m.Distance(), want)
		}
	}
	r.set(func(s *signage.Settings) { s.Distance = 2000 })
	is(2000)
	r.tell(player.ScreenConfigured{InstallerSettings: player.InstallerSettings{Layout: signage.Beside, Distance: 8000}, Diagonal: 1000, Queue: true})
	is(8000)
}

func TestStaffDismissAnAlertOnlyWhileTheScreenIsCutOff(t *testing.T) {
	r, key := newRig(t, signage.QueueAlone), player.DismissPressed{}
	r.raise("fire", true)
	r.tell(key, key)
	r.connect(false)
	r.tell(key)
	r.pass(time.Minute)
	r.tell(key)
	r.shows("emergency")
	r.tell(key)
	if len(taken[player.StopSpeech](r)) != 1 {
		t.Error("it goes on speaking")
	}
	r.shows("queue")
	r.tell(feed.Contact{Current: true})
	r.shows("emergency")

	r.connect(false)
	r.tell(key, key)
	r.start()
	r.tell(feed.Update{State: r.state, Now: r.now}) // from a member that is cut off too
	r.shows("queue")
	r.connect(true)
	r.shows("emergency")
}

func TestNewDataKeepThePlaceInTheRound(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.publish("old", func(e *signage.Edition) { e.Seconds = 60 })
	r.pass(time.Second)
	r.do(signage.SetSource{Origin: signage.Origin{ID: "feed", Name: "gmina.example", Format: signage.Feed, Address: "https://gmina.example/rss"}})
	answer := func(stories int) {
		r.do(signage.LeaseSources{Machine: "m"})
		r.do(signage.ReportSource{Machine: "m", Source: "feed", Address: "https://gmina.example/rss", Data: &signage.Data{News: slices.Repeat([]signage.Story{{Title: "Most"}}, stories)}})
	}
	answer(1)
	r.publish("news", func(e *signage.Edition) { e.Content.Kind, e.Content.Source = signage.News, "feed" })
	r.pass(15 * time.Second)
	turn := r.m.Frame().Turn
	answer(3)
	if f := r.m.Frame(); r.title() != "old" || f.Turn != turn || f.Elapsed != 5*time.Second {
		t.Errorf("got %q, turn %d at %v, want the old item's turn %d at 5s", r.title(), f.Turn, f.Elapsed, turn)
	}
}

func TestAUnitsClosedDayOutlastsAPowerCut(t *testing.T) {
	r := newRig(t, signage.ContentAlone)
	r.state.Queue.Plan.Units[0].Hours.Week[time.Monday].To = 20 * 60
	isOpen := func() bool {
		return r.m.Frame().Main.On(calendar.DateOf(r.now.Time(), time.UTC)).Unit("gok").Includes(r.now.Time().UTC())
	}
	r.news()
	if !isOpen() {
		t.Fatal("got a closed unit before the notice, want an open one")
	}
	r.do(signage.SaveItem{Ref: signage.Ref{Item: "closed"}, Unit: "gok", Phase: signage.Published, Edition: signage.Edition{
		Content:  signage.Content{Kind: signage.Notice, Title: signage.Text{PL: "Nieczynne"}, At: r.now, Closes: true},
		Audience: signage.Audience{Units: []plan.UnitID{"gok"}}, // this screen is another unit's
	}})
	r.line = false
	r.start()
	if isOpen() {
		t.Error("got an open unit, want a closed one")
	}
}
