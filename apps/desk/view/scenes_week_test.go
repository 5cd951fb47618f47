package view_test

import (
	"strings"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/queue"
)

// pressedWithHoldersOff presses keys while no computer that could open a contact is on.
func pressedWithHoldersOff(keys ...action.Action) *desktest.Desk {
	d := withFullWeek()
	d.Office.Machines.Machines = append(d.Office.Machines.Machines,
		machines.Machine{ID: "m-1", Name: "Sekretariat", Role: machines.Admin, Keeps: true, StaysOn: true},
		machines.Machine{ID: "m-2", Name: "Pokój 12", Role: machines.Desk, Keeps: true},
	)
	d.Do(queue.PassTime{})
	d.DefersAnswers, d.Intents = true, nil
	for _, i := range pressed(d, keys...).Intents {
		if a, is := d.MemberResponse(i).(session.Answer); is {
			d.Send(session.Answer{Tag: a.Tag, OfflineKeyHolders: []machines.ID{"m-1", "m-2"}})
		}
	}
	return d
}

// withCrowdedDay books most of today. The first resident has been served, and the second is waiting.
func withCrowdedDay() *desktest.Desk {
	d := desktest.New().OfferAppointments().EnableSurnames()
	d.SignIn("d1")
	for i, name := range strings.Fields("Bąk Nowak Kowalska Brzęczyszczykiewicz-Wiśniewska Шевченко Nowak Mazur Lis Nowakowski Król") {
		free := d.Office.Bookings.Free(&d.Office.Queue, booking.Search{Service: "id", ByStaff: booking.ByStaff}, d.Office.Bookings.Zone.Date(d.Now), d.Now)
		if len(free) > 3 {
			d.BookFor(booking.Contact{Name: name, Phone: "600 000 014"}, "id", free[i/4])
		}
	}

	for i, b := range d.Office.Bookings.Bookings[:2] {
		d.Do(booking.Arrive{Code: b.Code, Ticket: officetest.ID(900 + i), Lang: "pl", Place: "k", NoPaper: true})
	}
	d.Do(queue.ServeNow{Desk: "d1", Ticket: officetest.ID(900)})
	d.Do(queue.FinishServing{Desk: "d1"})
	return d
}

func init() {
	addScenes(map[string]func() *desktest.Desk{
		"week-overlap": func() *desktest.Desk {
			d := withFullWeek()
			d.BookFor(booking.Contact{Name: "Wiśniewska"}, "id", desktest.At(1, 12, 20))
			return pressed(d, action.OpenDiary)
		},
		"week-calls": func() *desktest.Desk {
			d := pressed(withFullWeek(), action.OpenDiary)
			d.Send(flow.FormInput{Form: d.Screen().Diary.Name, Input: page.Pressed{ID: diary.CallsID}})
			d.AnswerPending()
			return d
		},
		"card-day": func() *desktest.Desk { return wrote(pressed(withCrowdedDay(), action.Book, action.Accept), "15") },
		"erasure": func() *desktest.Desk {
			d := pressed(wrote(pressed(withCrowdedDay(), action.OpenDiary), "Nowak"), action.Accept)
			d.Send(flow.FormInput{Form: d.Screen().Diary.Name, Input: page.Pressed{ID: diary.EraseID}})
			return d
		},
		"week-holder": func() *desktest.Desk { return pressedWithHoldersOff(action.OpenDiary, action.Accept) },
	},
		shot{"card-day-pl", "card-day", "pl", 1100, 720},
		shot{"erasure-uk", "erasure", "uk", 1100, 720},
		shot{"week-holder-pl", "week-holder", "pl", 1100, 720},
		shot{"week-overlap-pl", "week-overlap", "pl", 1100, 720},
		shot{"week-calls-uk-small", "week-calls", "uk", 880, 480},
	)
}
