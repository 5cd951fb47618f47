package flow_test

import (
	"slices"
	"strings"
	"testing"

	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
)

const (
	servedBelow  = "We will serve you on the ground floor."
	roomUpstairs = "room 11"
)

// scannedUpstairs returns a kiosk at which somebody has scanned the code of an appointment upstairs,
// for which she has asked for the ground floor and large print. lose may cut the kiosk off first.
func scannedUpstairs(at queue.Moment, lose func(*kiosktest.Kiosk)) *kiosktest.Kiosk {
	const token booking.Token = "upstairs"
	o := kiosktest.BookableOffice()
	p := edit.Clone(o.Queue.Plan)
	p.Revision++
	p.Desks[0].Room, p.Desks[0].Floor = "11", p.Desks[3].Floor
	kiosktest.Do(o, queue.AdoptPlan{Plan: p}, kiosktest.Morning)
	needs := []queue.Need{queue.GroundFloor, queue.LargePrint}
	kiosktest.Do(o, booking.BookByStaff{Booking: token.ID(), Service: "usc", At: at, Lang: "en", Needs: needs}, kiosktest.Morning)

	k := kiosktest.NewKiosk(panel, o)
	if lose != nil {
		lose(k)
	}
	k.ScanCode(token)
	return k
}

func wantOnly(t *testing.T, where, text, want, unwanted string) {
	t.Helper()
	text = strings.ReplaceAll(text, "\u00a0", " ")
	if !strings.Contains(text, want) || strings.Contains(text, unwanted) {
		t.Errorf("%s says %q, want %q and not %q", where, text, want, unwanted)
	}
}

func TestNeedsGivenAtBookingDecideTheWay(t *testing.T) {
	k := scannedUpstairs(kiosktest.At(11, 45), nil)
	wantOnly(t, "the screen before the ticket", screenText(k), servedBelow, roomUpstairs)

	_, paper := checkIn(t, k)
	wantOnly(t, "the ticket's screen", screenText(k), servedBelow, roomUpstairs)
	wantOnly(t, "the paper", paper, servedBelow, roomUpstairs)
	if !k.Prints[0].Printout.Large {
		t.Error("the paper has the usual size, want large print")
	}
}

func TestALaterDaysCodeSendsNobodyUpstairs(t *testing.T) {
	k := scannedUpstairs(kiosktest.At(24+11, 45), nil)
	wantOnly(t, "the screen", screenText(k), servedBelow, roomUpstairs)
}

func cutOff(k *kiosktest.Kiosk) {
	k.GrantOfflineNumbers(5, "A", "B", "C", "D", "E")
	k.Send(feed.Contact{})
}

const tellStaff = "tell any member of staff"

func TestAnOfflineCheckInRespectsBookedNeeds(t *testing.T) {
	k := scannedUpstairs(kiosktest.At(11, 45), cutOff)
	wantOnly(t, "the screen before the ticket", screenText(k), servedBelow, roomUpstairs)

	_, paper := checkIn(t, k)
	for _, text := range []string{screenText(k), paper} {
		wantOnly(t, "the ticket", text, servedBelow, roomUpstairs)
		wantOnly(t, "the ticket", text, tellStaff, "at a desk")
	}
	if needs := k.Offline[0].Request.Needs; !slices.Contains(needs, queue.GroundFloor) {
		t.Errorf("desks learn of the needs %v, want the ground floor", needs)
	}
}

func TestAnOfflineTicketNamesTheRoomUntilAllDesksAreUpgraded(t *testing.T) {
	k := scannedUpstairs(kiosktest.At(11, 45), func(k *kiosktest.Kiosk) {
		k.SetLevel(feature.OfflineTicketsRespectNeeds - 1)
		k.SendEvents()
		cutOff(k)
	})
	wantOnly(t, "the screen before the ticket", screenText(k), roomUpstairs, servedBelow)

	_, paper := checkIn(t, k)
	wantOnly(t, "the paper", paper, roomUpstairs, servedBelow)
}

func TestAnOfflineTicketRespectsChosenNeeds(t *testing.T) {
	for _, c := range []struct {
		tile           string
		need           queue.Need
		want, unwanted string
	}{
		{"tile:2", queue.GroundFloor, servedBelow, "room"},
		{"tile:2", queue.FetchMe, "We will come and fetch you.", "room"},
		{"tile:2", queue.FetchMe, tellStaff, "at a desk"},
		{"tile:2", queue.HearingLoop, "room", tellStaff},
		{"tile:0", queue.GroundFloor, "room", tellStaff}, // its desks are on the ground floor
	} {
		k := newKiosk()
		cutOff(k)
		for _, id := range []string{c.tile, "needs", "need:" + string(c.need)} {
			k.Touch(id)
		}
		k.Touch("lang:en")
		_, paper := checkIn(t, k)
		wantOnly(t, "the paper for "+string(c.need), paper, c.want, c.unwanted)
		wantOnly(t, "the screen for "+string(c.need), screenText(k), c.want, c.unwanted)
	}
}

func TestWhoStaysOnTheGroundFloorWaitsInNoHallUpstairs(t *testing.T) {
	for name, c := range map[string]struct {
		halls []plan.HallID // of the desk upstairs
		need  queue.Need
		want  string
	}{
		"both halls":        {[]plan.HallID{"h2", "h1"}, queue.GroundFloor, "Parter"},
		"only its own hall": {[]plan.HallID{"h2"}, queue.GroundFloor, ""},
		"another need":      {[]plan.HallID{"h2", "h1"}, queue.FetchMe, "Piętro"},
	} {
		p := kiosktest.Plan()
		p.Halls = append(p.Halls, plan.Hall{ID: "h2", Site: "ug", Name: plan.Names{PL: "Piętro"}})
		p.Desks[3].Halls = c.halls
		k := kiosktest.NewKiosk(panel, kiosktest.EmptyOfficeWithPlan(p))
		for _, id := range []string{"tile:2", "needs", "need:" + string(c.need), "take"} {
			k.Touch(id)
		}
		k.Settle()

		if got := k.Prints[0].Printout.Call.With["Hall"]; got != c.want {
			t.Errorf("%s: the paper names the hall %q, want %q", name, got, c.want)
		}
	}
}
