package cluster

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"okienko/internal/status/feed"
	"okienko/internal/sys/sleep"
	"okienko/office"
	"okienko/office/machines"
	"okienko/office/queue"
)

// ClientConfig configures a Client.
type ClientConfig struct {
	Identity *Identity
	Members  []Member // the members to dial at first, the local member first

	// News is called after each change or batch of changes, one call at a time. The state belongs
	// to the client and may be read only during the call. News blocks receiving, so it must return
	// quickly; it must not call Close or Do. For the web program, the state has only an outline of
	// the register of machines.
	News func(feed.Update)

	// Contact is called when the contact with the office changes, one call at a time but
	// concurrently with News. The same restrictions apply. Both may call Now.
	Contact func(feed.Contact)

	Log *slog.Logger // nil discards the messages

	Subcommand bool // the client is a subcommand of okienko-member; see office.SubcommandPrefix

	Beacon bool             // listen for beacons while no member is current
	Clock  func() time.Time // nil means time.Now
}

func (c ClientConfig) withDefaults() ClientConfig {
	if c.News == nil {
		c.News = func(feed.Update) {}
	}
	if c.Contact == nil {
		c.Contact = func(feed.Contact) {}
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.Clock == nil {
		c.Clock = time.Now
	}
	return c
}

// Client keeps a copy of the office's state and sends commands to the office. Its methods are safe
// for concurrent use. With the web program's identity it has no copy, and asks questions instead.
//
// The office's data is a log of commands, which programs called members replicate. One goroutine,
// follow, owns the connection to a member and the copy. It dials the members in turn, and stays with
// a member as long as that member is current: in contact with a leader, and up to date. The
// "register" is the list of the office's machines, which is part of the state.
type Client struct {
	cfg  ClientConfig
	name string // identifies this client's commands; new for each run

	onlyEdits bool // it runs on an editor's computer

	requests     requests  // the commands in flight
	questions    questions // the questions in flight
	contact      contactTracker
	wantsRefresh atomic.Bool // set by Refresh
	logStatus    logStatus
	routes       routes

	// Owned by the follow goroutine.
	replica
	continuity
	lastCurrent time.Time // when the present member was last current, or sent its state
	unpublished pendingChanges
	inContact   bool            // in contact since the last logged loss
	members     []Member        // members it may dial
	outline     *machines.State // the register as the web program gets it; nil in a window
	addressBook *AddressBook

	cancel context.CancelFunc
	closed <-chan struct{}
	done   sync.WaitGroup
}

// Open starts a client. It never fails: if no member answers, Contact reports it.
func Open(cfg ClientConfig) *Client {
	cfg = cfg.withDefaults()
	ctx, cancel := context.WithCancel(context.Background())
	c := &Client{
		cfg:         cfg,
		name:        newName(),
		cancel:      cancel,
		closed:      ctx.Done(),
		replica:     replica{state: office.New()},
		members:     cfg.Members,
		addressBook: NewAddressBook(),
	}
	c.questions.asker = cfg.Identity
	c.questions.waiting = make(map[uint64]chan Reply)
	c.requests.waiting = make(map[uint64]*request)
	c.routes.update(cfg.Members, nil)

	if cfg.Subcommand {
		c.name = office.SubcommandPrefix + c.name
	}
	if cfg.Identity != nil { // a client without members needs none
		// Before it follows an office that was restored from a backup, the identity asks the known
		// members whether the original office still works.
		cfg.Identity.Consult(ctx, c.memberAddresses)
		if self := cfg.Identity.Self(); self.Role == machines.Editor {
			c.onlyEdits = true
			c.name = EditorPrefix(self.Machine) + c.name[:16]
		}
	}

	c.contact.onChange = cfg.Contact
	c.contact.clock = cfg.Clock

	for _, run := range []func(context.Context){c.follow, c.contact.watch, c.listenForBeacons} {
		c.done.Go(func() { run(ctx) })
	}
	return c
}

// Close stops the client. Commands in flight get no answer.
func (c *Client) Close() {
	c.cancel()
	c.requests.setConn(nil)
	c.done.Wait()
}

// Name returns the client's unique name. Sign-ins are bound to it.
func (c *Client) Name() string { return c.name }

// Now returns the office's time: this machine's clock, corrected by the cluster.
func (c *Client) Now() queue.Moment { return c.contact.now() }

// Refresh asks for News to be called again soon, with the whole state and with Jump set. A window
// uses it when it starts to show something else.
func (c *Client) Refresh() { c.wantsRefresh.Store(true) }

// newName returns a unique client name.
func newName() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails since Go 1.24
	return hex.EncodeToString(b[:])
}

const (
	// isolationTimeout is how long a client stays with a member that is not current. It is
	// slightly longer than a change of leader takes.
	isolationTimeout = 1500 * time.Millisecond

	// redialPause is the pause after a failed connection.
	redialPause = 100 * time.Millisecond
)

var errIsolated = errors.New("the member is not in contact with the others, or is behind")

// follow stays connected to some member until the client is closed or the machine is permanently
// rejected.
func (c *Client) follow(ctx context.Context) {
	for attempt := 0; ctx.Err() == nil && len(c.members) > 0; attempt++ {
		// After a rescue or restore, the office may run on a machine that is not listed yet.
		c.learnOrigin()
		ids := machineIDs(c.members)
		member := ids[attempt%len(ids)]
		hasUntried := attempt < len(ids)-1

		start := time.Now()
		err := c.runSession(ctx, member, hasUntried)
		c.logLoss(ctx, member, attempt, err)
		if c.handleRemoval(ctx, err) {
			return
		}

		// Pause after a short session, so that failing dials do not spin. The exception is a member
		// that was left only to reach a better one sooner.
		if time.Since(start) < isolationTimeout && !errors.Is(err, errServesOnlyOwnMachine) {
			sleep.For(ctx, redialPause)
		}
	}
}

// rejectionPause is how long a window waits after a temporary rejection.
const rejectionPause = time.Second

// handleRemoval handles an err that says that the office rejects this machine. It checks with all
// members, and if they confirm the rejection, it reports the trouble and pauses. It returns true if
// the rejection is permanent, so that the client should stop dialling.
func (c *Client) handleRemoval(ctx context.Context, err error) bool {
	if _, ok := errors.AsType[*RemovedError](err); !ok {
		return false
	}

	removed := CheckRemovedBy(ctx, c.cfg.Identity, c.members, c.register().Machines)
	if removed == nil {
		return false
	}

	c.cfg.Log.Warn("the office does not speak with this machine any more", "error", removed)
	c.contact.setTrouble(removed.Trouble)
	sleep.For(ctx, rejectionPause)
	return removed.Trouble == feed.Removed
}

// logLoss logs a loss of contact once, rather than for every failed dial while all members are
// down.
func (c *Client) logLoss(ctx context.Context, member string, attempt int, err error) {
	if (c.inContact || attempt == 0) && ctx.Err() == nil {
		c.cfg.Log.Info("contact lost", "member", member, "error", err)
	}
	c.inContact = false
}

// runSession connects to a member and reads until the connection closes or times out, or the client
// decides to try another member. It returns the reason, never nil. hasUntried means that some
// members have not been dialled since the client was opened.
func (c *Client) runSession(ctx context.Context, member string, hasUntried bool) error {
	conn, err := c.dial(ctx, member)
	if err != nil {
		return err
	}

	stop := context.AfterFunc(ctx, conn.Close)
	defer stop()
	defer conn.Close()
	defer c.requests.setConn(nil)

	// An editor's computer must not use an untrusted member. The check is repeated after each
	// frame, since a frame may change the register.
	if err := c.checkMember(conn.peer); err != nil {
		return err
	}
	if err := c.resume(conn); err != nil {
		return err
	}

	c.questions.setConn(conn)
	defer c.questions.setConn(nil)
	c.lastCurrent = time.Now()
	defer c.publish()

	for {
		f, err := conn.Receive(true /* expectBeats */)
		if err == nil && c.cfg.Identity.isOutdated(conn.peer) {
			err = ErrOlderLife // another connection has shown that this member missed a rescue or restore
		}
		if err == nil {
			err = cmp.Or(c.onFrame(conn.peer, f), c.checkMember(conn.peer))
		}

		// Leave a member that will not serve this machine at its first heartbeat, but only while
		// there is another member to try.
		if err == nil && hasUntried && f.Kind == FrameBeat && c.servesOnlyOwnMachine(conn.peer) {
			err = errServesOnlyOwnMachine
		}
		if err != nil {
			return err
		}

		// Entries of the log that arrive together are published together.
		c.publishUnless(conn.Buffered(FrameCommit))

		if c.index > 0 && c.wantsRefresh.Swap(false) {
			c.publish() // flush earlier changes
			c.cfg.News(feed.Update{State: c.state, Now: c.Now(), Jump: true})
		}
	}
}

// onFrame handles one frame from a member. An error ends the session.
func (c *Client) onFrame(member Peer, f Frame) error {
	switch f.Kind {
	case FrameBeat:
		return c.onBeat(member, f)
	case FrameState:
		return c.loadState(f.Number, bytes.NewReader(f.Body))
	case FramePacked:
		return c.loadState(f.Number, UnpackState(f.Body))
	case FrameCommit:
		return c.applyEntry(f)
	case FrameOutline:
		return c.onOutline(f)
	case FrameAnswer, FrameRetry, FrameRejected:
		c.requests.onAnswer(f)
	case FrameReply:
		c.questions.onReply(f)
	}
	return nil
}

// onBeat handles a member's heartbeat. It returns an error if the client should try another member:
// at once if this member has stopped serving other machines because it no longer leads (mustMove),
// or else after isolationTimeout without being current.
func (c *Client) onBeat(member Peer, f Frame) error {
	beat, err := ReadBeat(f)
	if err != nil {
		return err
	}

	before := c.contact.now()
	isCurrent := c.judgeMember(beat)
	mustMove := c.mustMove(member, beat)
	c.contact.onBeat(beat, isCurrent, mustMove)
	if c.contact.now().Since(before).Abs() > maxClockStep {
		c.wantsRefresh.Store(true) // earlier news used the wrong time
	}

	switch {
	case isCurrent:
		c.logContact(beat)
		c.lastCurrent = time.Now()
	case mustMove:
		return errLedElsewhere
	case time.Since(c.lastCurrent) > isolationTimeout:
		return c.reasonToLeave(beat)
	}
	return nil
}

// logContact logs the first contact with a current member since the last loss. Isolated members do
// not count: with most members down, they would add two log lines per second.
func (c *Client) logContact(b Beat) {
	if !c.inContact {
		c.inContact = true
		c.cfg.Log.Info("in contact", "member", b.Member)
	}
}

// maxClockStep is the most by which network delays alone can shift the client's estimate of the
// office's time from one heartbeat to the next. A larger shift is a correction of the clock.
const maxClockStep = 2 * time.Second
