package answers

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	desk "okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	kiosk "okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/mail"
	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// mixedTown is a town in which anything may happen to three services: one on the ground floor, one
// upstairs, and one with two desks, of which the second is upstairs in some towns.
type mixedTown struct {
	*town
	window    plan.DeskID // the desk whose window is watched
	addresses map[queue.TicketID]queue.Address
	booked    []booking.Token // appointments whose holders have not come yet
	movedOut  map[plan.ServiceID]bool
	seen      map[string]int // what has happened, so that a run cannot pass by doing nothing
	story     []string       // the steps, for the report of a failure
}

var (
	mixedServices = []plan.ServiceID{"dowody", "usc", "podatki"} // in the order of the kiosk's tiles
	mixedDesks    = []plan.DeskID{"d1", "d2", "d3", "d4"}
)

func newMixedTown(t *testing.T, seed uint64, seen map[string]int) *mixedTown {
	r := rand.New(rand.NewPCG(seed, 107))
	p := kiosktest.Plan()
	if r.IntN(2) == 0 {
		p.Desks[2].Room, p.Desks[2].Floor = "13", p.Desks[3].Floor
	}
	for i := range mixedServices { // each of the three departments helps the next
		p.Departments[i].Helps = []plan.Help{{Department: p.Departments[(i+1)%3].ID, After: 5}}
	}
	p.Appointments = []plan.Offer{{ID: "visits", Services: mixedServices, Hours: p.Hours.Week, Minutes: 15, Places: 1}}

	s := office.New()
	s.Machines.Level = office.Level
	o := &mixedTown{
		town: &town{t: t, random: r}, seen: seen,
		addresses: make(map[queue.TicketID]queue.Address), movedOut: make(map[plan.ServiceID]bool),
	}
	o.Desk = &desktest.Desk{Office: s, Now: kiosktest.Morning, Model: desk.New(desk.Config{Zone: kiosktest.Zone, Machine: "desk-1"})}
	o.Send(feed.Contact{Current: true})
	o.must(queue.AdoptPlan{Plan: p})
	zone := booking.ZoneOf(kiosktest.Zone, o.Now)
	zone.Name = p.Zone
	o.must(booking.SetZone{Zone: zone})
	day, _ := queue.PlannedDay(&s.Queue.Plan, o.today(), kiosktest.Zone)
	o.must(day)

	o.window = oneOf(r, mixedDesks[2:])
	for _, id := range mixedDesks {
		if id != o.window {
			o.must(queue.TakeDesk{Desk: id, Clerk: "clerk " + string(id)})
		}
	}
	o.SignIn(o.window)
	return o
}

func oneOf[T any](r *rand.Rand, all []T) T { return all[r.IntN(len(all))] }

func (o *mixedTown) today() calendar.Date { return calendar.DateOf(o.Now.Time(), kiosktest.Zone) }

func (o *mixedTown) note(format string, values ...any) {
	o.story = append(o.story, o.Now.Time().In(kiosktest.Zone).Format("15:04 ")+fmt.Sprintf(format, values...))
}

// try gives a command that the office may refuse, and reports whether it was accepted.
func (o *mixedTown) try(c office.Command) bool {
	isAccepted := o.Do(c).Refusal == nil
	if isAccepted {
		o.note("%s %+v", c.Kind(), c)
	}
	return isAccepted
}

// step lets some minutes pass, and one thing happen.
func (o *mixedTown) step() {
	o.pass(time.Duration(1+o.random.IntN(5)) * time.Minute)
	oneOf(o.random, []func(){
		o.walkIn, o.walkIn, o.walkInOffline, o.bookVisit, o.bookVisit, o.checkIn, o.checkIn, o.call, o.call, o.transfer,
		o.changeStaff, o.changeStaff, o.changeCalendar,
	})()
}

func (o *mixedTown) someNeeds() (needs []queue.Need) {
	for i, need := range []queue.Need{queue.GroundFloor, queue.TimeToWalk, queue.FetchMe} {
		if o.random.IntN(2+2*i) == 0 {
			needs = append(needs, need)
		}
	}
	return needs
}

func (o *mixedTown) somebodyWaiting() (queue.Ticket, bool) {
	waiting := slices.DeleteFunc(slices.Clone(o.Office.Queue.Tickets), func(t queue.Ticket) bool { return t.Phase != queue.Waiting })
	if len(waiting) == 0 {
		return queue.Ticket{}, false
	}
	return oneOf(o.random, waiting), true
}

// simplyWaits reports whether a ticket's holder is told to wait, and not where to ask or when to return.
func (o *mixedTown) simplyWaits(t queue.Ticket) bool {
	f := forecast.Of(&o.Office.Queue, o.Now)
	page := public.Ask(&o.Office.Queue, &f, o.Now).Standing(t).With(&f, o.Now)
	return page.Step() == public.StepWait && !page.Advice.Given()
}

// takeWithNeeds states needs on the kiosk's screen before a ticket, and takes the ticket. It returns
// what screen and paper say, and no ticket if the kiosk refuses.
func (o *mixedTown) takeWithNeeds(k *kiosktest.Kiosk, needs []queue.Need) (queue.TicketID, channels) {
	if len(needs) > 0 {
		k.Touch("needs")
	}
	for _, need := range needs {
		k.Touch("need:" + string(need))
	}
	if take, isOffered := k.Screen().Item("take"); !isOffered || take.Off {
		return "", nil
	}

	// The ticket is taken by ear. Every kiosk of the test counts its identifiers from one, so the key brings its own.
	k.InstallVoices("pl")
	k.PlugHeadphones(true)
	k.Focus("take")
	k.Wait(time.Second)
	k.Heard()
	o.issued++
	random := kiosktest.ID(7000 + o.issued)
	k.Send(kiosk.KeyPressed{Key: kiosk.Select, Now: k.Now, NewID: random})
	k.Settle()
	o.Now = k.Now
	o.pass(0)
	if len(k.Prints) == 0 {
		return "", nil
	}

	printed := k.Prints[0]
	o.addresses[printed.Ticket] = queue.Address(queue.StatusCode(random))
	o.note("%s is taken for %s, with %v", printed.Printout.Number, printed.Printout.Service, needs)
	screen, _ := kioskItem(k, "where")
	said := channels{"kiosk": screen, "paper": words(printed.Printout.Where...)}
	if heard := k.Heard(); readWay(heard).stays != readWay(screen).stays || readWay(screen).stays && strings.Contains(heard, "pokój") {
		o.t.Errorf("the kiosk shows %q, and says %q", screen, heard)
	}
	return printed.Ticket, said
}

func (o *mixedTown) walkIn() {
	k := o.atKiosk()
	k.Touch("tile:" + strconv.Itoa(o.random.IntN(len(mixedServices))))
	if w, isTold := o.compareWaiting(o.takeWithNeeds(k, o.someNeeds())); isTold {
		o.count("walk-in", w)
	}
}

// walkInOffline takes a ticket without contact with the office. It respects needs like any other.
func (o *mixedTown) walkInOffline() {
	k := o.atKiosk()
	k.GrantOfflineNumbers(5, "A", "B", "C")
	k.Send(feed.Contact{})
	tile := o.random.IntN(len(mixedServices))
	k.Touch("tile:" + strconv.Itoa(tile))
	needs := o.someNeeds()
	id, said := o.takeWithNeeds(k, needs)
	if id == "" {
		return
	}
	o.seen["offline ticket"]++
	if w := o.agreeOnWay("an offline ticket", "paper", said); !w.stays && len(w.rooms) == 0 {
		o.t.Errorf("an offline ticket says %q, want a room or the advice to stay", said["paper"])
	}
	o.checkNeedsAreMet(queue.Ticket{Service: mixedServices[tile], Needs: needs}, said)
}

// bookVisit books a time within the next hour, at times for a family or at a chosen desk.
func (o *mixedTown) bookVisit() {
	o.issued++
	token := booking.Token(fmt.Sprint("visit ", o.issued))
	at := o.Now.Time().Add(time.Duration(15+o.random.IntN(45)) * time.Minute).Truncate(15 * time.Minute)
	c := booking.BookByStaff{Booking: token.ID(), Service: oneOf(o.random, mixedServices), At: queue.At(at), Lang: "pl", Needs: o.someNeeds()}
	if o.random.IntN(4) == 0 {
		c.People = 2
	}
	if c.Service == "dowody" && o.random.IntN(2) == 0 {
		c.Desk = oneOf(o.random, mixedDesks[1:3])
	}
	if o.try(c) {
		o.booked = append(o.booked, token)
		o.checkMail(token)
	}
}

// checkMail checks that a mail hides the needs, and has the note about the ground floor if it names a room upstairs.
func (o *mixedTown) checkMail(token booking.Token) {
	letter := mail.DraftOf(booking.Mail{Kind: booking.ReminderMail, Booking: token.ID()}, &o.Office.Bookings, &o.Office.Queue, o.Now)
	to := booking.Contact{Mail: "resident@example.org"}
	text := letter.Compose(to).Text
	letter.Booking.Needs = nil
	if without := letter.Compose(to).Text; text != without {
		o.t.Errorf("the mail says %q, and without needs %q", text, without)
	}

	hasNote := strings.Contains(strings.Join(strings.Fields(text), " "), "obsługę na parterze")
	if hasNote {
		o.seen["mail with the note"]++
	}
	if w := readWay(text); w.upstairs && !hasNote || len(w.rooms) > 0 && !w.upstairs && hasNote {
		o.t.Errorf("the note about the ground floor does not fit the room in %q", text)
	}
}

func (o *mixedTown) checkIn() {
	if len(o.booked) == 0 {
		return
	}
	token := o.booked[0]
	o.booked = o.booked[1:]
	b, _ := o.Office.Bookings.Booking(token.ID())
	k := o.atKiosk()
	k.ScanCode(token)
	if _, isDue := k.Screen().Item("take"); !isDue {
		return
	}

	before, _ := kioskItem(k, "where")
	id, said := o.takeWithNeeds(k, nil)
	if w, isTold := o.compareWaiting(id, said); isTold {
		o.count("check-in", w)
		if before != "" {
			t, _ := o.Office.Queue.Ticket(id)
			t.Needs = b.Needs
			o.checkNeedsAreMet(t, channels{"screen before the ticket": before})
		}
	}
}

// call lets a desk, most often the watched one, finish its visit and call somebody.
func (o *mixedTown) call() {
	at := oneOf(o.random, append([]plan.DeskID{o.window, o.window}, mixedDesks...))
	o.free(at)
	display := o.hall()
	if !o.try(queue.CallNext{Desk: at}) {
		return
	}
	i := slices.IndexFunc(o.Office.Queue.Tickets, func(t queue.Ticket) bool { return t.InHand() && t.Desk == at })
	t := o.Office.Queue.Tickets[i]
	if !o.Office.Queue.Offers(at, t.Service) {
		o.seen["called by a helper"]++
	}

	_, spoken := o.hallCall(display, t.ID)
	var shown string
	for _, c := range o.hall().Board().Calls {
		if c.Number == t.Number() {
			shown = words(c.Sign, c.Note, c.Directions)
		}
	}
	o.compareCalled(t.ID, at, shown, spoken)
}

// transfer lets the watched desk call somebody, and send her on to any service, desk or clerk that it offers.
func (o *mixedTown) transfer() {
	o.free(o.window)
	if !o.try(queue.CallNext{Desk: o.window}) {
		return
	}
	t := o.TicketByNumber(o.Screen().Current.Number)
	o.Press(action.Transfer)
	o.Wait(time.Second)
	offered := slices.DeleteFunc(slices.Clone(o.Screen().Choices), func(c viewmodel.Choice) bool {
		service, _, _ := strings.Cut(c.ID, "/")
		return !slices.Contains(mixedServices, plan.ServiceID(service))
	})
	o.Send(desk.ChoiceTaken{ID: oneOf(o.random, offered).ID})
	o.Press(action.Accept)
	confirmation := words(o.Screen().StatusLine.Text)
	t, _ = o.Office.Queue.Ticket(t.ID)
	if t.Phase != queue.Waiting {
		o.Press(action.Cancel)
		return
	}

	o.note("%s is sent on: %s", t.Number(), confirmation)
	if w, isTold := o.compareWaiting(t.ID, nil); isTold {
		o.count("transfer", w)
		o.checkNeedsAreMet(t, channels{"desk's confirmation": confirmation})
		if readWay(confirmation).stays != w.stays {
			o.t.Errorf("%s stays: %t, and the desk says %q", t.Number(), w.stays, confirmation)
		}
	}
}

// changeStaff begins or ends a break, a stop, a shift or help, or keeps somebody for one desk.
func (o *mixedTown) changeStaff() {
	at, service := oneOf(o.random, mixedDesks), oneOf(o.random, mixedServices)
	helper := oneOf(o.random, o.Office.Queue.Plan.Departments[:3])
	soon := o.Now.Add(20 * time.Minute)
	commands := []office.Command{
		queue.BeginBreak{Desk: at, What: queue.Rest, Until: soon},
		queue.StopService{Service: service, Until: soon, Pause: o.random.IntN(2) == 0},
		queue.OpenOverflow{Department: helper.ID, Helps: helper.Helps[0].Department, On: true},
	}
	if at != o.window {
		o.Do(queue.StartServing{Desk: at})
		o.Do(queue.FinishServing{Desk: at})
		commands = append(commands, queue.LeaveDesk{Desk: at})
	}
	if t, found := o.somebodyWaiting(); found {
		commands = append(commands, queue.TransferTicket{Ticket: t.ID, Service: service, ToDesk: at})
	}
	o.try(oneOf(o.random, commands))
}

// changeCalendar moves a service or a desk, or lets a clerk be away, with or without a stand-in.
func (o *mixedTown) changeCalendar() {
	p := &o.Office.Queue.Plan
	ground, first := p.Desks[0].Floor, p.Desks[3].Floor
	service := plan.Subjects{Services: []plan.ServiceID{oneOf(o.random, mixedServices)}}
	oneDesk := plan.Subjects{Desks: []plan.DeskID{oneOf(o.random, mixedDesks)}}
	from := calendar.TimeOf(o.Now.Time().In(kiosktest.Zone)) + calendar.TimeOfDay(o.random.IntN(30))
	e := oneOf(o.random, []plan.CalendarEntry{
		{What: plan.OtherRoom, Who: service, Room: "9", Floor: ground},
		{What: plan.OtherRoom, Who: service, Room: "21", Floor: first},
		{What: plan.OtherRoom, Who: oneDesk, Room: "8", Floor: ground},
		{What: plan.OtherRoom, Who: oneDesk, Room: "22", Floor: first},
		{What: plan.OtherRoom, Who: service, Room: "31", Floor: first, Address: "Polna 7"},
		{What: plan.Away, Who: oneDesk, StandIns: []plan.DeskID{oneOf(o.random, mixedDesks)}},
		{What: plan.Away, Who: oneDesk, During: calendar.Span{From: from, To: from + 30}},
	})
	o.issued++
	e.ID, e.When = plan.EntryID(fmt.Sprint("entry-", o.issued)), calendar.Between(o.today(), o.today())
	if o.Do(queue.SaveEntry{Entry: e}).Refusal != nil {
		return
	}

	o.note("entry: %s of %v%v, room %q %s, hours %v, stand-ins %v", e.What, e.Who.Services, e.Who.Desks, e.Room, e.Address, e.During, e.StandIns)
	if e.Address != "" {
		o.movedOut[e.Who.Services[0]] = true
	}
	if c := o.Office.Queue.FollowCalendar(o.Now, kiosktest.Zone); c != nil {
		o.must(c)
	}
}

func (o *mixedTown) scanTicket(id queue.TicketID) string {
	k := o.atKiosk()
	k.Send(kiosk.Scanned{Text: o.Office.Queue.Plan.StatusPage() + string(o.addresses[id]), Now: k.Now})
	said, _ := kioskItem(k, "message")
	return said
}

var ticketsService = regexp.MustCompile(`(?s)<div id="about".*</main>`)

// phonePage returns the standing on a ticket's page, and the card about its service.
func (o *mixedTown) phonePage(id queue.TicketID) string {
	text := o.phone(id) + o.page("/t/"+queue.ShortCode(id), ticketsService)
	return strings.Join(strings.Fields(text), " ")
}

// paperCopy returns where a copy of a lost ticket sends its holder.
func (o *mixedTown) paperCopy(t queue.Ticket) string {
	k := o.atKiosk()
	k.SendEvents(queue.CopyRequested{Ticket: t.ID, Place: "k1"})
	return words(k.Prints[0].Printout.Where...)
}

// ticketCard returns what the watched desk would read out from a ticket's card.
func (o *mixedTown) ticketCard(id queue.TicketID) string {
	m, _ := desk.Update(o.Model, desk.MenuOpened{Ticket: id})
	told, _ := m.Screen().Card.Block("told")
	return words(told.Text)
}
