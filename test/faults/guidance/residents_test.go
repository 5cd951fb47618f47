package guidance

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	kioskflow "okienko/apps/kiosk/flow"
	"okienko/office/plan"
	"okienko/office/queue"
)

// The kinds of failure.
const (
	stranded      = "stranded"
	lostTurn      = "lost a turn"
	closedDoor    = "sent to a closed door"
	toldTwoThings = "told two things"
	toldTooLate   = "told too late"
	needForgotten = "a need is forgotten"
	heardNothing  = "heard nothing"
	blamed        = "counted as a no-show"
)

// channel is the way in which a resident follows their ticket.
type channel int

const (
	byBoard channel = iota // watches the hall's board
	byPhone                // reads the ticket's web page
	byEar                  // cannot see, and listens to the hall's loudspeaker and the kiosk's speech
)

// outcome is how a resident's day has ended.
type outcome int

const (
	stillWaiting outcome = iota
	wasServed
	wentHome // without being served
)

// resident holds a ticket, and does what the texts about it say.
//
// A resident waits until a text sends them to a desk (arrivesAt) or to ask staff (isAskingStaff).
// If the desk has moved on when they get there, or after an errand to the cashier, they wait again
// and are unsure. An unsure resident without a phone scans their paper at the kiosk.
type resident struct {
	id            queue.TicketID
	paper         kioskflow.Printout
	service       plan.ServiceID
	channel       channel
	waitsForClerk bool // the paper names no room, because a clerk is to come to the resident

	// Only for the channel byEar.
	heardUpTo int    // how many of the town's announcements are past
	heard     string // what the kiosk said, and on a quiet day also the hall's announcements since

	outcome       outcome
	awayUntil     queue.Moment // the end of an errand, during which they notice nothing
	arrivesAt     queue.Moment // when they reach the desk that has called, or zero
	isUnsure      bool
	isAskingStaff bool
	idleSince     queue.Moment // since when they have waited although a clerk had nothing to do
}

func (r *resident) hasReachedDesk(now queue.Moment) bool {
	return r.arrivesAt != 0 && now >= r.arrivesAt
}

// walkIn lets a new resident take a ticket. It returns nil if the kiosk gives none.
func (w *week) walkIn(tile int, needs ...queue.Need) *resident {
	kiosk := w.useKiosk()
	if !kiosk.press(fmt.Sprint("tile:", tile)) {
		return nil
	}
	for _, need := range needs {
		kiosk.press("needs")
		kiosk.press("need:" + string(need))
	}
	kiosk.press("take")
	if len(kiosk.Prints) == 0 {
		return nil
	}

	printed := kiosk.Prints[0]
	r := &resident{
		id:        printed.Ticket,
		paper:     printed.Printout,
		service:   w.Queue.Plan.Menu[tile].Service,
		heardUpTo: len(w.announcements),
	}
	switch {
	case w.percent(50):
		r.channel = byPhone
	case len(w.residents)%2 == 0:
		r.channel = byEar
		kiosk.InstallVoices("en")
		kiosk.PlugHeadphones(true)
		kiosk.Press(kioskflow.Help)
		r.heard = kiosk.Heard()
	}

	r.waitsForClerk = !strings.Contains(strings.ToLower(localize(r.paper.Where...)), "room")
	if len(needs) > 0 && r.service == "cards" && r.waitsForClerk {
		w.failf(needForgotten, "the paper of %s hides a room on the ground floor", r.paper.Number)
	}
	w.residents = append(w.residents, r)
	return r
}

// harmlessQueueNote matches the parts of the hall's queue line that would not make a waiting
// resident leave, such as "break" or "running late". The phone need not repeat them.
var harmlessQueueNote = regexp.MustCompile(`break|^no one serving$|^running late$|new tickets|^tickets from|^we may run out of time$|^ask `)

// compareChannels checks that the phone, kiosk and hall tell a resident the same, and in time.
func (w *week) compareChannels(r *resident) {
	number := r.paper.Number
	page, phone := w.phonePage(r.id)
	board := w.boardText(number)
	queueLine := w.queueLine(number)
	phoneSaysNo := strings.Contains(phone, "will not call you today")

	if w.percent(5) {
		headline, _, _ := strings.Cut(phone, " / ")
		if kiosk := w.useKiosk().scan(r.paper); !strings.HasPrefix(kiosk, headline) {
			w.failf(toldTwoThings, "%s reads %q on the phone and %q at the kiosk", number, phone, kiosk)
		}
	}
	if r.waitsForClerk && strings.Contains(strings.ToLower(board+phone), "room") {
		w.failf(needForgotten, "%s was to stay, and reads %q and %q", number, board, phone)
	}

	// The hall and the phone must agree on whether the ticket will be called today.
	isWaiting := page.Phase == queue.Waiting
	hallSaysNo := strings.Contains(board, "will not call") || slices.Contains(queueLine, "no more calls today")
	mustAgree := isWaiting || hallSaysNo && page.Phase.Live()
	if mustAgree && hallSaysNo != phoneSaysNo {
		w.failf(toldTwoThings, "%s reads %q on the phone and %q %q in the hall", number, phone, board, queueLine)
	}
	for _, part := range queueLine {
		isOnPhone := strings.Contains(strings.ToLower(phone), strings.ToLower(part))
		if isWaiting && !phoneSaysNo && !harmlessQueueNote.MatchString(part) && !isOnPhone {
			w.failf(lostTurn, "the hall tells %s %q, and the phone %q", number, part, phone)
		}
	}

	// The phone must warn of a wait past closing time, and say when the last clerk has left.
	closing := w.Queue.Day.Closes
	latestCall := w.now.Add(time.Duration(page.Wait.To) * time.Minute)
	if page.Wait.To > 0 && latestCall > closing && !strings.Contains(phone, "may not reach you") {
		w.failf(toldTooLate, "%s is promised a call after closing: %q", number, phone)
	}
	ticket, _ := w.Queue.Ticket(r.id)
	isUnserved := ticket.Live() || ticket.Dropped()
	if isUnserved && w.now >= closing && !w.isAttended(r.service) && !phoneSaysNo {
		w.failf(toldTooLate, "the last desk is left, and %s reads %q", number, phone)
	}
}

// readChannel returns the text that a resident reads or hears now. If the resident has gone to the
// kiosk for it, it also returns that session, and otherwise nil.
func (w *week) readChannel(r *resident) (text string, kiosk *kioskSession) {
	switch r.channel {
	case byPhone:
		_, text = w.phonePage(r.id)
	case byBoard:
		text = w.boardText(r.paper.Number) + " " + strings.Join(w.queueLine(r.paper.Number), " ")
	case byEar:
		text = w.listen(r)
	}

	if r.isUnsure && r.channel != byPhone {
		kiosk = w.useKiosk()
		text = kiosk.scan(r.paper)
	}
	return text, kiosk
}

// obey lets a resident read their channel, and do what the text says.
func (w *week) obey(r *resident) {
	text, kiosk := w.readChannel(r)
	r.isUnsure = false

	says := func(parts ...string) bool { return containsAny(text, parts...) }
	isCall := says("Go to", "We called you", "room", "Room", "tay where you are", "we are coming") && !says("Ahead", "ahead", "next")
	switch {
	case says("will not call", "no more calls", "will call nobody else"):
		r.outcome = wentHome
		if r.channel == byEar {
			w.events[sentHomeByEar]++
		}
		w.events[sentHome]++

	case says("may not reach you") && w.percent(3):
		answer := w.do(queue.GiveUpOnline{Ticket: r.id})
		if answer.Refusal == nil {
			r.outcome = wentHome
		}
		w.refresh()

	case says("“I am back”"):
		accepted := w.reportBack(r, kiosk)
		if !accepted {
			w.failf(stranded, "%s cannot do what %q says", r.paper.Number, text)
		}
		w.events[reportedBack]++
		w.refresh()

	case says("Not served?", "When you are back", "Come back to desk", "Come back to room", "put you back", "ask a member of staff"):
		r.isAskingStaff = true

	case says("Thank you for your visit", "no longer valid"):
		r.outcome = wentHome
		w.failf(lostTurn, "%s was not served, and reads %q", r.paper.Number, text)

	case isCall && r.arrivesAt == 0:
		r.arrivesAt = w.randomMinutesAhead(1, 3)
	}
}

// reportBack presses "I am back" at the kiosk, or on the phone if kiosk is nil, and reports whether
// that was possible.
func (w *week) reportBack(r *resident, kiosk *kioskSession) bool {
	if kiosk != nil {
		return kiosk.press("back-again")
	}
	return w.do(queue.ReportBack{Ticket: r.id}).Refusal == nil
}

// playResident plays one minute of a resident's wait.
func (w *week) playResident(r *resident) {
	if r.outcome != stillWaiting || w.now < r.awayUntil {
		r.heardUpTo = len(w.announcements) // they miss what is said meanwhile
		return
	}

	ticket, _ := w.Queue.Ticket(r.id)
	if r.hasReachedDesk(w.now) && !ticket.InHand() { // the desk has moved on
		r.arrivesAt = 0
		r.isUnsure = true
	}
	w.compareChannels(r)
	if r.arrivesAt == 0 && !r.isAskingStaff {
		w.obey(r)
	}

	// A resident who waits for long while a clerk has nobody to call is stranded.
	if ticket.InHand() || r.outcome == wentHome || !w.hasIdleClerk(r.service) {
		r.idleSince = w.now
		return
	}
	r.idleSince = cmp.Or(r.idleSince, w.now)
	if w.now.Since(r.idleSince) > 20*time.Minute {
		_, text := w.phonePage(r.id)
		w.failf(stranded, "%s has waited 20 minutes beside an idle desk, and reads %q", r.paper.Number, text)
		r.outcome = wentHome
	}
}
