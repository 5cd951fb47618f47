package booking_test

import (
	"testing"

	"okienko/office/booking"
	"okienko/office/feature"
	"okienko/office/history"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

func evacuation(id signage.AlertID, minutes int) signage.RaiseAlert {
	return signage.RaiseAlert{
		Alert: id, Title: signage.Text{PL: "Ewakuacja"}, Level: signage.Red,
		Audience: signage.Audience{Everywhere: true}, Minutes: minutes,
	}
}

// beforeAlert returns an open office at 9:20 with a second building. Its holders, who all get mail,
// are named after their times today.
func beforeAlert(t *testing.T) *scene {
	s := newScene(t, offer(func(o *plan.Offer) { o.Hours = weekdays("09:00-15:00") }), func(p *plan.Plan) {
		p.Sites = append(p.Sites, plan.Site{ID: "annex", Name: plan.Names{PL: "Oficyna"}})
	}).withMail()
	s.open()
	for _, clock := range []string{"09:00", "09:30", "10:30", "11:00", "14:00"} {
		s.must(byStaff(clock, "id-card", "23 "+clock))
	}
	s.send()
	s.until("23 09:20")
	return s
}

// runUntil lets time pass as the leader does, from timer to timer, and sends the mail as it falls
// due. It lists each mail as the time of sending, the kind and the booked time.
func (s *scene) runUntil(text string) (sent []string) {
	for {
		for _, m := range s.Bookings.DueMail(s.now) {
			b, _ := s.Bookings.Booking(m.Booking)
			zone := s.Bookings.Zone
			sent = append(sent, zone.TimeOfDay(s.now).String()+" "+string(m.Kind)+" "+zone.TimeOfDay(b.At).String()+";")
		}
		s.send()

		next, found := s.NextTimer()
		if !found || next > at(text) {
			s.now = at(text)
			return sent
		}
		s.now = max(next, s.now+1)
		s.must(queue.PassTime{})
	}
}

// absentees closes the day, and returns the times of those whom the statistics count as absent.
func (s *scene) absentees() (times []string) {
	s.until("23 16:00")
	s.do(queue.CloseDay{})
	for _, a := range history.Of(s.Queue.Today()).NoShows {
		times = append(times, s.Bookings.Zone.TimeOfDay(a.Booked).String())
	}
	return times
}

func TestAnAlertWarnsThoseWhoAreDueSoonAndTellsThemOfItsEnd(t *testing.T) {
	s := beforeAlert(t)
	s.must(hold("held", "23 12:00"))
	s.must(evacuation("fire", 600))
	s.want("free", []any{s.free(booking.Online, "23 09:00"), s.free(booking.ByStaff, "23 09:00")}, "[ ]")
	s.want("tomorrow has times", s.free(booking.Online, "24 09:00") != "", true)
	s.refused(booking.PlaceTaken, booking.Book{Booking: id("held")})
	warning, _ := s.Bookings.Check(&s.Queue, booking.Request{Service: "id-card", At: at("23 13:00")}, s.now)
	s.want("staff are warned", warning, booking.Stopped)

	s.want("warnings", s.runUntil("23 10:10"), "[09:35 alert 09:30; 09:35 alert 10:30; 10:00 alert 11:00;]")
	s.must(signage.EndAlert{Alert: "fire"})
	s.want("all-clears", s.runUntil("23 10:15"), "[10:10 all_clear 09:30; 10:10 all_clear 10:30; 10:10 all_clear 11:00;]")
	s.want("afterwards", []any{s.free(booking.Online, "23 09:00") != "", s.get("10:30").Phase, s.view("14:00").Alert}, "[true booked false]")
	s.want("absent", s.absentees(), "[09:00 14:00]")
}

func TestAlertsThatNeedNoMail(t *testing.T) {
	drill := evacuation("drill", 30)
	drill.Drill = true
	elsewhere := evacuation("fire", 30)
	elsewhere.Sites = []plan.SiteID{"annex"}
	advice := evacuation("storm", 30)
	advice.Level = signage.Advice

	const all, notExcused = "[09:00 09:30 10:30 11:00 14:00]", "[09:00 10:30 11:00 14:00]"
	for name, c := range map[string]struct {
		alert        signage.RaiseAlert
		level        int
		page, absent string // page is the view's Alert and Drill, and whether today has free times
	}{
		"a drill":          {drill, feature.AlertsReachBookings, "[false true true]", notExcused},
		"a short alert":    {evacuation("fire", 12), feature.AlertsReachBookings, "[true false false]", notExcused},
		"another building": {elsewhere, feature.AlertsReachBookings, "[false false true]", all},
		"calls go on":      {advice, feature.AlertsReachBookings, "[false false true]", all},
		"an older level":   {evacuation("fire", 30), feature.AlertsReachBookings - 1, "[false false true]", all},
	} {
		s := beforeAlert(t)
		s.level = c.level
		s.must(c.alert)
		view := s.view("14:00")
		s.want(name, []bool{view.Alert, view.Drill, s.free(booking.Online, "23 09:00") != ""}, c.page)
		s.want(name+": mail", s.runUntil("23 12:00"), "[]")
		s.want(name+": absent", s.absentees(), c.absent)
	}
}

func TestNoAllClearGoesToAHolderWhoDoesNotAwaitIt(t *testing.T) {
	s := beforeAlert(t)
	s.must(evacuation("fire", 600))
	s.runUntil("23 09:40")
	s.must(booking.Move{Booking: id("09:30"), At: at("24 09:30")})
	s.must(booking.Cancel{Booking: id("10:30")})
	s.send()

	s.until("23 10:05") // the warning for 11:00 is due, but does not go out
	s.must(signage.EndAlert{Alert: "fire"})
	s.want("mail", s.send(), "")
	s.want("the new time is excused", s.get("09:30").IsExcused(), false)
}

func TestTheAllClearWaitsForTheLastAlert(t *testing.T) {
	s := beforeAlert(t)
	s.must(evacuation("fire", 20))
	s.runUntil("23 09:38")
	s.must(evacuation("gas", 10))
	s.want("mail", s.runUntil("23 12:00"), "[09:48 all_clear 09:30; 09:48 all_clear 10:30;]")
}

func TestAnAlertExcusesThoseDueWhileTheComputersWereOff(t *testing.T) {
	s := beforeAlert(t)
	s.must(evacuation("fire", 600))
	s.until("24 07:00")
	s.want("mail", s.send(), "")
	s.want("missed", []bool{s.Bookings.Missed(s.get("09:00"), s.now), s.Bookings.Missed(s.get("14:00"), s.now)}, "[true false]")
}

func TestTheAllClearGivesAnHourButEndsAtClosing(t *testing.T) {
	for allClear, want := range map[string]string{"14:10": "15:10", "15:10": "16:00", "17:00": "16:00"} {
		s := beforeAlert(t)
		s.must(evacuation("fire", 600))
		s.runUntil("23 " + allClear)
		s.want("during the alert", s.view("14:00").CheckInBy == 0, true)
		s.must(signage.EndAlert{Alert: "fire"})
		s.want("after an all-clear at "+allClear, s.Bookings.Zone.TimeOfDay(s.view("14:00").CheckInBy).String(), want)
	}
}
