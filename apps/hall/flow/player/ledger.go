package player

import (
	"slices"
	"strconv"
	"time"

	"okienko/office/calendar"
	"okienko/office/queue"
	"okienko/office/signage"
)

// Ledger is the proof of play that the office has not counted yet: how often and how long each item
// was shown. It is stored on the disk.
//
// A finished play is added to Open. From time to time, the open plays move to Sent as a named
// batch. The batch is sent repeatedly, until the office's state shows its name.
type Ledger struct {
	Seen  queue.Moment   `json:"seen"` // the latest time that is known to have passed
	Open  []signage.Play `json:"open,omitempty"`
	Batch string         `json:"batch,omitempty"` // the name of Sent
	Sent  []signage.Play `json:"sent,omitempty"`  // repeated until the office has them
}

const (
	ledgerSavePeriod     = time.Minute // a power cut loses the plays of this time
	idleLedgerSavePeriod = 10 * time.Minute
	batchPeriod          = 15 * time.Minute
)

// play is one showing of a slide. Its turn is zero while no slide is shown.
type play struct {
	turn     int
	edition  signage.EditionID
	variant  signage.Variant
	page     int
	date     calendar.Date
	rotation queue.Moment

	elapsed, length time.Duration
	drawn           bool          // it has reached the screen
	visibleFor      time.Duration // on the screen, and not paused
}

// after returns the play once d more has elapsed. Time past the slide's length does not count as
// visible.
func (p play) after(d time.Duration) play {
	if p.drawn {
		p.visibleFor += min(d, max(0, p.length-p.elapsed))
	}
	p.elapsed += d
	return p
}

// advancePlay goes on with the current play, or ends it and begins the next.
func (m Model) advancePlay(s signage.Showing) Model {
	previous := m.play
	slide := s.Slide
	isSameSlide := slide != nil && previous.turn != 0 &&
		previous.edition == slide.Edition && previous.variant == slide.Variant && previous.page == slide.Page

	// setTime advances the play's elapsed time in step with the rules. If the two differ, the same
	// slide has begun again, which is a new play.
	if isSameSlide && previous.elapsed == s.Elapsed {
		return m
	}

	m = m.endPlay()
	if slide == nil {
		return m
	}

	// Fade only within a rotation. An item that has expired, for example, must disappear at once.
	m.fades = previous.turn != 0 && !isSameSlide && previous.rotation == s.Rotation
	m.turns++
	m.play = play{
		turn:     m.turns,
		edition:  slide.Edition,
		variant:  slide.Variant,
		page:     slide.Page,
		rotation: s.Rotation,
		date:     calendar.DateOf(m.clock.now.Time(), m.config.Zone),
		elapsed:  s.Elapsed,
		length:   slide.Length,
	}
	return m
}

// endPlay ends the current play, and counts it if it has reached the screen.
func (m Model) endPlay() Model {
	p := m.play
	m.play = play{}
	if !p.drawn {
		return m
	}

	tally := signage.Tally{Times: 1, Seconds: int(p.visibleFor.Round(time.Second) / time.Second)}
	if p.elapsed < p.length { // it was cut short
		tally.Cut = 1
	}

	open := slices.Clone(m.ledger.Open)
	i := slices.IndexFunc(open, func(v signage.Play) bool { return v.Edition == p.edition && v.Date == p.date })
	if i < 0 {
		i = len(open)
		open = append(open, signage.Play{Edition: p.edition, Date: p.date})
	}
	open[i].Tally = open[i].Tally.Plus(tally)
	m.ledger.Open = open
	m.last.ledgerUnsaved = true
	return m
}

// LastLedger returns the ledger to store when the program ends.
func (m Model) LastLedger() Ledger { return m.endPlay().stampedLedger() }

func (m Model) stampedLedger() Ledger {
	l := m.ledger
	l.Seen = m.clock.now
	return l
}

// saveLedger closes a batch when one is due. It then decides whether to save the ledger, which also
// sends the current batch.
func (m Model) saveLedger() (Model, []Intent) {
	listed, known := m.snapshot.Signage.Screen(m.config.Machine)
	canSend := m.canReport() && known

	// The office's record of this screen names the last batch that it has counted. If that is the
	// current batch, it need not be sent again.
	if m.ledger.Batch != "" && m.ledger.Batch == listed.Batch {
		m.ledger.Batch, m.ledger.Sent = "", nil
	}

	// The first batchPeriod counts from the start. If the last run has left open plays, batched
	// stays zero instead, which makes their batch due at once.
	if m.last.batched == 0 && len(m.ledger.Open) == 0 {
		m.last.batched = m.clock.now
	}

	// Every case but the last goes on to save the ledger. So does a screen with content for which
	// no case applies: it saves every idleLedgerSavePeriod, to keep Seen recent.
	switch {
	case canSend && m.ledger.Batch == "" && len(m.ledger.Open) > 0 && m.hasElapsed(batchPeriod, m.last.batched):
		m = m.closeBatch()
	case canSend && m.ledger.Batch != "" && m.hasElapsed(ledgerSavePeriod, m.last.ledger): // repeat the batch
	case m.last.ledgerUnsaved && m.hasElapsed(ledgerSavePeriod, m.last.ledger): // save new plays
	case m.snapshot.Signage.Empty() || !m.hasElapsed(idleLedgerSavePeriod, m.last.ledger):
		return m, nil
	}

	save := SaveLedger{Ledger: m.stampedLedger()}
	if canSend && m.ledger.Batch != "" {
		save.Report = &signage.ReportPlays{Machine: m.config.Machine, Batch: m.ledger.Batch, Plays: m.ledger.Sent}
	}
	m.last.ledger = m.clock.now
	m.last.ledgerUnsaved = false
	return m, []Intent{save}
}

// closeBatch moves the open plays into a new batch. If they do not all fit into one report, the
// next batch is due at once.
func (m Model) closeBatch() Model {
	l := &m.ledger
	n := min(len(l.Open), signage.MaxPlays)
	m.last.batches++
	l.Batch = m.config.Seed + "-" + strconv.Itoa(m.last.batches)
	l.Sent = l.Open[:n]
	l.Open = l.Open[n:]
	if len(l.Open) == 0 {
		m.last.batched = m.clock.now
	}
	return m
}
