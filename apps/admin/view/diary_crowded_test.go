package view_test

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
)

// inCrowdedWeek opens the diary on a Monday on which two departments are booked out. The later days
// have fewer and fewer appointments.
func inCrowdedWeek(msgs ...flow.Msg) flow.Model {
	surnames := strings.Fields("Kowalska Nowak Wójcik Bąk Wiśniewska Шевченко Mazur Lis Zając Król Dąbrowski Pawlak Rutkowska")
	d := aMorning()
	d.Bookings.Zone = booking.ZoneOf(warsaw, morning)
	d.Queue.Plan.Privacy.Surnames = true

	// The counts are of the appointments from Monday to Friday, as far as there is room.
	for _, demand := range []struct {
		service plan.ServiceID
		minutes int
		counts  []int
	}{
		{"identity-card", 15, []int{18, 14, 9, 6, 2}},
		{"marriage", 30, []int{8, 0, 3, 0, 1}},
		{"property-tax", 15, []int{12, 7, 0, 4, 0}},
		{"local-plan", 20, []int{5, 0, 0, 2, 0}},
	} {
		for ahead, count := range demand.counts {
			date := d.Bookings.Zone.Date(morning).AddDays(ahead)
			for n := range count {
				free := d.Bookings.Free(&d.Queue, booking.Search{Service: demand.service, ByStaff: booking.ByStaff}, date, morning)
				if len(free) == 0 {
					break
				}

				serial := len(d.Bookings.Bookings)
				b := booking.Booking{
					ID: booking.ID(fmt.Sprint("crowd", serial)), Code: strconv.Itoa(184_263 + serial*7_919), Phase: booking.Booked,
					Service: demand.service, At: free[n%3*2%len(free)], Minutes: demand.minutes, Lang: "pl",
					Contact: booking.Sealed{Key: "key", HasName: true, HasRemark: serial%11 == 3},
				}
				if serial%17 == 5 {
					b.Needs = []queue.Need{queue.HearingLoop}
				}
				d.Bookings.Bookings = append(d.Bookings.Bookings, b)
				slices.SortStableFunc(d.Bookings.Bookings, func(a, b booking.Booking) int { return cmp.Compare(a.At, b.At) })
				sealedBoxes[b.ID] = booking.Contact{Name: surnames[serial%len(surnames)]}
			}
		}
	}
	return withBoxes(watching(d), append([]flow.Msg{press("tab_appointments")}, msgs...)...)
}

// crowdedScenes returns the diary's pages for a crowded week.
func crowdedScenes() map[string]flow.Model {
	citizens := page.Picked{ID: diary.ScopeID, Row: "=citizens"}
	return map[string]flow.Model{
		"diary-crowded":            inCrowdedWeek(),
		"diary-crowded-department": inCrowdedWeek(citizens),
		"diary-crowded-new":        inCrowdedWeek(citizens, press(diary.NewID), press(card.AcceptID), press(card.AcceptID)),
	}
}
