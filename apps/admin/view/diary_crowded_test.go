package view_test

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"okienko/apps/admin/flow"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/page"
	"okienko/internal/window/page/framed"
	"okienko/internal/window/pagetest"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/widgets"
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
		"diary-crowded-empty":      inCrowdedWeek(press(diary.NewID)),
		"diary-crowded-new":        inCrowdedWeek(citizens, press(diary.NewID), press(card.AcceptID), press(card.AcceptID)),
	}
}

func TestAContactsPrintButtonIsNotInTheMenu(t *testing.T) {
	// The next week spans two months, so its title is long.
	m := inDiary(press(diary.LaterID), write(diary.SearchID, "600 100 200"), press("enter"))
	for _, width := range []float32{1100, 1366} {
		w := pagetest.Open(t, widgets.Day, width, 720)
		for lang, label := range map[string]string{"pl": "Drukuj te wizyty", "en": "Print these appointments", "uk": "Друкувати ці візити"} {
			w.Show(inLanguage(m, lang).Page())
			if _, found := w.Find(framed.ButtonKey(diary.PrintID)); !found || !w.ShowsText(label) {
				t.Errorf("%q is not in sight at a width of %v", label, width)
			}
		}
	}
}

func TestANewAppointmentsContactNeedsNoScrolling(t *testing.T) {
	for step, m := range map[string]flow.Model{
		"service": inCrowdedWeek(press(diary.NewID)),
		"time":    inCrowdedWeek(press(diary.NewID), press(card.AcceptID)),
	} {
		for _, width := range []float32{1100, 1366} {
			w := pagetest.Open(t, widgets.Day, width, 720)
			for _, lang := range pagetest.Languages {
				w.Show(inLanguage(m, lang).Page())
				for _, id := range []string{card.ServiceID, card.PhoneID, card.MailID, card.NameID} {
					if field, found := w.Find(id); !found || field.VisibleRect() != field.Rect {
						t.Errorf("choosing the %s, %s, width %v: the field %s is not wholly in sight", step, lang, width, id)
					}
				}
			}
		}
	}
}
