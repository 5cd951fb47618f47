package sim

import (
	"context"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"okienko/cluster"
	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/wire"
)

// window is a client on a computer, with or without a simulated user. It saves every state and
// answer that it receives, and checks them against the ledger, the simulation's reference copy of
// the log. A window may get an entry before the ledger does, so what it has received waits in
// unverified and answers until the ledger has caught up.
type window struct {
	*computer
	desk      plan.DeskID // only for a clerk
	hasNoUser bool        // it sends only the commands that the simulation gives it
	random    *rand.Rand  // owned by the user's goroutine, if there is one

	identity   *cluster.Identity
	client     *cluster.Client
	cancel     context.CancelFunc
	goroutines sync.WaitGroup // the goroutines of an open window

	mu          sync.Mutex // guards what follows
	run         int        // incremented for each new client
	shown       seenState  // the last checked state
	index       uint64     // that state's index in the log
	contact     feed.Contact
	incarnation incarnation      // of its newest state
	register    machines.State   // from its newest state; only in a manager's window
	unverified  []seenState      // states that the ledger did not know yet
	answers     []receivedAnswer // answers not yet found in the log
}

// seenState is a state that a window had.
type seenState struct {
	run         int // the window's run at the time
	incarnation incarnation
	at          time.Time
	now         queue.Moment // office time
	fingerprint fingerprint
	digest      digest
}

// receivedAnswer is an answer that a window received.
type receivedAnswer struct {
	at     time.Time
	to     commandID
	answer office.Answer
}

// confirmTimeout is how long a window's state or answer may remain unconfirmed by the watchers.
const confirmTimeout = 2 * time.Second

// newWindow returns a closed window. A clerk's gets the next desk.
func (site *Site) newWindow(c *computer) *window {
	w := &window{computer: c, random: rand.New(rand.NewPCG(site.settings.Seed, uint64(100+site.computerCount)))}
	if c.role == machines.Desk {
		// Every third window is a clerk's; see foundOffice.
		w.desk = site.plan.Desks[len(site.windows)/3%len(site.plan.Desks)].ID
	}
	return w
}

// open starts the window, with the members that its computer remembers in random order.
func (w *window) open() {
	if w.client != nil {
		return
	}
	identity, creds, err := w.loadIdentity()
	if err != nil {
		w.site.failf("the window %s does not start: %w", w.name, err)
		return
	}
	identity.Process = cluster.NewProcess("window")

	members := w.site.shuffled(cluster.MembersOf(creds))

	// A computer that stores the log (Keeps) tries its own member first.
	if creds.Keeps {
		members = append([]cluster.Member{w.self()}, members...)
	}

	w.mu.Lock()
	w.run++
	w.contact = feed.Contact{}
	w.mu.Unlock()

	renewal := &cluster.Renewal{Folder: w.folder(), Identity: identity, Log: w.log()}
	client := cluster.Open(cluster.ClientConfig{
		Identity: identity,
		Members:  members,
		Clock:    w.clock.Now,
		Log:      w.log(),
		News: func(update feed.Update) {
			renewal.News(update)
			w.onUpdate(update)
		},
		Contact: func(contact feed.Contact) {
			renewal.Contact(contact)
			w.onContact(contact)
		},
	})

	ctx, cancel := context.WithCancel(context.Background())
	w.identity = identity
	w.client = client
	w.cancel = cancel
	w.goroutines.Go(func() { renewal.Run(ctx) })
	w.goroutines.Go(func() { identity.RecordWork(ctx, w.inContact, w.log()) })
	if !w.hasNoUser {
		w.goroutines.Go(func() { w.playUser(ctx, client) })
	}
}

// close closes the window, interrupting any command.
func (w *window) close() {
	if w.client == nil {
		return
	}
	w.cancel()
	w.client.Close()
	w.goroutines.Wait()
	w.client = nil
}

// onUpdate queues the window's state for checking against the log.
func (w *window) onUpdate(update feed.Update) {
	if !update.State.Machines.Founded() {
		return // a new member that has nothing yet
	}
	seen := seenState{at: time.Now(), now: update.State.Queue.Now, fingerprint: fingerprintOf(update.State)}
	if seen.fingerprint.isSampled() {
		seen.digest, _ = digestOf(update.State)
	}

	w.mu.Lock()
	defer w.mu.Unlock()

	// Jump means that the client has loaded a whole state. Only then can the incarnation, which
	// each rescue and restore changes, be a different one.
	if update.Jump {
		w.incarnation = incarnationIn(update.State)
	}
	if w.role == machines.Admin {
		w.register = registerOf(update.State)
	}
	seen.run = w.run
	seen.incarnation = w.incarnation
	w.unverified = append(w.unverified, seen)
	w.checkStates()
}

// checkStates verifies the queued states in order, and stops at the first that the ledger does not
// know yet. The caller holds mu.
func (w *window) checkStates() {
	for len(w.unverified) > 0 {
		seen := w.unverified[0]
		position, status := w.site.ledgerOf(seen.incarnation).locate(seen)

		// A state from a gap, a period whose entries the ledger never saw, cannot be checked and is
		// dropped. The order of states counts only within one run and one incarnation, since a new
		// client may reach a member that lags. Both digests are zero unless the state is among the
		// sampled ones.
		switch {
		case status == notYetSeen:
			return
		case status == inGap:
			w.unverified = w.unverified[1:]
			continue
		case seen.run == w.shown.run && seen.incarnation == w.shown.incarnation && position.index < w.index:
			w.site.failf("the window %s went back from %d to %d", w.name, w.index, position.index)
		case position.digest != seen.digest:
			w.site.failf("the window %s shows a state at %d that differs from the replay of the log: %s", w.name, position.index, seen.fingerprint)
		}
		w.index = position.index
		w.shown = seen
		w.unverified = w.unverified[1:]
	}
}

// checkConfirmed records a violation for states and answers still unconfirmed after confirmTimeout.
func (w *window) checkConfirmed() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.checkStates()
	if len(w.unverified) > 0 && time.Since(w.unverified[0].at) > confirmTimeout {
		w.site.failf("the window %s shows a state that the log never had: %s", w.name, w.unverified[0].fingerprint)
	}

	var pending []receivedAnswer
	for _, received := range w.answers {
		switch {
		case w.site.hasAnswer(received.to, received.answer): // confirmed, so it is dropped
		case time.Since(received.at) <= confirmTimeout:
			pending = append(pending, received)
		default:
			w.site.failf("the window %s was given an answer that is not in the log: %+v", w.name, received.answer)
		}
	}
	w.answers = pending
}

func (w *window) onContact(c feed.Contact) {
	w.site.checkWindowAlarms(w.name, c)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.contact = c
}

func (w *window) inContact() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.contact.Current
}

// lastRegister returns the register as a manager's window has last seen it.
func (w *window) lastRegister() machines.State {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.register
}

// isCurrent reports whether the window is closed, or current in the present incarnation with all its states verified.
func (w *window) isCurrent() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.checkStates() // the window may get the last entry before the watchers
	return w.client == nil || w.contact.Current && w.incarnation == w.site.currentLedger().incarnation && len(w.unverified) == 0
}

// do sends a command, saves the answer for checking against the ledger, and reports whether it was accepted.
func (w *window) do(ctx context.Context, client *cluster.Client, command office.Command) (office.Answer, bool) {
	// DoKept shows the encoded command before sending it. That is used here only to learn the ID
	// under which the log will have its answer.
	var id commandID
	answer, err := client.DoKept(ctx, command, func(envelope []byte) error {
		e, err := wire.DecodeEnvelope(envelope)
		id = commandID{e.Client, e.Seq}
		return err
	})
	if err != nil {
		w.site.unanswered.Add(1)
		return answer, false
	}

	w.site.answers.Add(1)
	if answer.Refusal != nil && w.role == machines.Admin {
		return answer, false // the leader refuses a harmful change outside the log
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.answers = append(w.answers, receivedAnswer{time.Now(), id, answer})
	return answer, answer.Refusal == nil
}

// playUser simulates the user until the window is closed.
func (w *window) playUser(ctx context.Context, client *cluster.Client) {
	sleep.For(ctx, w.around(3*time.Second))
	for ctx.Err() == nil {
		switch w.role {
		case machines.Kiosk:
			sleep.For(ctx, w.around(w.site.settings.Pace))
			w.do(ctx, client, w.randomTicket())
		case machines.Desk:
			w.serve(ctx, client)
		default:
			sleep.For(ctx, w.around(2*w.site.settings.Pace))
			w.do(ctx, client, queue.CallShown{Call: w.random.Uint64N(20), Display: w.name})
		}
	}
}

// serve simulates one visit at a desk. It makes all its random draws first, so that the office's
// answers do not change later visits.
func (w *window) serve(ctx context.Context, client *cluster.Client) {
	pace := w.site.settings.Pace
	idle, walk, talk := w.around(pace), w.around(pace), w.around(pace)
	insists := w.random.IntN(4) == 0 // carries on although nobody was called
	ending := w.random.IntN(8)       // 0 to 2 are the unusual endings below

	sleep.For(ctx, idle)
	w.do(ctx, client, queue.TakeDesk{Desk: w.desk, Clerk: "clerk of " + string(w.desk)})
	_, called := w.do(ctx, client, queue.CallNext{Desk: w.desk})
	if !called && !insists {
		return
	}

	sleep.For(ctx, walk)
	switch ending {
	case 0:
		w.do(ctx, client, queue.ReportAbsent{Desk: w.desk})
		return
	case 1:
		w.do(ctx, client, queue.Undo{Desk: w.desk})
		return
	case 2:
		w.do(ctx, client, queue.ParkTicket{Desk: w.desk, Until: client.Now().Add(10 * time.Minute)})
		return
	}
	w.do(ctx, client, queue.StartServing{Desk: w.desk})
	sleep.For(ctx, talk)
	w.do(ctx, client, queue.FinishServing{Desk: w.desk})
}

// randomTicket returns a random IssueTicket command.
func (w *window) randomTicket() queue.Command {
	var b [16]byte
	for i := range b {
		b[i] = byte(w.random.UintN(256))
	}
	services := w.site.plan.Services
	class := queue.Ordinary
	if w.random.IntN(6) == 0 {
		class = queue.Preferential
	}
	return queue.IssueTicket{
		Ticket:  queue.TicketID(hex.EncodeToString(b[:])),
		Service: services[w.random.IntN(len(services))].ID,
		Class:   class,
		Source:  queue.FromKiosk,
		Lang:    "pl",
		Place:   w.name,
	}
}

// around returns a random duration between zero and twice the mean.
func (w *window) around(mean time.Duration) time.Duration {
	return time.Duration(w.random.Int64N(int64(2 * mean)))
}

// status describes what the window is waiting for.
func (w *window) status() string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return fmt.Sprintf("%s has the contact %+v in incarnation %d, and waits to see %d commands", w.name, w.contact, w.incarnation.number, len(w.unverified))
}

// health returns the office's health, which is empty if the window is closed or gets no answer.
func (w *window) health() (h cluster.Health) {
	if w.client != nil {
		ctx, cancel := context.WithTimeout(context.Background(), stepTimeout)
		defer cancel()
		_ = w.client.Ask(ctx, cluster.AboutHealth, nil, &h)
	}
	return h
}
