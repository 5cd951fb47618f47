package flow

import (
	"slices"

	"okienko/internal/status/feed"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/public"
	"okienko/office/queue"
)

// Update applies a message and returns the new model and its intents.
func Update(before Model, msg Msg) (Model, []Intent) {
	m := before
	intents := append(m.onMachineMsg(msg), m.onPersonMsg(msg)...)

	// The following steps run after every message, since any message may have advanced the time.
	m.refreshNotices()
	m.checkHold()
	m.applyTimeouts()
	m.syncAlertPage()
	reader{&m}.refresh()
	intents = append(intents, m.issueWithoutUpdate()...)
	intents = append(intents, m.fallBackToOffline()...)

	// checkCode and checkOffer may change the screen, so they run before narrate. Their requests
	// for an update are executed after the speech.
	updateRequests := m.checkCode()
	m.refreshForecast()
	updateRequests = append(updateRequests, m.checkOffer()...)
	updateRequests = append(updateRequests, m.bulletin.requestUpdate(m.environment)...)

	intents = append(intents, m.reportSpeech()...)
	speech := m.rememberSpeech(narrate(before, m))
	reader{&m}.extendTimeoutForSpeech(speech)
	intents = append(intents, speech...)
	intents = append(intents, updateRequests...)

	if m.playingFilm() != before.playingFilm() {
		intents = append(intents, PlayFilm{m.playingFilm()})
	}
	m.cue = speechCue{}
	return m, intents
}

// onPersonMsg handles the messages of fingers, keys, plugs and scanners.
func (m *Model) onPersonMsg(msg Msg) []Intent {
	switch msg := msg.(type) {
	case Touched:
		m.setTime(msg.Now)
		return m.onTouched(msg)
	case FingerEvent:
		m.setTime(msg.Now)
		return m.onFinger(msg)
	case Interrupted:
		return []Intent{StopSpeech{}}
	case KeyTyped:
		m.setTime(msg.Now)
		return m.onKeyTyped(msg)
	case KeyPressed:
		m.setTime(msg.Now)
		return m.onPressed(msg)
	case HeadphonesChanged:
		m.setTime(msg.Now)
		m.onHeadphones(msg.Plugged)
	case Scanned:
		m.setTime(msg.Now)
		return m.onScanned(msg)
	}
	return nil
}

// onMachineMsg handles the messages of the office and of this machine's devices.
func (m *Model) onMachineMsg(msg Msg) []Intent {
	switch msg := msg.(type) {
	case feed.Update:
		return m.onUpdate(msg)
	case CachedStateLoaded:
		m.onCachedStateLoaded(msg)
	case feed.Tick:
		m.setTime(msg.Now)
	case feed.Contact:
		m.onContact(msg)
		return m.restoreAlerts()
	case feed.Answered:
		m.onUnbookAnswered(msg)
		return slices.Concat(m.onAnswered(msg), m.onBookingAnswered(msg), m.onGiveBackAnswered(msg))
	case Resized:
		if msg.W > 0 && msg.H > 0 {
			m.cfg.W, m.cfg.H = msg.W, msg.H
		}
	case PanelMeasured:
		m.cfg.DiagonalInch = orDefault(msg.DiagonalInch, m.cfg.DiagonalInch)
		m.cfg.MountMM = orDefault(msg.MountMM, m.cfg.MountMM)
	case Controls:
		m.settings.Controls = msg
	case PrinterChanged:
		return m.onPrinterChanged(msg)
	case KioskAssigned:
		return m.onKioskAssigned(msg)
	case PrintDone:
		return m.onPrintDone(msg)
	case SlipPrinted:
		m.booker.onSlipPrinted(msg, m.now)
	case TestRequested:
		return m.onTestRequested()
	case TestPrinted:
		m.onTestPrinted(msg)
	case PINReplaced:
		return m.onPINReplaced(msg)
	case PINHashed:
		return m.onPINHashed(msg)
	case SpeechReady:
		m.setTime(msg.Now)
		m.onSpeechReady(msg)
	case SpeechFailed:
		m.onSpeechFailed()
	case OfflineNumbers:
		m.offlineLeft = msg.Left
	case OfflineIssued:
		return m.onOfflineIssued(msg)
	case OfflineRefused:
		return m.onOfflineRefused(msg)
	}
	return nil
}

// refreshForecast refreshes the forecast if that is due.
func (m *Model) refreshForecast() {
	next, newer := m.forecasts.Refresh(m.now, m.showsWait())
	if newer {
		m.forecasts = next
		m.snapshot.menu = withForecast(m.snapshot.menu, next.Forecast(), m.now)
	}
}

// showsWait reports whether the page shows waits or ticket availability.
func (m *Model) showsWait() bool {
	switch m.session.page {
	case pageIssuing, pageTicket, pageBooked, pageHelp, pageTitles, pageText:
		return false
	}
	return true
}

// onUpdate takes in a new state of the office, and handles the events that have led to it.
func (m *Model) onUpdate(update feed.Update) []Intent {
	m.setTime(update.Now)
	if update.State == nil {
		return nil
	}
	m.cfg.Zone = update.In(m.cfg.Zone)
	q := &update.State.Queue

	m.forecasts = m.forecasts.Update(q, m.now, m.showsWait() || update.Jump)
	m.updateSnapshot(update.State, public.Answers.Offer)
	m.bulletin.onUpdate(m.environment, update.State)
	m.findAppointment(update.State)
	m.updateLookup(q)
	m.updateShownTicket(q)
	m.booker.updateFreeTimes(m.environment, update, m.session.service)

	intents := m.deliverMissedSlip(update.State)
	for i, event := range update.Events {
		if !isPrintRequestedAgain(event, update.Events[i+1:]) {
			intents = append(intents, m.onEvent(update.State, event)...)
		}
	}

	// The requested ticket may be in the state without its event: if the whole state was reloaded,
	// or if a check-in has waited for this update.
	t, isIssued := q.Ticket(m.requests.current.id)
	if isIssued && (update.Jump || m.requests.current.checkedInAt != 0) {
		issued := queue.TicketIssued{Ticket: t.ID, Number: t.Number(), Class: t.Class, At: t.Issued, Ahead: q.Ahead(t.ID, m.now)}
		intents = append(intents, m.onTicketIssued(issued, q)...)
	}

	m.dropStaleChoice()
	return intents
}

// updateSnapshot rebuilds the snapshot from a state of the office.
func (m *Model) updateSnapshot(s *office.State, offer offerFunc) {
	q := &s.Queue
	m.adoptOfficeLanguage(&q.Plan)

	before := m.snapshot
	now := max(m.now, q.Now)
	answers := public.Ask(q, m.forecasts.Forecast(), now)
	m.snapshot = newSnapshot(q, now, m.cfg.Zone, offer, answers, m.cfg.Kiosk)
	m.snapshot.level = max(1, s.Machines.Level)
	m.snapshot.knownMute = slices.Contains(q.Mute, m.cfg.Place)
	m.snapshot.takesAppointments = takesAppointments(s)
	m.snapshot.appointments = appointmentsOn(s, m.now)

	m.snapshot.next = m.snapshot.findNextDays(before)
	m.snapshot.menu = withDutyFirst(m.snapshot.withoutPastSeasons(m.snapshot.menu))

	if !m.snapshot.hasSameDays(before) {
		m.notices = calendarNotices{} // so that refreshNotices makes them anew
	}
	m.updateAlerts(s)
}

func (m *Model) onEvent(s *office.State, event queue.Event) []Intent {
	q := &s.Queue
	switch e := event.(type) {
	case booking.SlipRequested:
		return m.booker.printRequestedSlip(m.environment, s, e)
	case queue.TicketIssued:
		return m.onTicketIssued(e, q)
	case queue.PrintChanged:
		m.setPrintState(e.Ticket, e.Print.State)
	case queue.CopyRequested:
		return m.onCopyRequested(q, e)
	case queue.PrintRequested:
		return m.onPrintRequested(q, e)
	}
	return nil
}

// dropStaleChoice returns to the first page if a new plan has removed the session's service or group.
func (m *Model) dropStaleChoice() {
	session := &m.session
	isKnown := true
	switch session.page {
	case pageService, pageUnavailable, pageNeeds:
		_, isKnown = m.service()
	case pageGroup:
		_, isKnown = m.menuEntries()
	}
	if !isKnown {
		m.goHome()
	}
}

// onContact records the contact state. The notice of an outage only covers the session, which goes on if contact
// is back before the idle timeout.
func (m *Model) onContact(c feed.Contact) {
	m.contactKnown = true
	m.problem = c.Trouble
	m.inContact = c.Current
	m.bulletin.lastContact = c.Since
}

// isPagePinned reports whether the page must stay regardless of the office's state.
func (m Model) isPagePinned() bool {
	p := m.session.page
	switch p {
	case pageAlert, pageTicket, pageBooked, pageIssuing, pageRefused, pageAppointment:
		return true
	case pageHelp: // the one overlay that gives way
		return false
	}
	return p.isForStaff() || p.isOverlay()
}

// applyTimeouts applies the print and idle timeouts.
func (m *Model) applyTimeouts() {
	t := &m.session.ticket
	isPrinting := m.session.page == pageTicket && t.print == queue.PrintQueued
	if isPrinting && m.now.Since(t.printChangedAt) >= printTimeout {
		t.print = queue.NotPrinted
	}

	if m.canTimeOut() && m.idleTime() >= m.idleTimeout() {
		m.abandonRequest()
		m.endSession()
	}
}
