package changes

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"okienko/apps/kiosk/kiosktest"
	"okienko/apps/web/site"
	"okienko/internal/text/calendartext"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/test/kit/suite"
)

// Several times in a mixed day, this reads what kiosk, paper, hall, web and phone say about whether and
// when a service is open. It then tries it on a copy of the office, so the rules themselves are the judge.
func TestEveryChannelTellsWhetherAndWhenAServiceIsOpen(t *testing.T) {
	seen := &situations{}
	suite.EachSeed(t, suite.Count(12, 200), func(seed uint64) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			o := newMixedDay(t, seed, seen)
			for o.now() < o.moment(thursday, 16*60) && !t.Failed() {
				o.passUntil(o.now().Add(time.Duration(o.random.IntN(130)) * time.Minute))
				o.play()

				web := o.site(o.office)
				o.compareNewTickets(web)
				o.compareBuilding(web)
				o.compareWaiting(web)
				o.compareAppointments(web)
				o.compareFreeTimes(web)
			}
		})
	})

	for _, kind := range []string{
		"tickets later", "no more tickets", "tickets ended before closing", "nobody calls", "help is paused", "help calls",
		"an appointment is delayed", "an appointment is called off", "no new bookings", "interrupted",
	} {
		if suite.Whole() && !seen.has(kind) {
			t.Errorf("no seed has: %s", kind)
		}
	}
}

// situations records which cases the seeds have reached, so that no check is left idle unnoticed.
type situations struct{ kinds sync.Map }

func (s *situations) add(kind string) { s.kinds.Store(kind, true) }

func (s *situations) has(kind string) bool {
	_, found := s.kinds.Load(kind)
	return found
}

func (o *mixedDay) fail(channel, text, format string, args ...any) {
	o.t.Helper()
	o.t.Errorf("at %s the %s says %q, but %s", clockOf(o.now()), channel, text, fmt.Sprintf(format, args...))
}

// What residents read. The test reads words, so that it knows nothing of how they are made.
var (
	ticketsLater  = regexp.MustCompile(`(?i)(?:tickets from|tickets again at) (\d+:\d\d)`)
	ticketsOver   = regexp.MustCompile(`(?i)no new tickets today|no more tickets|no tickets left|not available today|not today|reopens on`)
	ticketsUntil  = regexp.MustCompile(`(?i)tickets (?:today )?until (\d+:\d\d)`)
	ticketsBarred = regexp.MustCompile(`(?i)tickets paused|by appointment only|only with priority|closed`)
	nobodyCalls   = regexp.MustCompile(`(?i)break until \d+:\d\d|a break now|no one (?:is )?serving|serving (?:begins at|from) \d+:\d\d|not call you today|no more calls today`)
	promisesCall  = regexp.MustCompile(`(?i)your turn is|you are next|call you shortly|usually \w+ \d+`)
	timedPause    = regexp.MustCompile(`(?i)break (?:until )?\d+:\d\d(?:–\d+:\d\d)?|serving begins at \d+:\d\d`)
)

const (
	mayCallEarlier = "We may call you earlier"
	notCalledToday = "We will not call you today"
)

// timeIn returns the time of day that a pattern's first group finds in a text.
func (o *mixedDay) timeIn(pattern *regexp.Regexp, text string) (queue.Moment, bool) {
	found := pattern.FindStringSubmatch(text)
	if found == nil {
		return 0, false
	}
	clock, _ := calendartext.ParseHours("0:00-" + found[1])
	return o.moment(thursday, clock.To), true
}

// ticketTimes returns the minutes from now on at which the rules would give a ticket for any of some
// services, if nobody did anything.
func (o *mixedDay) ticketTimes(services ...plan.Service) (all []queue.Moment) {
	for at := o.now(); at < o.moment(thursday, 22*60); at = at.Add(time.Minute) {
		if slices.ContainsFunc(services, func(s plan.Service) bool { return o.office.Queue.Refuses(s.ID, at) == nil }) {
			all = append(all, at)
		}
	}
	return all
}

// compareNewTickets checks what somebody without a ticket is told, and lets her try to take one.
func (o *mixedDay) compareNewTickets(web *site.Site) {
	refusal := o.refusalOf(o.newTicket(watchedService, queue.FromKiosk))
	if refusal != nil && refusal.Code == queue.TicketsEnded {
		o.seen.add("tickets ended before closing")
		if r := o.refusalOf(o.newTicket(watchedService, queue.FromClerk)); r != nil {
			o.t.Errorf("at %s the end of tickets binds a clerk too: %v", clockOf(o.now()), r)
		}
	}

	k := o.kiosk()
	tile := o.touchTile(k)
	told := map[string]string{"kiosk's tile": tile, "hall": o.hallRow(), "web": o.webRow(web)}
	if refusal != nil && tile != "" { // without a tile, the kiosk speaks of the whole building
		told["kiosk"] = messageOf(k)
	}
	for channel, text := range told {
		o.checkTicketTimes(channel, text, refusal)
	}
	o.checkServicePage(web)

	k.Touch("take")
	k.Settle()
	if isPrinted := len(k.Prints) > 0; isPrinted != (refusal == nil) {
		o.fail("kiosk", kioskWords(k, "en"), "the rules' refusal is %v", refusal)
	} else if isPrinted {
		o.comparePaper(k)
	}
}

// checkTicketTimes holds one channel's words about new tickets to the rules. Empty words promise nothing.
func (o *mixedDay) checkTicketTimes(channel, text string, refusal *queue.Refusal) {
	times := o.ticketTimes(o.service)
	isTooLate := refusal != nil && refusal.Code == queue.TooLate // by the queue's length, which ticketTimes ignores

	from, namesStart := o.timeIn(ticketsLater, text)
	if namesStart {
		o.seen.add("tickets later")
		if len(times) == 0 || times[0] != from {
			o.fail(channel, text, "tickets are given %s", spanOf(times))
		}
	}
	if ticketsOver.MatchString(text) {
		o.seen.add("no more tickets")
		if len(times) > 0 && !isTooLate {
			o.fail(channel, text, "tickets are given %s", spanOf(times))
		}
	}
	if until, namesEnd := o.timeIn(ticketsUntil, text); namesEnd && len(times) > 0 && times[len(times)-1].Add(time.Minute) != until {
		o.fail(channel, text, "tickets are given %s", spanOf(times))
	}

	refuses := namesStart || ticketsOver.MatchString(text) || ticketsBarred.MatchString(text)
	warns := refuses || nobodyCalls.MatchString(text) || strings.Contains(text, "run out of time")
	isRow := channel == "hall" || channel == "web"
	switch {
	case refuses && refusal == nil:
		o.fail(channel, text, "the rules give a ticket")
	case isRow && text != "" && refusal != nil && !warns:
		o.fail(channel, text, "the rules refuse a ticket: %v", refusal)
	}
}

func spanOf(times []queue.Moment) string {
	if len(times) == 0 {
		return "no more today"
	}
	return "from " + clockOf(times[0]) + " to " + clockOf(times[len(times)-1])
}

// compareBuilding checks what the channels say of the whole building: in the hall's greeting, above
// the web's queues, and on a kiosk that has no tiles.
func (o *mixedDay) compareBuilding(web *site.Site) {
	times := o.ticketTimes(o.office.Queue.Plan.Services...)
	givesNow := len(times) > 0 && times[0] == o.now()

	greeting := o.hallBoard().Greeting
	told := map[string]string{
		"hall's greeting": words("en", append(greeting.Lines, greeting.Title)...),
		"web":             textOf(calendarNotices.ReplaceAllString(aboveQueues.FindString(get(web, "", "en")), "")),
	}
	if k := o.kiosk(); !slices.ContainsFunc(k.Screen().Items, isTile) {
		told["kiosk"] = messageOf(k)
	}

	for channel, text := range told {
		text = opensAnotherDay.ReplaceAllString(text, "")
		from, namesStart := o.timeIn(ticketsLater, text)
		until, namesEnd := o.timeIn(latestTicket, text)
		switch {
		case namesStart && (len(times) == 0 || times[0] != from),
			namesEnd && (len(times) == 0 || times[len(times)-1].Add(time.Minute) != until),
			strings.Contains(text, "No new tickets today") && len(times) > 0,
			strings.Contains(text, "Closed now") && givesNow,
			strings.Contains(text, "Take a ticket") && !givesNow:
			o.fail(channel, text, "the building gives tickets %s", spanOf(times))
		}
	}
}

var (
	calendarNotices = regexp.MustCompile(`(?s)<ul class="differences">.*?</ul>`) // which may be about other days
	opensAnotherDay = regexp.MustCompile(`We open (tomorrow|on) .*`)
	aboveQueues     = regexp.MustCompile(`(?s)<div id="status">.*?<div id="offer">`)
	latestTicket    = regexp.MustCompile(`Tickets today until (\d+:\d\d) at the latest`)
)

var todayOnPage = regexp.MustCompile(`<dt>dziś</dt>.*?</div>`)

// checkServicePage holds today's row on the service's page to the rules. A pause is left to the page of queues.
func (o *mixedDay) checkServicePage(web *site.Site) {
	if _, isStopped := o.office.Queue.Stopped(watchedService, o.now()); isStopped {
		return
	}
	page := plain(get(web, "book/"+string(watchedService), "pl"))
	row := todayOnPage.FindString(page)
	tickets := ticketsIn(row)
	if until, namesEnd := o.timeIn(regexp.MustCompile(`bilety do (\d+:\d\d)`), row); namesEnd {
		tickets = firstSpan(row).Within(calendar.Span{To: o.office.Bookings.Zone.TimeOfDay(until)})
	}
	if strings.Contains(page, "<b>Trzeba umówić wizytę.") { // said once for all its days
		tickets = calendar.Span{}
	}

	opens, _ := o.office.Queue.HoursOf(watchedService) // tickets before opening are not in the row
	for at := max(o.now(), opens); at < o.moment(thursday, 22*60); at = at.Add(5 * time.Minute) {
		clock := o.office.Bookings.Zone.TimeOfDay(at)
		if refusal := o.office.Queue.Refuses(watchedService, at); (refusal == nil) != tickets.Holds(clock, clock+1) {
			o.fail("service's page", row, "the rules' refusal at %s is %v", clock, refusal)
			return
		}
	}
}

// comparePaper requires that a new ticket's paper names the same break as its holder's phone.
func (o *mixedDay) comparePaper(k *kiosktest.Kiosk) {
	printed := k.Prints[0]
	paper, phone := words("en", printed.Printout.Wait...), phoneWords(o.site(k.Office), printed.Ticket)
	if timedPause.FindString(paper) != timedPause.FindString(phone) && !strings.Contains(paper, "Not being called?") {
		o.fail("paper", paper, "the phone says %q", phone)
	}
}

// compareWaiting checks what the first and the last who wait are told, against what the desks can do.
func (o *mixedDay) compareWaiting(web *site.Site) {
	var waiting []queue.Ticket
	o.office.Queue.Live(func(t queue.Ticket) {
		if t.Phase == queue.Waiting && t.Service == watchedService {
			waiting = append(waiting, t)
		}
	})
	if len(waiting) > 2 {
		waiting = []queue.Ticket{waiting[0], waiting[len(waiting)-1]}
	}

	var ownAndStandIns []plan.DeskID // a calendar entry may name any desk as a stand-in
	for _, desk := range o.office.Queue.Plan.Desks {
		if desk.ID != helpingDesk {
			ownAndStandIns = append(ownAndStandIns, desk.ID)
		}
	}

	for _, t := range waiting {
		phone, scanner := phoneWords(web, t.ID), o.scan(t.ID)
		pause := nobodyCalls.FindString(phone)
		if pause != nobodyCalls.FindString(scanner) || strings.Contains(phone, "delay") != strings.Contains(scanner, "delay") {
			o.fail("phone", phone, "the kiosk's scanner says %q", scanner)
		}

		byOwnDesk, byHelper := o.isCalledBy(t.ID, o.now(), ownAndStandIns...), o.isCalledBy(t.ID, o.now(), helpingDesk)
		if byHelper {
			o.seen.add("help calls")
		}
		warnsOfCall := strings.Contains(phone, mayCallEarlier)
		if warnsOfCall != strings.Contains(scanner, mayCallEarlier) {
			o.fail("phone", phone, "the kiosk's scanner says %q", scanner)
		}
		if strings.Contains(phone, notCalledToday) && o.isCalledBy(t.ID, o.afterThreshold(), helpingDesk) {
			o.fail("phone", phone, "the helping desk calls %s once its help has begun", t.Number())
		}
		if pause != "" && !warnsOfCall {
			o.seen.add("nobody calls")
			if byOwnDesk || byHelper {
				o.fail("phone", phone, "its own desks call %s: %t, and the helping desk: %t", t.Number(), byOwnDesk, byHelper)
			}
		}
		isPromisedCall := strings.Contains(phone, "Your turn is") && pause == "" && t.Booked == 0
		if isPromisedCall && !byOwnDesk && !byHelper && !o.isCalledBy(t.ID, o.afterThreshold(), helpingDesk) {
			o.fail("phone", phone, "no desk calls %s", t.Number())
		}

		if o.office.Queue.IsInterrupted(watchedService) {
			o.seen.add("interrupted")
			if byOwnDesk || byHelper || promisesCall.MatchString(phone+scanner) {
				o.fail("phone", phone, "%s is interrupted; its own desks call it: %t, and the helping desk: %t", t.Number(), byOwnDesk, byHelper)
			}
		}

		isHelpAutomatic := len(o.office.Queue.Overflows) == 0 && !o.office.Queue.StandsIn(helpingDesk, watchedService)
		if strings.Contains(phone, "There may be a delay") && isHelpAutomatic {
			o.seen.add("help is paused")
			if byHelper {
				o.fail("phone", phone, "the helping desk calls %s by itself", t.Number())
			}
		}
	}
}

// afterThreshold returns a moment by which automatic help has begun for everybody who waits now.
func (o *mixedDay) afterThreshold() queue.Moment { return o.now().Add((helpAfter + 1) * time.Minute) }

// isCalledBy reports whether one of some desks would reach a ticket at a moment, if its visits took no time.
func (o *mixedDay) isCalledBy(id queue.TicketID, at queue.Moment, desks ...plan.DeskID) bool {
	s := officetest.Copy(o.office)
	for _, desk := range desks {
		if d, _ := s.Queue.Desk(desk); !d.Open() { // calling would end a break
			continue
		}
		for range s.Queue.CountWaiting() {
			kiosktest.Try(s, queue.StartServing{Desk: desk}, at)
			kiosktest.Try(s, queue.FinishServing{Desk: desk}, at)
			kiosktest.Try(s, queue.CallNext{Desk: desk}, at)
		}
	}
	t, _ := s.Queue.Ticket(id)
	return t.Phase != queue.Waiting
}

// compareAppointments lets the holder of each coming appointment read its page, and arrive on time.
func (o *mixedDay) compareAppointments(web *site.Site) {
	for _, holder := range o.holders {
		b, _ := o.office.Bookings.Booking(holder.ID())
		if b.Phase != booking.Booked || b.At < o.now() {
			continue
		}
		page := readPage(web, holder.Page(), "en")

		k := o.kioskAt(b.At)
		k.ScanCode(holder)
		atKiosk := kioskWords(k, "en")
		k.Touch("take")
		k.Settle()

		title, _, _ := strings.Cut(page, " – ")
		stands := strings.Contains(title, "is booked")
		if !stands {
			o.seen.add("an appointment is called off")
		}
		if stands && len(k.Prints) == 0 {
			o.fail("appointment's page", title, "at %s the kiosk says %q", clockOf(b.At), atKiosk)
		}
		if !stands && len(k.Prints) > 0 && b.Withdrawn {
			o.fail("appointment's page", title, "at %s the kiosk checks her in: %q", clockOf(b.At), atKiosk)
		}

		isDelayed := strings.Contains(page, "may be delayed")
		if isDelayed {
			o.seen.add("an appointment is delayed")
		}
		if stands && strings.Contains(atKiosk, "may be delayed") && !isDelayed {
			o.fail("appointment's page", "nothing of a delay", "at %s the kiosk says %q", clockOf(b.At), atKiosk)
		}
	}
}

var timeButton = regexp.MustCompile(`\b\d{13}\b`)

// compareFreeTimes requires that the rules accept the first and the last time that the web offers for today.
func (o *mixedDay) compareFreeTimes(web *site.Site) {
	var offered []queue.Moment
	for _, digits := range timeButton.FindAllString(get(web, "book/"+string(watchedService)+"/"+thursday.String(), "en"), -1) {
		millis, _ := strconv.ParseInt(digits, 10, 64)
		if at := queue.Moment(millis); o.office.Bookings.Zone.Date(at) == thursday && at > o.now() {
			offered = append(offered, at)
		}
	}
	closed := o.office.Queue.Days(o.now(), kiosktest.Zone).On(thursday).ClosedToBooking(watchedService)
	if closed.Valid() {
		o.seen.add("no new bookings")
	}

	for i, at := range offered {
		if clock := o.office.Bookings.Zone.TimeOfDay(at); closed.Holds(clock, clock+1) {
			o.fail("web", clockOf(at), "no new bookings are taken %s", closed)
		}
		if i > 0 && i < len(offered)-1 {
			continue
		}
		c := booking.BookByStaff{Booking: token.ID(), Service: watchedService, At: at, Lang: "en"}
		if refusal := o.refusalOf(c); refusal != nil {
			o.fail("web", clockOf(at), "the rules refuse that time: %v", refusal)
		}
	}
}
