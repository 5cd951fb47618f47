package flow_test

import (
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	"okienko/apps/desk/flow"
	. "okienko/apps/desk/flow/action"
	. "okienko/apps/desk/flow/viewmodel"
	"okienko/internal/ui/diary"
	"okienko/internal/ui/diary/card"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/page"
	"okienko/office/plan"
	"okienko/office/queue"
)

// annasDeskWith returns Anna's desk at an open queue, at which a person has signed in.
func annasDeskWith(reader plan.PersonID) *desktest.Desk {
	d := desktest.NewWithStaff().OfferAppointments().EnableSurnames()
	d.BookFor(zawadzka, "id", desktest.At(0, 13, 0))
	seatedAs(d.Protect("anna"), "Anna Kowalska")
	return signInAs(d, reader)
}

func signInAs(d *desktest.Desk, who plan.PersonID) *desktest.Desk {
	d.Press(Lock)
	givePIN(d, who)
	return d
}

// typeBooking begins a new booking for Mrs Sowa.
func typeBooking(d *desktest.Desk) {
	d.Press(Book)
	d.SendFormInput(page.Picked{ID: card.ServicesID, Row: "id"})
	d.Press(Accept)
	d.SendFormInput(page.Typed{ID: card.PhoneID, Text: "602333444"})
	d.SendFormInput(page.Typed{ID: card.NameID, Text: "Sowa"})
}

func callNext(d *desktest.Desk) {
	d.Issue("id", 0, queue.Ordinary)
	d.Press(Next)
}

func TestAVisitDoesNotKeepPersonalDataInSight(t *testing.T) {
	for _, keys := range [][]Action{{OpenDiary}, {Arrived, OpenDiary}} {
		d := annasDeskWith("anna")
		callNext(d)
		pressAll(d, keys...)
		if idle(d, 9*time.Minute); !showsZawadzka(d) {
			t.Errorf("%v: the data is hidden too soon", keys)
		}
		if idle(d, 2*time.Minute); showsZawadzka(d) || d.Screen().Current.Number == "" {
			t.Errorf("%v: want the visit without the diary's data", keys)
		}
	}
}

func TestWhichWorkRenewsASignIn(t *testing.T) {
	search := func(d *desktest.Desk) { d.Press(OpenDiary); typeText(d, "z") }
	both := func(d *desktest.Desk) { callNext(d); search(d) }
	for name, c := range map[string]struct {
		reader, want plan.PersonID
		work         func(*desktest.Desk)
	}{
		"the clerk calls":                        {"anna", "anna", callNext},
		"a colleague works in the diary":         {"zofia", "zofia", search},
		"the clerk calls after a colleague":      {"zofia", "", callNext},
		"she also uses the diary":                {"zofia", "", both},
		"she only looks at the lists of tickets": {"zofia", "", func(d *desktest.Desk) { d.Press(ListParked) }},
	} {
		d := annasDeskWith(c.reader)
		for range 3 {
			idle(d, 4*time.Minute)
			c.work(d)
		}
		if got := signedInAtDesk(d); got != c.want {
			t.Errorf("%s: %q is signed in, want %q", name, got, c.want)
		}
	}
}

func TestUnfinishedWorkReturnsOnlyToItsOwner(t *testing.T) {
	for name, typeSowa := range map[string]func(*desktest.Desk){
		"a booking": typeBooking,
		"a remark": func(d *desktest.Desk) {
			pressAll(d, OpenDiary, Accept)
			d.SendFormInput(page.Typed{ID: card.RemarkID, Text: "Sowa"})
		},
		"a block": func(d *desktest.Desk) {
			d.Press(OpenDiary)
			d.Send(flow.FormInput{Form: d.Screen().Diary.Name, Input: page.Pressed{ID: diary.BlockID}})
			d.SendFormInput(page.Typed{ID: diary.BlockHoursID, Text: "Sowa"})
		},
		"a move": func(d *desktest.Desk) {
			pressAll(d, OpenDiary, Accept, Rebook)
			d.SendFormInput(page.Typed{ID: card.WhenID, Text: "Sowa"})
		},
	} {
		for how, end := range map[string]func(*desktest.Desk){
			"the key":  func(d *desktest.Desk) { d.Press(Lock) },
			"idleness": func(d *desktest.Desk) { idle(d, 11*time.Minute) },
		} {
			t.Run(name+"/"+how, func(t *testing.T) {
				d := annasDeskWith("anna")
				typeSowa(d)
				end(d)
				wantStatus(t, d, "wróci po zalogowaniu")

				for _, reader := range []plan.PersonID{"", "zofia"} {
					if reader != "" {
						signInAs(d, reader)
					}
					for _, key := range []Action{Book, Cancel, OpenDiary, Cancel} {
						if d.Press(key); mentions(d, "Sowa") {
							t.Fatalf("%q sees Anna's work after %s", reader, key)
						}
					}
				}

				d.Press(Lock)
				if !mentions(signInAs(d, "anna"), "Sowa") {
					t.Errorf("Anna's work is lost: %+v", d.Screen().Card)
				}
			})
		}
	}
}

func TestABookingSurvivesTheLockOfRequiredPINs(t *testing.T) {
	d := workingWithPINs().OfferAppointments().EnableSurnames()
	typeBooking(d)
	if d.Press(Lock); mentions(d, "Sowa") {
		t.Error("the locked window shows the booking")
	}

	d.Type(desktest.PINs["anna"])
	d.Press(Accept)
	if all := d.Office.Bookings.Bookings; len(all) != 1 || d.Contacts[all[0].ID].Name != "Sowa" {
		t.Errorf("booked %+v, want Mrs Sowa's appointment", all)
	}
}

func TestABookingOnItsWayIsSavedAfterASignOut(t *testing.T) {
	d := annasDeskWith("anna")
	typeBooking(d)
	d.DefersAnswers = true
	d.Press(Accept)
	seal := intentsOf[session.Seal](d)[0]
	d.DefersAnswers = false

	d.Press(Lock)
	d.Send(d.MemberResponse(seal))
	signInAs(d, "anna")
	if n := len(d.Office.Bookings.Bookings); n != 2 || d.Screen().Card.IsOpen() {
		t.Errorf("got %d bookings and the card %+v, want two and no card", n, d.Screen().Card)
	}
}

func TestTheClerksBookingStaysWhenSomethingElseHidesTheDiary(t *testing.T) {
	afterColleague := annasDeskWith("zofia")
	idle(afterColleague, 8*time.Minute)
	callNext(afterColleague)
	typeBooking(afterColleague)
	idle(afterColleague, 3*time.Minute)

	atFirstPIN := withZawadzka()
	typeBooking(atFirstPIN)
	atFirstPIN.Protect()

	for name, d := range map[string]*desktest.Desk{"a colleague's sign-in": afterColleague, "the first PIN": atFirstPIN} {
		if !mentions(d, "Sowa") || showsZawadzka(d) {
			t.Errorf("%s: want only her own booking: %+v", name, d.Screen())
		}
	}
}

func TestTheFirstPINSaysWhyTheDiaryHasClosed(t *testing.T) {
	wantStatus(t, afterPressing(withZawadzka(), OpenDiary).Protect(), "wymagają zalogowania")
}

// reopensSowa reports whether the Book key shows Mrs Sowa's booking to whoever is at the desk.
func reopensSowa(d *desktest.Desk) bool {
	d.Press(Book)
	return mentions(d, "Sowa") || mentions(d, "602")
}

func TestAnAbandonedBookingWithoutASignInIsErased(t *testing.T) {
	for name, interruption := range map[string][]Action{
		"in sight":       nil,
		"during a visit": {Next},
		"put aside":      {Next, Arrived, Finish, OpenDiary},
	} {
		t.Run(name, func(t *testing.T) {
			abandon := func(pause time.Duration) *desktest.Desk {
				d := withZawadzka().Protect()
				d.Issue("id", 0, queue.Ordinary)
				typeBooking(d)
				pressAll(d, interruption...)
				idle(d, pause)
				return d
			}

			if !reopensSowa(abandon(9 * time.Minute)) {
				t.Error("the booking is lost too soon")
			}

			d := abandon(11 * time.Minute)
			wantStatus(t, d, "wizytę usunięto")
			if reopensSowa(d) {
				t.Error("anybody can reopen the booking")
			}
		})
	}
}

func TestAnAbandonedBookingWaitsForAClerkWithAPIN(t *testing.T) {
	d := desktest.NewWithStaff().OfferAppointments().EnableSurnames()
	seatedAs(d.Protect("anna"), "Anna Kowalska")
	typeBooking(d)
	callNext(d)
	idle(d, 11*time.Minute)
	wantStatus(t, d, "wróci po zalogowaniu")
	if reopensSowa(d) {
		t.Error("anybody can reopen the booking")
	}

	d.Press(Cancel)
	if reopensSowa(signInAs(d, "zofia")) {
		t.Error("a colleague can reopen the booking")
	}

	pressAll(d, Cancel, Lock)
	if !reopensSowa(signInAs(d, "anna")) {
		t.Error("Anna's booking is lost")
	}
}

func TestAClockThatJumpsAndReturnsUnlocksNothing(t *testing.T) {
	const day = 24 * time.Hour
	for _, minutes := range []int{10, plan.None} {
		open, guarded := annasDeskWith("anna"), workingWithPINs()
		for _, d := range []*desktest.Desk{open, guarded} {
			d.AdoptPlan(func(p *plan.Plan) { p.Rules.LockMinutes = minutes })
			for _, jump := range []time.Duration{day, -day} {
				d.Wait(jump)
				d.AdoptPlan(func(*plan.Plan) {}) // shows the window the state
			}
		}

		wantScreen(t, guarded, Locked)
		if open.Press(OpenDiary); showsZawadzka(open) || signedInAtDesk(open) != "" {
			t.Errorf("with a lock time of %d, the sign-in is back without a PIN", minutes)
		}
	}
}

func TestAClockThatIsSetBackDoesNotPutOffTheLock(t *testing.T) {
	open, guarded := afterPressing(annasDeskWith("anna"), OpenDiary), workingWithPINs()
	for _, d := range []*desktest.Desk{open, guarded} {
		d.Wait(-2 * time.Hour)
		idle(d, 11*time.Minute)
	}

	wantScreen(t, guarded, Locked)
	if showsZawadzka(open) {
		t.Error("the data is still in sight")
	}
}
