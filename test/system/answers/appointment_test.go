package answers

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

func TestAnAppointmentHasOneAnswerToo(t *testing.T) {
	timed := 0
	for seed := range suite.Count[uint64](3, 30) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := morning(t, rand.New(rand.NewPCG(seed, 33)))
			const token booking.Token = "booked"
			at := o.book(token)
			o.pass(at.Since(o.Now) + time.Duration(o.random.IntN(25)-20)*time.Minute)
			o.kiosk = o.atKiosk()
			o.kiosk.ScanCode(token)
			id, screen, paper := o.take()
			screens := [][2]string{{"the phone", o.phone(id)}, {"the paper", paper}, {"the kiosk", screen}, {"the scanner", o.scan(id)}}
			if o.agree("an appointment", screens).wait != "" {
				timed++
			}
			hour := at.Time().In(kiosktest.Zone).Format("15:04")
			for _, s := range screens {
				if !strings.Contains(s[1], hour) {
					t.Errorf("%s says %q, without %s", s[0], s[1], hour)
				}
			}
		})
	}
	if timed == 0 {
		t.Error("no seed was told a wait")
	}
}

// book offers appointments for the service, and takes one that begins in half an hour or a little more.
func (o *town) book(token booking.Token) queue.Moment {
	p := edit.Clone(o.Office.Queue.Plan)
	p.Revision++
	p.Appointments = []plan.Offer{{ID: "visits", Services: []plan.ServiceID{o.service.ID}, Hours: p.Hours.Week, Minutes: 15, Places: 1}}
	o.must(queue.AdoptPlan{Plan: p})
	zone := booking.ZoneOf(kiosktest.Zone, o.Now)
	zone.Name = p.Zone
	o.must(booking.SetZone{Zone: zone})
	at := queue.At(o.Now.Time().Add(45 * time.Minute).Truncate(15 * time.Minute))
	o.must(booking.BookByStaff{Booking: token.ID(), Service: o.service.ID, At: at, Lang: "pl"})
	return at
}
