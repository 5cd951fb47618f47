package signage_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/queue"
	"okienko/office/signage"
	"okienko/test/kit/property"
)

func (s *scene) stored(id string) signage.Item {
	item, _ := s.Signage.Item(signage.ItemID(id))
	return item
}

func (s *scene) cancelling(id string, rows ...signage.Event) signage.CancelItems {
	return signage.CancelItems{Items: []signage.Cancellation{{Ref: s.ref(id), Rows: rows}}}
}

func (s *scene) restoring(id string, rows ...signage.Event) signage.CancelItems {
	return signage.CancelItems{Items: s.cancelling(id, rows...).Items, Restore: true}
}

// cancelledOn checks which screens show their slide as cancelled.
func (s *scene) cancelledOn(want ...signage.ScreenID) {
	s.t.Helper()
	for _, id := range []signage.ScreenID{"foyer", "hall"} {
		slide := s.Signage.What(s.query(id, s.now)).Slide
		if got := slide != nil && slide.Cancelled; got != slices.Contains(want, id) {
			s.t.Fatalf("cancelled in the %s: got %t, want %t", id, got, !got)
		}
	}
}

func heldAt(moment string) change { return func(e *signage.Edition) { e.Content.At = at(moment) } }

func TestACancellationReachesEveryEditionAndLeavesTheDraftWaiting(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.submit("second")
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.submit("third")
	s.wait("23 08:00")
	receipt := s.Signage.Receipt(func(signage.Item) bool { return false })
	s.must(s.cancelling("a"))
	s.wantPublished("second", "a")
	s.cancelledOn("foyer", "hall")
	if receipt.Covers(s.stored("a")) {
		t.Error("a screen that has not heard of the cancellation counts as up to date")
	}
	s.must(signage.UndoItem{Ref: s.ref("a")})
	s.cancelledOn()
	s.must(s.cancelling("a"))
	s.must(signage.ApproveItem{Ref: s.ref("a")})
	s.wantPublished("third", "third")
	s.cancelledOn("foyer", "hall")
	s.must(s.restoring("a"))
	s.cancelledOn()
}

func TestACancellationReachesNoNewScreenAndNoCopy(t *testing.T) {
	s := newScene(t)
	s.submit("a")
	s.refused(s.cancelling("a"), signage.WrongPhase)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	stale := s.ref("a")
	s.must(s.cancelling("a"))
	s.refused(signage.SaveItem{Ref: stale, Edition: notice("a"), Phase: signage.Published}, signage.ItemChanged)
	s.wantPublished("a", "")
	s.cancelledOn("foyer")
	s.wait("23 08:00")
	s.must(signage.SaveItem{Ref: s.ref("copy"), Edition: *s.stored("a").Live, Phase: signage.Published})
	s.cancelledOn()
}

func TestSeveralAreCancelledTogetherOrNotAtAll(t *testing.T) {
	s := newScene(t)
	s.publish("a")
	s.publish("list", programme(play))
	for code, wrong := range map[queue.Code]signage.CancelItems{
		signage.UnknownItem: s.cancelling("none"), signage.WrongPhase: s.cancelling("list"), signage.ItemChanged: s.cancelling("list", chess),
	} {
		s.refused(signage.CancelItems{Items: append(s.cancelling("a").Items, wrong.Items...)}, code)
	}
	s.refused(signage.CancelItems{}, queue.WrongRequest)
	s.refused(s.restoring("a"), signage.WrongPhase)
	both := signage.Cancelling(signage.Announcement{Item: s.stored("a")}, signage.Announcement{Item: s.stored("list"), Row: play})
	s.Bookings.Zone = booking.ZoneOf(warsaw, s.now)
	s.must(both)
	s.marks("list", play)
	var trail []string
	for _, e := range s.Queue.Traced[len(s.Queue.Traced)-2:] {
		trail = append(trail, e.From+" > "+e.To)
	}
	if want := []string{"takes_place 1 a > called_off 2 a", "takes_place 1 Play, 25.11.2026 18:00 (list) > called_off 2 Play, 25.11.2026 18:00 (list)"}; !slices.Equal(trail, want) {
		t.Errorf("the trail has %q, want %q", trail, want)
	}
}

func TestCancellingNeedsItsLevel(t *testing.T) {
	for _, c := range []office.Command{
		signage.CancelItems{}, signage.SaveItem{Edition: signage.Edition{Reinstates: 1}},
		signage.ReportSource{Data: &signage.Data{Events: []signage.Event{{ID: "1"}}}},
	} {
		if got := office.Needs(c); got != feature.CancellingItems {
			t.Errorf("%s needs level %d, want %d", c.Kind(), got, feature.CancellingItems)
		}
	}
}

func TestANewDateTakesPlaceOnlyIfItsEditorSaysSo(t *testing.T) {
	s := newScene(t)
	s.publish("a", heldAt("25 18:00"))
	s.must(s.cancelling("a"))
	for moment, want := range map[string]bool{"25 18:00": false, "26 18:00": true} {
		if e := notice("reworded", heldAt(moment)); s.stored("a").MovesCancelled(&e) != want {
			t.Errorf("a question about %s: got %t, want %t", moment, !want, want)
		}
	}
	s.publish("a", heldAt("26 18:00"))
	s.cancelledOn("foyer", "hall")
	s.submit("moved", heldAt("30 18:00"), func(e *signage.Edition) { e.Reinstates = s.stored("a").Cancelled.At })
	s.refused(signage.ApproveItem{Ref: s.ref("a"), For: townHall}, signage.WrongPhase)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.wantPublished("moved", "a")
	s.cancelledOn("hall")
	s.must(s.cancelling("a"))
	s.cancelledOn("foyer", "hall")
}

func TestRestoringANewDateLeavesTheOldOneCancelled(t *testing.T) {
	s := newScene(t)
	takesPlace := func(e *signage.Edition) { e.Reinstates = s.stored("a").Cancelled.At }
	s.publish("a", heldAt("25 18:00"))
	s.must(s.cancelling("a"))
	s.submit("moved", heldAt("27 18:00"), takesPlace)
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.must(s.cancelling("a"))
	s.submit("moved again", heldAt("30 18:00"), takesPlace)
	s.must(s.restoring("a"))
	s.wantPublished("moved", "a")
	s.cancelledOn("hall")
	s.must(signage.ApproveItem{Ref: s.ref("a")})
	s.wantPublished("moved again", "moved again")
	s.cancelledOn()
}

func TestRestoringReachesAnOlderWordingOfTheSameDate(t *testing.T) {
	s := newScene(t)
	s.publish("a", heldAt("25 18:00"))
	s.submit("reworded", heldAt("25 18:00"))
	s.must(signage.ApproveItem{Ref: s.ref("a"), For: culture})
	s.must(s.cancelling("a"))
	s.must(s.restoring("a"))
	s.wantPublished("reworded", "a")
	s.cancelledOn()
}

func TestACancellationIsShownUntilItsEnd(t *testing.T) {
	for end, changes := range map[string][]change{
		"30 07:00":         nil,
		"2026-12-02 18:00": {heldAt("25 18:00")},
		"2026-12-20 00:00": {when(signage.Schedule{Until: at("2026-12-20 00:00")})},
		"24 14:00":         {outage("24 08:00", "24 14:00")},
		"25 18:00":         {heldAt("25 18:00"), func(e *signage.Edition) { e.Content.Kind = signage.Countdown }},
	} {
		s := newScene(t)
		s.publish("a", changes...)
		s.must(s.cancelling("a"))
		s.now = at(end) - 1
		s.cancelledOn("foyer", "hall")
		s.shows(end, "nothing")
	}
}

func TestACancelledOutageIsNeitherRepeatedNorHidden(t *testing.T) {
	s := newScene(t)
	s.publish("!", outage("23 08:00", "23 14:00"))
	s.publish("a", class(signage.Campaign))
	s.must(s.cancelling("!"))
	s.goesRound("!a")
	if s.Signage.Round(s.query("foyer", s.now))[0].Often {
		t.Error("the cancelled outage gets extra turns")
	}
}

func TestACancelledClosureClosesNothing(t *testing.T) {
	s := newScene(t)
	s.Queue.Plan.Units[0].Site = "main"
	s.publish("a", closedToday)
	for want, command := range []func(string, ...signage.Event) signage.CancelItems{s.cancelling, s.restoring} {
		s.must(command("a"))
		if got := s.Signage.Days(&s.Queue, warsaw).ClosedUnits; len(got) != want {
			t.Errorf("got the closures %v, want %d", got, want)
		}
	}
}

func TestErasingAPictureKeepsTheCancellation(t *testing.T) {
	s := newScene(t)
	s.publish("a", picture("a"), gallery("d"), consentUntil("30 00:00"))
	s.must(s.cancelling("a"))
	s.must(signage.EndConsent{Item: "a", Files: []signage.File{file("d")}})
	s.cancelledOn("foyer", "hall")
}

func TestTheSameDayHasOnlyWhatTheUnitStillAnnouncesForIt(t *testing.T) {
	s := newScene(t)
	s.publish("play", heldAt("25 18:00"))
	s.publish("list", programme(play, chess, playOn("26 18:00")))
	s.publish("works", outage("24 08:00", "27 08:00"))
	s.publish("eve", outage("24 00:00", "25 00:00"))
	s.publish("undated")
	s.publish("ended", heldAt("25 10:00"), when(signage.Schedule{Until: s.now}))
	s.submit("draft", heldAt("25 10:00"))
	s.must(signage.SaveItem{Ref: s.ref("match"), Unit: "sport", Edition: notice("match", heldAt("25 10:00")), Phase: signage.Published})
	for want, a := range map[string]signage.Announcement{
		"listPlay listChess works": {Item: s.stored("play")}, "play listChess works": {Item: s.stored("list"), Row: play}, "": {Item: s.stored("undated")},
	} {
		var got []string
		for _, other := range s.Signage.SameDay(a, s.now, warsaw) {
			got = append(got, string(other.Item.ID)+other.Row.Title)
		}
		if strings.Join(got, " ") != want {
			t.Errorf("beside %s: got %q, want %q", a.Item.ID, got, want)
		}
	}
}

func TestCancellingChangesOnlyMarksAndEditingChangesNone(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		anyScene(t, func(s *scene, c office.Command) {
			s.must(queue.PassTime{})
			for _, c := range []office.Command{c, s.cancelling(pick(t, "a", "b", "c"))} {
				before := s.Signage
				s.do(c)
				for _, is := range s.Signage.Items {
					was, _ := before.Item(is.ID)
					switch c.(type) {
					case signage.UndoItem:
					case signage.CancelItems:
						was.Cancelled = is.Cancelled
						if was.Version != is.Version {
							t.Fatalf("cancelling made %s of %s", text(is), text(was))
						}
					default:
						if was.Cancelled.At != is.Cancelled.At {
							t.Fatalf("%s changed the mark of %s", c.Kind(), is.ID)
						}
					}
				}
			}
		})
	})
}

func TestTheFilesOfACancelledPosterEndWithIt(t *testing.T) {
	s := newScene(t)
	s.publish("a", picture("a"))
	s.must(s.cancelling("a"))
	item, screen := s.stored("a"), s.query("foyer", s.now).Screen
	end := item.End(item.Live)
	if len(s.Signage.FilesFor(screen, end-1)) != 1 || len(s.Signage.EndedFiles(end-1)) != 0 {
		t.Error("the file ends while the poster hangs")
	}
	if len(s.Signage.FilesFor(screen, end)) != 0 || len(s.Signage.EndedFiles(end)) != 1 {
		t.Error("the file is in use after the poster has left")
	}
}
