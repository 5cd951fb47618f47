package dailytasks

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
)

// surname returns the holder of the n-th appointment. One in a hundred is called Kowalska.
func surname(n int) string {
	if n%100 == 0 {
		return "Kowalska"
	}
	return fmt.Sprint("Nowak ", n)
}

// openDesk returns the window of the manager, who may see every appointment, at the desk that
// the office has left free.
func openDesk(o *testOffice) *desktest.Desk {
	d := &desktest.Desk{Office: o.State, Now: o.Now, Contacts: make(map[booking.ID]booking.Contact)}
	for n, c := range o.booked {
		d.Contacts[c.Booking] = booking.Contact{Name: surname(n)}
	}
	d.Reopen(managersComputer)
	d.Send(signin.Chose{Person: o.plan().People[0].ID})
	d.Send(flow.DeskChosen{Desk: o.plan().Desks[o.freeDesk()].ID})
	d.Press(action.SignIn)
	return d
}

// measureDesk measures a message to a desk's window up to the next screen, which it returns. The
// function from brings a new window to the place where the message is sent.
func measureDesk(b *testing.B, o *testOffice, from func(*desktest.Desk) flow.Msg) (s viewmodel.Screen) {
	var d *desktest.Desk
	var msg flow.Msg
	measureAfter(b, func() {
		d = openDesk(o.clone(b))
		msg = from(d)
		d.Screen()
	}, func() {
		d.Send(msg)
		s = d.Screen()
	})
	return s
}

// pressInDiary opens the diary, and returns the message for one of its buttons.
func pressInDiary(d *desktest.Desk, id string) flow.Msg {
	d.Press(action.OpenDiary)
	return flow.FormInput{Form: d.Screen().Diary.Name, Input: page.Pressed{ID: id}}
}

// BenchmarkDeskLetter types the first letter of a search, which matches the most.
func BenchmarkDeskLetter(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		s := measureDesk(b, o, func(d *desktest.Desk) flow.Msg {
			d.Press(action.Search)
			return flow.KeyTyped{Rune: 'S'}
		})
		if len(s.Choices) == 0 {
			b.Error("the search suggests nothing")
		}
	})
}

func BenchmarkDeskSurnamesFound(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		s := measureDesk(b, o, func(d *desktest.Desk) flow.Msg {
			d.Press(action.Search)
			d.Send(flow.FieldChanged{Text: "Kowalska"})
			d.Wait(time.Second)
			return flow.ActionPressed{Action: action.Accept}
		})
		isHers := func(c viewmodel.Choice) bool {
			n := slices.IndexFunc(o.booked, func(made booking.BookByStaff) bool { return string(made.Booking) == c.ID })
			return n >= 0 && surname(n) == "Kowalska"
		}
		if !slices.ContainsFunc(s.Choices, isHers) {
			b.Error("none of her appointments is found")
		}
	})
}

func BenchmarkDeskNextWeek(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		s := measureDesk(b, o, func(d *desktest.Desk) flow.Msg { return pressInDiary(d, diary.LaterID) })
		if week, _ := s.Diary.Block(diary.GridID); len(week.Diary) < 5 {
			b.Errorf("the diary has %d days, want a week", len(week.Diary))
		}
	})
}

// BenchmarkDeskCard opens an appointment of next week, whose day is then shown beside its card.
func BenchmarkDeskCard(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		s := measureDesk(b, o, func(d *desktest.Desk) flow.Msg {
			d.Send(pressInDiary(d, diary.LaterID))
			week, _ := d.Screen().Diary.Block(diary.GridID)
			for _, day := range week.Diary {
				if i := slices.IndexFunc(day.Boxes, page.Box.IsAppointment); i >= 0 {
					return flow.FormInput{Form: d.Screen().Diary.Name, Input: page.Picked{ID: diary.GridID, Row: day.Boxes[i].ID}}
				}
			}
			b.Skip("the desk's department has no appointment next week")
			return nil
		})
		if beside, _ := s.Diary.Block(diary.GridID); len(beside.Diary) != 1 {
			b.Errorf("the diary has %d days, want the card's day", len(beside.Diary))
		}
	})
}

// BenchmarkDeskListToRing lists the residents who must be told that the office is closed next week.
func BenchmarkDeskListToRing(b *testing.B) {
	eachOffice(b, func(b *testing.B, o *testOffice) {
		o.State.Bookings.Server = booking.MailServer{} // nobody gets a mail
		for i := range o.State.Bookings.Bookings {
			o.State.Bookings.Bookings[i].Earlier = 0
		}
		nextWeek := calendar.Between(today.AddDays(7), today.AddDays(11))
		o.do(queue.SaveEntry{Entry: plan.CalendarEntry{ID: "closure", What: plan.Closed, Who: plan.Subjects{Office: true}, When: nextWeek}})

		s := measureDesk(b, o, func(d *desktest.Desk) flow.Msg { return pressInDiary(d, diary.CallsID) })
		if list, _ := s.Diary.Block(diary.GridID); len(list.Rows) == 0 {
			b.Error("nobody is listed")
		}
	})
}
