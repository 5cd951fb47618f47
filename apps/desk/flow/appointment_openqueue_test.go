package flow_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	. "okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/speech"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/booking"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

var zawadzka = booking.Contact{Name: "Zawadzka", Phone: "601 234 567", Remark: "spadek po bracie"}

// withZawadzka returns an unprotected office in which Kasia works at desk 1. Mrs Zawadzka is due at
// 11:00, and must be rung because the office has moved her appointment.
func withZawadzka() *desktest.Desk {
	d := desktest.New().OfferAppointments().EnableSurnames()
	move := booking.AmendOf(d.BookFor(zawadzka, "id", desktest.At(0, 12, 0)))
	move.At, move.ByOffice = desktest.At(0, 11, 0), true
	d.Do(move)

	d.Send(speech.ReaderChanged{Present: true})
	return seatedAs(d, "Kasia")
}

func pressInDiary(d *desktest.Desk, id string) {
	d.Send(FormInput{Form: d.Screen().Diary.Name, Input: page.Pressed{ID: id}})
}

// placesWithPersonalData leads to each place that shows something of Mrs Zawadzka to whoever may see it.
var placesWithPersonalData = map[string]func(*desktest.Desk){
	"the week":      func(d *desktest.Desk) { d.Press(OpenDiary) },
	"the remarks":   func(d *desktest.Desk) { d.Press(OpenDiary); pressInDiary(d, diary.RemarksID) },
	"the card":      func(d *desktest.Desk) { pressAll(d, OpenDiary, Accept) },
	"the call list": func(d *desktest.Desk) { d.Press(OpenDiary); pressInDiary(d, diary.CallsID) },
	"the diary's search": func(d *desktest.Desk) {
		d.Press(OpenDiary)
		typeText(d, "zawa")
		d.Press(Accept)
	},
	"Find": func(d *desktest.Desk) {
		d.Press(Search)
		typeText(d, "zawa")
		d.Press(Accept)
	},
	"the called ticket": func(d *desktest.Desk) {
		d.Do(booking.Arrive{Code: d.Office.Bookings.Bookings[0].Code, Ticket: queue.TicketID(strings.Repeat("a", 32)), Lang: "pl", Place: "k", NoPaper: true})
		pressAll(d, Next, OpenBooking)
	},
	"leaving": func(d *desktest.Desk) {
		d.Do(queue.LeaveDesk{Desk: "d2"})
		pressAll(d, Leave, StopTicketsAndLeave, ShowContact)
	},
}

// showsZawadzka reports whether the screen or its announcements have any of her personal data.
func showsZawadzka(d *desktest.Desk) bool {
	return mentions(d, zawadzka.Name) || mentions(d, "234") || mentions(d, zawadzka.Remark)
}

func asksForContacts(d *desktest.Desk) bool {
	return len(intentsOf[session.OpenNames](d))+len(intentsOf[session.OpenContacts](d))+len(intentsOf[session.Find](d)) > 0
}

func TestEachPlaceWithPersonalDataOffersTheSignIn(t *testing.T) {
	for name, goThere := range placesWithPersonalData {
		t.Run(name, func(t *testing.T) {
			d := withZawadzka().Protect()
			goThere(d)
			if showsZawadzka(d) || asksForContacts(d) {
				t.Errorf("personal data is shown or asked for: %+v", d.Screen())
			}
			if !mentions(d, "deskpin.sign_in") && d.Screen().Name != Locked || !mentions(d, "Zofia Maj") {
				t.Errorf("want the sign-in and who gives PINs: %+v", d.Screen())
			}
		})
	}
}

func TestPersonalDataIsHiddenHoweverASignInEnds(t *testing.T) {
	suite.Slow(t)
	for how, end := range map[string]func(*desktest.Desk){
		"the key":  func(d *desktest.Desk) { d.Press(Lock) },
		"idleness": func(d *desktest.Desk) { d.Wait(61 * time.Minute) },
		"the key in an outage": func(d *desktest.Desk) {
			d.Send(feed.Contact{Since: d.Now})
			d.Press(Lock)
		},
		"the office": func(d *desktest.Desk) {
			d.Office.People.SignedIn = []people.Presence{}
			d.Do(queue.PassTime{})
		},
	} {
		for name, goThere := range placesWithPersonalData {
			t.Run(how+"/"+name, func(t *testing.T) {
				d := afterPressing(withZawadzka().Protect(), Lock)
				givePIN(d, "zofia")
				goThere(d)
				if !showsZawadzka(d) {
					t.Fatalf("the signed-in manager sees nothing: %+v", d.Screen())
				}

				end(d)
				wantScreen(t, d, Working)
				if showsZawadzka(d) {
					t.Errorf("personal data is still shown: %+v", d.Screen())
				}
				if pressAll(d, Book); showsZawadzka(d) {
					t.Errorf("personal data comes back: %+v", d.Screen())
				}
			})
		}
	}
}

func TestTheFirstPINHidesWhatIsOnScreen(t *testing.T) {
	for name, goThere := range placesWithPersonalData {
		d := withZawadzka()
		goThere(d)
		if !showsZawadzka(d) || showsZawadzka(d.Protect()) {
			t.Errorf("%s: want the data before the first PIN, and none after it", name)
		}
	}
}

func TestASignInReturnsToWhereItBegan(t *testing.T) {
	for _, name := range []string{"the week", "the card"} { // these are of use without a sign-in too
		d := withZawadzka().Protect()
		placesWithPersonalData[name](d)
		d.Press(Lock)
		if givePIN(d, "zofia"); !showsZawadzka(d) {
			t.Errorf("%s: the data does not appear: %+v", name, d.Screen())
		}
	}
}

func TestALookUpCostsThePINAndNothingElse(t *testing.T) {
	for _, name := range []string{"the call list", "the called ticket", "the diary's search", "Find", "leaving"} {
		t.Run(name, func(t *testing.T) {
			d := withZawadzka().Protect()
			placesWithPersonalData[name](d)
			wantScreen(t, d, Locked)
			if givePIN(d, "zofia"); !showsZawadzka(d) {
				t.Errorf("the data does not appear: %+v", d.Screen())
			}
		})
	}
}

func TestAChangeAsksForThePINAndThenGoesOn(t *testing.T) {
	onCard := func(id string) func(*desktest.Desk) {
		return func(d *desktest.Desk) {
			pressAll(d, OpenDiary, Accept)
			d.SendFormInput(page.Pressed{ID: id})
		}
	}
	for name, c := range map[string]struct {
		ask  func(*desktest.Desk)
		want string // on the screen after the PIN
	}{
		"the key to move":      {func(d *desktest.Desk) { pressAll(d, OpenDiary, Accept, Rebook) }, card.TimesID},
		"the key to cancel":    {func(d *desktest.Desk) { pressAll(d, OpenDiary, Accept, CancelBooking) }, "agenda.ask_call_off"},
		"the button to move":   {onCard(card.MoveID), card.TimesID},
		"the button to cancel": {onCard(card.CancelID), "agenda.ask_call_off"},
		"blocking time":        {func(d *desktest.Desk) { d.Press(OpenDiary); pressInDiary(d, diary.BlockID) }, diary.BlockHoursID},
		"erasing": {func(d *desktest.Desk) {
			d.Press(OpenDiary)
			typeText(d, d.Office.Bookings.Bookings[0].Code)
			pressInDiary(d, diary.EraseID)
		}, diary.EraseConfirmID},
	} {
		t.Run(name, func(t *testing.T) {
			d := withZawadzka().Protect()
			c.ask(d)
			wantScreen(t, d, Locked)
			if givePIN(d, "zofia"); !mentions(d, c.want) {
				t.Errorf("want %s: %+v", c.want, d.Screen().Card)
			}
		})
	}
}

func TestAnAbandonedSignInDropsWhatWasAsked(t *testing.T) {
	for name, abandon := range map[string]func(*desktest.Desk){
		"Esc":          func(d *desktest.Desk) { d.Press(Cancel) },
		"walking away": func(d *desktest.Desk) { d.Wait(time.Minute) },
	} {
		d := withZawadzka().Protect()
		before := fmt.Sprint(d.Office.Bookings.Bookings)
		pressAll(d, Leave, StopTicketsAndLeave, WithdrawAndLeave)
		wantScreen(t, d, Locked)
		abandon(d)

		d.Press(Lock)
		givePIN(d, "zofia")
		wantScreen(t, d, Working)
		if after := fmt.Sprint(d.Office.Bookings.Bookings); after != before || len(d.Refusals) > 0 {
			t.Errorf("%s: got %s and the refusals %v, want no command", name, after, d.Refusals)
		}
	}
}

func TestOnlyAClerkWithoutAPINReadsWhoGivesPINs(t *testing.T) {
	for clerk, want := range map[string]bool{"Anna Kowalska": false, "Maria Łoś": true} {
		d := seatedAs(desktest.NewWithStaff().OfferAppointments().Protect("anna"), clerk)
		if got := mentions(afterPressing(d, OpenDiary), "pin.who_gives"); got != want {
			t.Errorf("%s reads it: got %t, want %t", clerk, got, want)
		}
	}
}

func TestAClerkWithoutAPINChecksInAndPrintsNoSurnames(t *testing.T) {
	d := afterPressing(withZawadzka().Protect(), OpenDiary)
	pressInDiary(d, diary.PrintID)
	if lists := intentsOf[session.PrintDay](d); len(lists) != 1 || asksForContacts(d) {
		t.Errorf("printed %+v, want one list without surnames", lists)
	}

	pressAll(d, Accept, CheckIn)
	if phase := d.Office.Bookings.Bookings[0].Phase; phase != booking.Arrived {
		t.Errorf("the appointment is %s, want it checked in", phase)
	}
}

func TestAClerkWithoutAPINBooksWithAContactAndASlip(t *testing.T) {
	for _, service := range []plan.ServiceID{"id", "tax"} { // of her own department, and of another
		d := seatedAs(desktest.New().OfferAppointments().EnableSurnames().Protect(), "Kasia")
		d.Press(Book)
		d.SendFormInput(page.Picked{ID: card.ServicesID, Row: string(service)})
		d.Press(Accept)
		d.SendFormInput(page.Typed{ID: card.PhoneID, Text: zawadzka.Phone})
		d.SendFormInput(page.Typed{ID: card.NameID, Text: zawadzka.Name})

		pressAll(d, Lock, Cancel) // a sign-in that is given up loses nothing typed
		d.Press(Accept)
		if len(d.Office.Bookings.Bookings) != 1 {
			t.Fatalf("%s: nothing is booked: %+v", service, d.Screen().Card)
		}
		b := d.Office.Bookings.Bookings[0]
		if b.Service != service || d.Contacts[b.ID].Name != zawadzka.Name || !mentions(d, phrase.Code(b.Code)) {
			t.Errorf("%s: booked %+v for %+v, want the contact stored and the code shown", service, b, d.Contacts[b.ID])
		}

		d.Press(PrintSlip)
		_, atKiosk := lastCommand(d).(booking.PrintSlip)
		if !atKiosk && len(intentsOf[session.PrintSlip](d)) != 1 || len(d.Refusals) > 0 {
			t.Errorf("%s: no slip is printed, refused %v", service, d.Refusals)
		}
		if d.Press(Accept); showsZawadzka(d) || asksForContacts(d) {
			t.Errorf("%s: the saved contact is still shown", service)
		}
	}
}

func TestASignInShowsOnlyWhatThePersonMayRead(t *testing.T) {
	d := desktest.NewWithStaff().OfferAppointments().EnableSurnames()
	b := d.BookFor(zawadzka, "tax", desktest.At(0, 12, 0))
	afterPressing(seatedAs(d.Protect("anna"), "Anna Kowalska"), Lock).Type(desktest.PINs["anna"])

	d.Press(OpenDiary)
	typeText(d, b.Code)
	pressAll(d, Accept, CancelBooking)
	if !d.Screen().Card.IsOpen() || showsZawadzka(d) || asksForContacts(d) || mentions(d, card.WhoID) {
		t.Errorf("want another department's card without its data: %+v", d.Screen().Card)
	}
}
