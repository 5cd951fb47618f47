package guidance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	hallflow "okienko/apps/hall/flow"
	kioskflow "okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/public"
	"okienko/office/queue"
)

var (
	zone   = time.UTC
	monday = calendar.Date{Year: 2026, Month: time.November, Day: 23}
)

// The opening hours, in minutes after midnight. The day is short, so that most of it is near
// closing time.
const (
	opens  = 13 * 60
	closes = 15 * 60
)

// The kiosk's tiles, by their position in its menu.
const (
	cardsTile = 0
	mapsTile  = 1
)

// mapsDesk is the only desk for the service "maps".
const mapsDesk = "d3"

// moment returns the time that is the given number of minutes after midnight on day d.
func moment(d calendar.Date, minutes int) queue.Moment {
	return queue.At(time.Date(d.Year, d.Month, d.Day, 0, minutes, 0, 0, zone))
}

// officePlan returns an office with two services. "cards" has two desks on the ground floor. "maps"
// has one desk upstairs, and can be booked.
func officePlan() plan.Plan {
	name := func(s string) plan.Names { return plan.Names{PL: s, EN: s} }
	var week calendar.Week
	for day := time.Monday; day <= time.Friday; day++ {
		week[day] = calendar.Span{From: opens, To: closes}
	}
	desk := func(no int, department plan.DepartmentID, room, floor string, service plan.ServiceID) plan.Desk {
		return plan.Desk{
			ID: plan.DeskID(fmt.Sprint("d", no)), Number: no, Department: department, Room: room, Floor: name(floor),
			Halls: []plan.HallID{"hall"}, Services: []plan.ServiceID{service},
		}
	}

	return plan.Plan{
		Revision: 1, Name: name("Town hall"), Zone: zone.String(), StatusAddress: "https://queue.example/t/",
		Hours: calendar.Calendar{Week: week}, Rules: plan.Rules{AssumeArrival: true},
		Sites:       []plan.Site{{ID: "main", Name: name("Main"), Address: "1 Market Square"}, {ID: "annex", Name: name("Annex"), Address: "9 Mill Lane"}},
		Halls:       []plan.Hall{{ID: "hall", Site: "main", Name: name("Hall")}},
		Departments: []plan.Department{{ID: "citizens", Site: "main", Name: name("Citizens")}, {ID: "land", Site: "main", Name: name("Land")}},
		Series:      []plan.Series{{Letters: "A", First: 1, Last: 999}, {Letters: "B", First: 1, Last: 999}},
		Services: []plan.Service{
			{ID: "cards", Department: "citizens", Name: name("Identity cards"), Series: "A", Minutes: 10},
			{ID: "maps", Department: "land", Name: name("Maps"), Series: "B", Minutes: 15},
		},
		Desks:        []plan.Desk{desk(1, "citizens", "3", "0", "cards"), desk(2, "citizens", "3", "0", "cards"), desk(3, "land", "104", "1", "maps")},
		Menu:         []plan.MenuItem{{Service: "cards"}, {Service: "maps"}},
		Appointments: []plan.Offer{{ID: "maps", Services: []plan.ServiceID{"maps"}, Hours: week, Minutes: 30, WalkIn: plan.None}},
	}
}

// town is the office's state together with the channels through which residents see it: the hall,
// the phone and the kiosk. All texts are read in English.
type town struct {
	*office.State
	now        queue.Moment
	level      int // the feature level of the rules
	random     *rand.Rand
	seq        uint64 // the number of commands applied
	touchCount int    // touches at the kiosk, each of which needs a new ID
	failures   []string

	hall            hallflow.Model
	publishedSeq    uint64   // the value of seq when the hall was last updated
	announcements   []string // everything that the hall's loudspeaker has said
	speaksOnlyCalls bool     // simulates a defective hall, to test the simulation itself

	live public.Live // what the web program knows
}

func newTown(seed uint64, level int) *town {
	t := &town{
		State:  office.New(),
		now:    moment(monday, 8*60),
		level:  level,
		random: rand.New(rand.NewPCG(seed, 47)),
	}
	t.Machines.Level = level
	t.hall = hallflow.New(hallflow.Config{Hall: "hall", Lang: "en", Layout: hallflow.WholeHall, Zone: zone, Width: 1920, Height: 1080})
	t.updateHall(hallflow.VoicesFound{Languages: []string{"en"}})

	t.mustDo(queue.AdoptPlan{Plan: officePlan()})
	t.mustDo(booking.SetZone{Zone: booking.ZoneOf(zone, t.now)})
	t.mustDo(booking.SetMailServer{Server: booking.MailServer{Address: "mail.example:587", From: "office@example.org"}})
	t.mustDo(booking.SetSMSAccount{Account: booking.SMSAccount{Token: sealed("token"), Country: "48", Daily: 500}})
	return t
}

// sealed returns a stand-in for an encrypted contact or token.
func sealed(name string) booking.Sealed {
	return booking.Sealed{Key: booking.Digest(name), Box: []byte("sealed")}
}

// failf records a failure of the given kind, with the simulated time.
func (t *town) failf(kind, format string, values ...any) {
	t.failures = append(t.failures, t.now.Time().In(zone).Format("Mon 15:04 ")+kind+": "+fmt.Sprintf(format, values...))
}

// do applies a command now. Like a member, it refuses a command that needs a higher feature level.
func (t *town) do(c office.Command) office.Answer {
	if office.Needs(c) > t.level {
		return office.Answer{Refusal: &queue.Refusal{Code: queue.NeedsUpdate}}
	}
	t.seq++
	return t.Apply(office.Envelope{At: t.now, Client: "town", Seq: t.seq, Level: t.level, Command: c}).Answer
}

func (t *town) mustDo(c office.Command) {
	if r := t.do(c).Refusal; r != nil {
		panic(fmt.Sprintf("%s is refused: %+v", c.Kind(), *r))
	}
}

// replan adopts a changed copy of the current plan.
func (t *town) replan(change func(*plan.Plan)) {
	p := edit.Clone(t.Queue.Plan)
	p.Revision++
	change(&p)
	t.mustDo(queue.AdoptPlan{Plan: p})
}

// percent returns true in n of 100 calls.
func (t *town) percent(n int) bool { return t.random.IntN(100) < n }

// randomMinutesAhead returns a time between from and to minutes after now, both included.
func (t *town) randomMinutesAhead(from, to int) queue.Moment {
	return t.now.Add(time.Duration(from+t.random.IntN(to-from+1)) * time.Minute)
}

// refresh brings the hall and the web pages up to date.
func (t *town) refresh() {
	t.refreshHall()
	f := forecast.Of(&t.Queue, t.now)
	t.live = public.Read(t.State, t.now).With(&f)
}

// refreshHall fires the office's timer if it is due, and brings the hall up to date.
func (t *town) refreshHall() {
	if due, some := t.NextTimer(); some && due <= t.now {
		t.do(queue.PassTime{})
	}
	if t.publishedSeq != t.seq { // a display gets an update only after a command
		t.updateHall(feed.Update{State: t.State, Now: t.now})
	}
	t.publishedSeq = t.seq
	t.updateHall(feed.Tick{Now: t.now})
}

// localize returns the non-empty texts in English, joined by " / ".
func localize(texts ...phrase.Text) string {
	var all []string
	for _, text := range slices.DeleteFunc(slices.Clone(texts), phrase.Text.Empty) {
		all = append(all, strings.ReplaceAll(i18n.Localize("en", text), "\u00a0", " "))
	}
	return strings.Join(all, " / ")
}

func containsAny(text string, parts ...string) bool {
	return slices.ContainsFunc(parts, func(part string) bool { return strings.Contains(text, part) })
}

// phonePage returns the data and the text of a ticket's web page.
func (t *town) phonePage(id queue.TicketID) (public.Ticket, string) {
	key := public.KeyOf(id)
	i := slices.IndexFunc(t.live.Tickets, func(one public.Ticket) bool { return one.Key == key })
	if i < 0 {
		return public.Ticket{}, localize(phrase.T("kiosk.place_ended"))
	}
	return t.live.Tickets[i], localize(queuetext.Standing(&t.live.Tickets[i], "en", zone)...)
}

// boardText returns what the hall's board says about a ticket number, or "" if it does not show it.
func (t *town) boardText(number string) string {
	b := t.hall.Board()
	if slices.Contains(b.Greeting.Dropped, number) {
		return localize(phrase.T("hall.dropped"))
	}
	if slices.Contains(b.CallAgain, number) {
		return localize(phrase.T("hall.again"))
	}
	for _, c := range b.Calls {
		if c.Number == number {
			return localize(c.Sign, c.Note, c.Directions)
		}
	}
	return ""
}

// queueLine returns the notes that the hall shows for the queue of a ticket number.
func (t *town) queueLine(number string) (parts []string) {
	for _, q := range t.hall.Board().Queues {
		if strings.Contains(q.Letters, number[:1]) {
			for _, note := range q.Notes {
				parts = append(parts, localize(note))
			}
		}
	}
	return parts
}

// kioskSession is one resident's use of the kiosk.
type kioskSession struct {
	kiosktest.Kiosk
	town *town
}

// useKiosk starts a kiosk with the current state, and switches it to English.
func (t *town) useKiosk() *kioskSession {
	cfg := kiosktest.Machines()[0].Config
	cfg.Kiosk = ""
	cfg.Zone = zone

	k := &kioskSession{
		Kiosk: kiosktest.Kiosk{Model: kioskflow.New(cfg), Office: t.State, Now: t.now},
		town:  t,
	}
	k.Send(feed.Contact{Current: true})
	k.Send(feed.Update{State: t.State, Now: t.now, Jump: true})
	k.press("lang:en")
	return k
}

// press touches an item, and applies the commands that the kiosk then sends. It returns false if
// the item is missing or disabled.
func (k *kioskSession) press(id string) bool {
	if it, shown := k.Screen().Item(id); !shown || it.Off {
		return false
	}

	k.Wait(time.Second)
	k.town.touchCount++
	sent := len(k.Sent)
	k.Send(kioskflow.Touched{ID: id, Now: k.Now, NewID: kiosktest.ID(k.town.touchCount)})

	for _, send := range k.Sent[sent:] {
		answer := k.town.do(send.Command)
		k.Send(feed.Answered{Tag: send.Tag, Answer: answer})
		k.SendEvents(answer.Events...)
	}
	return true
}

// scan shows a paper to the kiosk's scanner, and returns the message on the screen.
func (k *kioskSession) scan(paper kioskflow.Printout) string {
	k.Send(kioskflow.Scanned{Text: paper.Address, Now: k.Now})
	it, _ := k.Screen().Item("message")
	return localize(append([]phrase.Text{it.Label}, it.Detail...)...)
}
