package signin_test

import (
	"strings"
	"testing"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/ui/signin"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/people"
	"okienko/office/plan"
	"okienko/office/queue"
)

const noon = queue.Moment(1_800_000_000_000)

// window returns a sign-in for an office in which the given people have PINs.
func window(withPIN ...plan.PersonID) signin.Model {
	return justStarted().WithState(officeWithPINs(withPIN...), noon).Tick(noon, true)
}

// justStarted returns a sign-in that has not heard from its office yet.
func justStarted() signin.Model { return signin.NewModel("pc1", time.UTC).WithClientName("w") }

func officeWithPINs(withPIN ...plan.PersonID) *office.State {
	s := office.New()
	s.Queue.Plan = officetest.Plan(officetest.WithPeople)
	for _, id := range withPIN {
		s.People.PINs = append(s.People.PINs, people.PIN{Person: id})
	}
	return s
}

func does(m signin.Model, msgs ...signin.Msg) (signin.Model, []signin.Intent, signin.Outcome) {
	var all []signin.Intent
	came := signin.Nothing
	for _, msg := range msgs {
		var intents []signin.Intent
		var one signin.Outcome
		m, intents, one = m.Update(msg)
		all = append(all, intents...)
		if one != signin.Nothing {
			came = one
		}
	}
	return m, all, came
}

// Input is ignored while an answer is pending, and no request is sent twice.
func TestOneProofAtATime(t *testing.T) {
	m, intents, _ := does(window("zofia"), signin.Chose{Person: "zofia"}, signin.PINTyped{Digits: "735281"}, signin.Enter{}, signin.Enter{}, signin.Digit{Rune: '1'})
	if len(intents) != 1 || m.DigitCount() != 6 || !m.IsBusy() {
		t.Errorf("asked for %d proofs, %d digits are in the field, want one proof and six digits", len(intents), m.DigitCount())
	}
}

func TestUnrelatedAnswersAreIgnored(t *testing.T) {
	m, _, _ := does(window("zofia"), signin.Chose{Person: "zofia"}, signin.PINTyped{Digits: "735281"}, signin.Enter{})
	_, _, came := does(m, feed.Answered{Tag: "another", Answer: office.Answer{Events: []queue.Event{people.SignedIn{Person: "zofia"}}}}, signin.Checked{Tag: "another", IsCorrect: true})
	if came != signin.Nothing {
		t.Error("somebody got in by another's answer")
	}
}

// Only digits are accepted, up to a PIN's length.
func TestOnlyDigitsOfAPINAreTyped(t *testing.T) {
	m, _, _ := does(window("zofia"), signin.Chose{Person: "zofia"}, signin.PINTyped{Digits: "12 34a567890123"})
	if m.TypedDigits() != "12345678" {
		t.Errorf("the field holds %q, want 12345678", m.TypedDigits())
	}
}

// If the person is removed from the plan during sign-in, the name is requested again.
func TestSomebodyWhoWasRemovedIsAskedForAgain(t *testing.T) {
	m, _, _ := does(window("zofia"), signin.Chose{Person: "anna"}, signin.Chose{Person: "zofia"})
	if m.Step() != signin.PIN {
		t.Fatal("the PIN is not asked for")
	}
	s := office.New()
	s.Queue.Plan = officetest.Plan()
	m = m.WithState(s, noon)
	if m.Step() != signin.Name || m.IsNeeded() {
		t.Errorf("the step is %d, want the name", m.Step())
	}
}

func TestANameIsOfferedUntilTheLastDayIsOver(t *testing.T) {
	s := office.New()
	s.Queue.Plan = officetest.Plan(officetest.WithPeople)
	s.Queue.Plan.People[0].LastDay = calendar.DateOf(noon.Time(), time.UTC)

	m := window().WithState(s, noon)
	if first := m.Names()[0]; first.ID != "anna" {
		t.Errorf("on her last day the list begins with %s, want Anna", first.Name)
	}
	if first := m.Tick(noon.Add(24*time.Hour), true).Names()[0]; first.ID == "anna" {
		t.Error("Anna is still offered on the next day")
	}

	m, _, _ = does(m.Tick(noon.Add(24*time.Hour), true), signin.Typed{Text: s.Queue.Plan.People[0].Name}, signin.Enter{})
	if says := m.Status().Texts; len(says) == 0 || says[0].Key != "refusal.has_left" {
		t.Errorf("after typing her name she reads %+v, want that her last day has passed", says)
	}
}

// Until somebody who may issue PINs has one, a name is enough to sign in. Other people's PINs do
// not count.
func TestPINsAreRequiredOnceAnIssuerHasOne(t *testing.T) {
	if window("anna").NeedsPIN() || !window("zofia").NeedsPIN() || window().NeedsPIN() {
		t.Error("guarded by the wrong people")
	}
	_, intents, _ := does(window("anna"), signin.Chose{Person: "anna"})
	if send, ok := intents[0].(feed.Send); !ok || send.Command.Kind() != "sign_in" {
		t.Errorf("asked for %+v, want sign_in", intents)
	}
}

// Without a selection, Enter only explains how to select.
func TestEnterDoesNotDefaultToTheFirstName(t *testing.T) {
	for _, typed := range []string{"", " "} {
		m, intents, _ := does(window(), signin.Typed{Text: typed}, signin.Enter{})
		if says := m.Status(); len(intents) > 0 || len(says.Texts) != 1 || says.Texts[0].Key != "pin.choose" {
			t.Errorf("%q: asked for %+v, says %+v, want nothing, and pin.choose", typed, intents, says)
		}
		m, intents, _ = does(m, signin.Moved{By: 1}, signin.Enter{})
		if who, _ := m.ChosenPerson(); len(intents) != 1 || who.ID != "anna" {
			t.Errorf("%q: after an arrow it asks for %+v, want anna's sign-in", typed, intents)
		}
	}
}

// The messages about lost contact and a missing PIN disappear once they no longer apply.
func TestOutdatedMessagesAreCleared(t *testing.T) {
	m, _, _ := does(window("zofia"), signin.Chose{Person: "anna"})
	if says := m.Status(); len(says.Texts) == 0 || says.Texts[0].Key != "pin.none" {
		t.Fatalf("without a PIN it says %+v, want pin.none", says)
	}
	s := office.New()
	s.Queue.Plan = officetest.Plan(officetest.WithPeople)
	s.People.PINs = []people.PIN{{Person: "zofia"}, {Person: "anna"}}
	if says := m.WithState(s, noon).Status(); len(says.Texts) > 0 {
		t.Errorf("with a PIN it says %+v, want nothing", says)
	}

	m, _, _ = does(window("zofia").Tick(noon.Add(-time.Minute), false).Tick(noon, false), signin.Chose{Person: "zofia"}, signin.PINTyped{Digits: "735281"}, signin.Enter{})
	if says := m.Status(); len(says.Texts) == 0 || says.Texts[0].Key != "pin.no_office" {
		t.Fatalf("without the office it says %+v, want pin.no_office", says)
	}
	if _, asks, _ := does(m.Tick(noon, true), signin.Enter{}); len(asks) > 0 {
		t.Error("the PIN is left for the next person")
	}
	if says := m.Tick(noon, true).Status(); says.Warn || len(says.Texts) != 1 || says.Texts[0].Key != "pin.office_back" {
		t.Errorf("with the office it says %+v, want only pin.office_back", says)
	}
}

func TestNobodyHasToGuessAPINThatWasNeverGiven(t *testing.T) {
	if says := window("zofia").Begin("anna").Status(); len(says.Texts) != 2 || says.Texts[0].Key != "pin.none" {
		t.Errorf("it says %+v, want pin.none and who gives one", says)
	}
}

func TestTheRightToABookingGoesByItsDepartment(t *testing.T) {
	s := office.New()
	s.Queue.Plan = officetest.Plan(officetest.WithPeople)
	s.People.PINs = []people.PIN{{Person: "zofia"}}
	s.Bookings.Bookings = []booking.Booking{{ID: "card", Service: "id-card"}}
	m := window()
	for person, may := range map[plan.PersonID]bool{"anna": true, "jan": false} {
		s.People.SignedIn = []people.Presence{{Person: person, Machine: "pc1", Client: "w", Since: noon}}
		m = m.WithState(s, noon)
		if r := m.Forbids(nil, booking.Cancel{Booking: "card", ByStaff: booking.ByStaff}); (r == nil) != may {
			t.Errorf("%s cancels an identity card: %+v", person, r)
		}
	}
}

func TestTheOldPINIsNotAcceptedAsTheNewOne(t *testing.T) {
	for name, m := range map[string]signin.Model{"asked to": window("zofia").Begin("zofia"), "by choice": window("zofia").BeginPINChange("zofia")} {
		m, intents, _ := does(m, signin.PINTyped{Digits: "735281"}, signin.Enter{})
		right := office.Answer{Events: []queue.Event{people.SignedIn{Person: "zofia", Given: !m.IsChangingPIN()}}}
		m, _, _ = does(m, feed.Answered{Tag: intents[0].(signin.Prove).Tag, Answer: right}, signin.PINTyped{Digits: "735281"}, signin.Enter{})
		if says := m.Status(); m.Step() != signin.New || says.Texts[0].Key != "pin.same" {
			t.Errorf("%s: at step %d it says %+v, want the new PIN and pin.same", name, m.Step(), says)
		}
		_, intents, _ = does(m, signin.PINTyped{Digits: "580317"}, signin.Enter{}, signin.PINTyped{Digits: "580317"}, signin.Enter{})
		if len(intents) != 1 {
			t.Errorf("%s: another PIN asks for %+v, want 1 of them", name, intents)
		}
	}
}

func TestTheNameFieldShowsNoPIN(t *testing.T) {
	s := office.New()
	s.Queue.Plan = officetest.Plan(officetest.WithPeople)
	s.Queue.Plan.People[0].Name = "Kasa 2"
	s.People.PINs = []people.PIN{{Person: "zofia"}}
	for typed, want := range map[string]string{"7": "•", "735281": "••••••", "•2": "••", "••Z": "Z", "2": "2", "23": "••", "Kasa 7": "Kasa 7", "x": "x", "": ""} {
		m, _, _ := does(window().WithState(s, noon), signin.Typed{Text: typed})
		if m.TypedName() != want || m.Status().Warn != strings.Contains(want, "•") {
			t.Errorf("%q: the field shows %q with %+v, want %q, and a hint only with hidden digits", typed, m.TypedName(), m.Status(), want)
		}
	}
}
