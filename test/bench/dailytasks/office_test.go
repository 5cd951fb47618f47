package dailytasks

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"
	_ "time/tzdata" // a bare system has none

	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/machines"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/signage"
)

// size multiplies the numbers of a commune's office.
type size int

const (
	usual   size = 1
	tenfold size = 10
)

// The numbers of a commune's office.
const (
	usualServices     = 30
	usualStaff        = 20 // each with a desk
	usualAppointments = 300
	usualVisits       = 100 // on each business day
	usualWaiting      = 30
	usualItems        = 60
	usualScreens      = 6
)

// shape says how an office is organised.
type shape string

const (
	// even has equal departments with one offer each, and appointments at random times.
	even shape = "even"

	// full is like even, but its first department can be booked 180 days ahead, and has 3,000
	// appointments, which leave none of its first days free.
	full shape = "full"

	// uneven has fewer departments of different sizes, with two offers each and slots of different
	// lengths. Some appointments are for families or two services, and the calendar has entries.
	uneven shape = "uneven"

	// pooled has one department, in which every desk serves every service.
	pooled shape = "pooled"

	// scattered has many departments, each with two desks and three services.
	scattered shape = "scattered"
)

// kind is what an office is generated from, apart from the seed.
type kind struct {
	shape shape
	size  size
}

func (k kind) String() string {
	if k.size == tenfold {
		return string(k.shape) + "/tenfold"
	}
	return string(k.shape) + "/usual"
}

var warsaw, _ = time.LoadLocation("Europe/Warsaw")

// Every office is in the morning of Monday, 23 November 2026.
var (
	morning = queue.At(time.Date(2026, time.November, 23, 10, 42, 0, 0, warsaw))
	today   = calendar.DateOf(morning.Time(), warsaw)
)

// managersComputer sends all commands.
const managersComputer = "a"

// testOffice is a generated office in which nobody needs a PIN. Its day is open, its desks are
// staffed, and people are waiting. A tenth of its appointments are on the waiting list.
type testOffice struct {
	kind
	State *office.State
	Now   queue.Moment

	booked []booking.BookByStaff // the commands that made the appointments
	queued []office.Command      // the commands that staffed the desks and made the queue

	b   testing.TB
	seq uint64 // of the last command
}

// generate returns an office, which is always the same for a kind and a seed.
func generate(b testing.TB, k kind, seed uint64) *testOffice {
	random := rand.New(rand.NewPCG(seed, 0))
	o := &testOffice{kind: k, State: office.New(), Now: morning.Add(-queueAge), b: b}
	o.State.Machines.Level = office.Level
	o.State.Machines.Machines = []machines.Machine{{ID: managersComputer, Name: "Biuro", Role: machines.Admin, Keeps: true}}

	opens, closes := morning.Add(-162*time.Minute), morning.Add(318*time.Minute) // 8:00 and 16:00
	for _, c := range []office.Command{
		queue.AdoptPlan{Plan: generatePlan(k, random)},
		queue.OpenDay{Date: today.String(), Opens: opens, Closes: closes},
		booking.SetZone{Zone: booking.ZoneOf(warsaw, morning)},
	} {
		o.apply(office.Envelope{Client: "member", Own: true, Command: c})
	}
	o.State.Bookings.Server = booking.MailServer{Address: "mail.example:587", From: "urzad@example.org"}

	o.addAppointments(random)
	o.addScreens(random)
	o.addQueue(random)
	return o
}

// clone returns a copy that can be changed independently.
func (o *testOffice) clone(b testing.TB) *testOffice {
	copied := *o
	copied.State = officetest.Copy(o.State)
	copied.b = b
	return &copied
}

// plan returns the office's current plan.
func (o *testOffice) plan() *plan.Plan { return &o.State.Queue.Plan }

// do applies a command of a window, which must not be refused.
func (o *testOffice) do(c office.Command) office.Answer {
	o.b.Helper()
	return o.apply(office.Envelope{Client: "management", Command: c})
}

func (o *testOffice) apply(e office.Envelope) office.Answer {
	o.b.Helper()
	o.seq++
	e.At = o.Now
	e.Origin = managersComputer
	e.Seq = o.seq
	e.Level = office.Level

	answer := o.State.Apply(e).Answer
	if answer.Refusal != nil {
		o.b.Fatalf("%s is refused: %+v", e.Command.Kind(), *answer.Refusal)
	}
	return answer
}

func (o *testOffice) addAppointments(random *rand.Rand) {
	p := o.plan()
	bookings := &o.State.Bookings
	free := func(search booking.Search, daysAhead int) []queue.Moment {
		search.ByStaff = booking.ByStaff
		return bookings.Free(&o.State.Queue, search, today.AddDays(daysAhead), o.Now)
	}

	for daysAhead := 1; o.shape == full && len(bookings.Bookings) < 3000; {
		search := booking.Search{Service: pick(random, p.Appointments[0].Services)}
		if times := free(search, daysAhead); len(times) > 0 {
			o.book(search, times[0], random)
		} else {
			daysAhead++
		}
	}

	for len(bookings.Bookings) < usualAppointments*int(o.size) {
		offer := pick(random, p.Appointments)
		search := booking.Search{Service: pick(random, offer.Services)}
		if o.shape == uneven && random.IntN(4) == 0 {
			search.People = 1 + random.IntN(3)
			if other := pick(random, offer.Services); other != search.Service && search.People == 1 {
				search.Also[0] = other
			}
		}
		if times := free(search, random.IntN(offer.Horizon+1)); len(times) > 0 {
			o.book(search, pick(random, times), random)
		}
	}

	bookings.Outbox = nil // as if the mails had been sent
	o.State.Index()
}

// book makes an appointment. Its contact is not really encrypted.
func (o *testOffice) book(search booking.Search, at queue.Moment, random *rand.Rand) {
	n := len(o.State.Bookings.Bookings)
	id := booking.Token(fmt.Sprint("resident-", n)).ID()
	c := booking.BookByStaff{
		Booking: id,
		Service: search.Service,
		Also:    search.Also,
		People:  search.People,
		At:      at,
		Lang:    "pl",
		Contact: booking.Sealed{Key: string(id), Box: make([]byte, 100+random.IntN(100)), HasMail: true, HasName: true},
	}
	o.do(c)
	o.booked = append(o.booked, c)

	if n%10 == 0 {
		o.do(booking.WaitForEarlier{Booking: id, Wanted: true})
	}
}

// addScreens adds the screens and publishes the items. A third of the items are shown everywhere,
// and the others in their own unit.
func (o *testOffice) addScreens(random *rand.Rand) {
	units := o.plan().Units
	for n := range usualScreens * int(o.size) {
		screen := signage.Screen{ID: signage.ScreenID(fmt.Sprint("screen-", n)), Panel: signage.UsualPanel}
		screen.Settings = signage.Settings{Unit: units[n%len(units)].ID, Layout: signage.ContentAlone}
		if o.shape == uneven {
			screen.Settings.Unit = pick(random, units).ID
			screen.Panel.Distance = pick(random, signage.Distances())
		}
		o.State.Signage.Screens = append(o.State.Signage.Screens, screen)
		computer := machines.Machine{ID: machines.ID(screen.ID), Name: fmt.Sprint("Ekran ", n+1), Role: machines.Hall}
		o.State.Machines.Machines = append(o.State.Machines.Machines, computer)
	}

	for n := range usualItems * int(o.size) {
		unit := pick(random, units).ID
		edition := signage.Edition{Audience: signage.Audience{Units: []plan.UnitID{unit}}}
		if n%3 == 0 {
			edition.Audience = signage.Audience{Everywhere: true}
		}
		if o.shape == uneven && n%2 == 0 {
			edition.Schedule.Parts = []signage.DayPart{{From: calendar.TimeOfDay(random.IntN(14) * 60), To: 18 * 60}}
		}
		edition.Content = signage.Content{
			Kind:  signage.Notice,
			Title: signage.Text{PL: fmt.Sprint("Ogłoszenie ", n+1)},
			Text:  signage.Text{PL: "Z powodu remontu sieci nie będzie wody przy ulicy Długiej. Przepraszamy za utrudnienia."},
		}
		ref := signage.Ref{Item: signage.ItemID(fmt.Sprint("item-", n))}
		o.do(signage.SaveItem{Ref: ref, Unit: unit, Edition: edition, Phase: signage.Published})
	}
}

func pick[T any](random *rand.Rand, list []T) T { return list[random.IntN(len(list))] }
