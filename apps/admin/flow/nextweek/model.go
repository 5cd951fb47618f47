// Package nextweek is the section of the manager's window that advises where to open a desk next
// week, and where to spare one. Package staffing computes the figures; this package shows them.
package nextweek

import (
	"slices"
	"time"

	"okienko/apps/admin/flow/nav"
	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/ui/page"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/queue"
	"okienko/office/staffing"
)

// Intent is a side effect that Update requests.
type Intent = any

// PlanWeek asks to fetch the past days, which its Request does not contain, and to plan a week.
type PlanWeek struct {
	Number int // its serial number, which Progress and WeekPlanned repeat
	staffing.Request
}

// Progress says how far a [PlanWeek] has come.
type Progress struct{ Number, Percent int }

// WeekPlanned is the result of [PlanWeek]. On failure, Reason is a catalogue key.
type WeekPlanned struct {
	Number int
	Week   staffing.Week
	Reason string
}

// Model is the state of the section. The week is planned in the background, and only while the page
// is shown. The model starts without a week. [Model.refresh] sets isWorking, and [WeekPlanned]
// replaces that with either week or failure. A new basis starts the work again, and a failure is
// retried after retryInterval.
type Model struct {
	nav nav.State[string, Intent] // a job is the intent that waits for its entry in the audit trail
	env section.Env               // as of the present call

	plan       *plan.Plan
	sealedDays int                 // how many past days have their final statistics
	begins     string              // the first day that statistics count, or ""
	booked     []queue.Appointment // of the next two weeks; replaced, never changed

	lastRequest PlanWeek
	basis       basis // what lastRequest was based on
	answeredAt  queue.Moment
	isWorking   bool
	percent     int
	failure     string         // a catalogue key
	week        *staffing.Week // the answer to lastRequest
}

// basis is what a week is worked out from. When it changes, the week is out of date at once.
// A new booking waits until the page is opened again.
type basis struct {
	version plan.Version
	sealed  int
	begins  string
	first   calendar.Date
}

const (
	name  = "nextweek" // of the page; it also tags the section's commands and files
	pdfID = "pdf"      // of the button and its file dialog
)

// New returns the initial model.
func New() Model { return Model{nav: nav.New[string, Intent](name, name), plan: &plan.Plan{}} }

// Awaits reports whether the result of the [PlanWeek] with this number is still wanted.
func (m Model) Awaits(number int) bool { return m.isWorking && m.lastRequest.Number == number }

// Update applies a message and returns the next model and its intents.
func Update(m Model, msg any, w section.Env) (Model, []Intent) {
	if w.User != m.env.User { // nothing opens in front of the next person
		m.nav.Reset()
	}
	m.env = w

	outcome, _ := m.nav.Update(msg)
	if outcome != nil && outcome.Done { // the audit trail has the export, so it may now be printed or saved
		return m, []Intent{outcome.Job}
	}

	switch msg := msg.(type) {
	case feed.Update:
		return m.onOfficeUpdate(msg), nil
	case feed.Tick:
		m.env.Now = msg.Now
		isRetryDue := m.failure != "" && msg.Now.Since(m.answeredAt).Abs() >= retryInterval
		return m.refresh(isRetryDue)
	case section.Open:
		return m.refresh(m.failure != "" || !slices.Equal(m.booked, m.lastRequest.Booked))
	case Progress:
		if m.Awaits(msg.Number) {
			m.percent = msg.Percent
		}
	case WeekPlanned:
		if m.Awaits(msg.Number) {
			m.isWorking = false
			m.failure, m.answeredAt = msg.Reason, w.Now
			if msg.Reason == "" {
				m.week = &msg.Week
			}
		}
	case saving.Saved:
		if msg.ID == name {
			m.nav.SetNotice(msg.StatusLine())
		}
	case page.Pressed:
		return m.onPressed(msg)
	case page.FileChosen:
		if msg.ID == pdfID && m.weekState() == weekReady {
			intents := m.record(saving.Save{ID: name, Path: msg.Path, Format: saving.PDF, Document: m.document(), Lang: w.Lang})
			return m, intents
		}
	}
	return m, nil
}

const (
	retryInterval = 30 * time.Second
	bookedDays    = 15 // appointments are copied this many days ahead, which always covers next week
)

// onOfficeUpdate copies the plan and the coming appointments from the office's state.
func (m Model) onOfficeUpdate(update feed.Update) Model {
	if update.State == nil {
		return m
	}
	if update.Jump || update.State.Queue.Plan.Version() != m.plan.Version() {
		p := update.State.Queue.Plan // replaced as a whole, and never changed
		m.plan = &p
	}

	m.sealedDays = len(update.State.History.Sealed)
	m.begins = update.State.History.StatisticsBegin
	m.booked = nil
	today := update.State.Bookings.Zone.Date(update.Now)
	for ahead := 0; ahead <= bookedDays; ahead++ {
		m.booked = append(m.booked, update.State.Bookings.Expected(today.AddDays(ahead))...)
	}
	return m
}

// refresh starts planning if the page is shown, and its week is out of date or force is set.
func (m Model) refresh(force bool) (Model, []Intent) {
	if m.env.NavItem != section.NextWeek || m.plan.Revision == 0 {
		return m, nil
	}
	b := basis{version: m.plan.Version(), sealed: m.sealedDays, begins: m.begins, first: m.monday()}
	isDue := force || b != m.basis
	if !isDue || m.forbidden() != nil {
		return m, nil
	}
	m.lastRequest = PlanWeek{
		Number:  m.lastRequest.Number + 1,
		Request: staffing.Request{Plan: m.plan, Zone: m.env.Zone, First: b.first, Booked: m.booked},
	}
	m.basis = b
	m.isWorking, m.percent = true, 0
	m.week, m.failure = nil, ""
	return m, []Intent{m.lastRequest}
}

func (m Model) today() calendar.Date  { return calendar.DateOf(m.env.Now.Time(), m.env.Zone) }
func (m Model) monday() calendar.Date { return staffing.NextMonday(m.today()) }

// exportRecord is the audit trail's record of a printout. Seeing the page takes the same right.
func (m Model) exportRecord() audittrail.RecordExport {
	record := audittrail.ExportOf(audittrail.Figures, "")
	record.From = m.monday().String()
	record.To = m.monday().AddDays(6).String()
	return record
}

func (m Model) forbidden() *queue.Refusal { return m.env.Forbids(m.exportRecord()) }

// weekState says whether there are figures for next week, or else why not.
type weekState int

const (
	weekReady        weekState = iota
	weekForbidden              // the user may not see the office's figures
	weekFailed                 // the past days could not be fetched
	weekInWork                 // it is being planned
	weekTooFewDays             // the office has not worked long enough for a forecast
	weekClosed                 // the office is closed all next week
	weekTooFewVisits           // no department has enough past visits
)

func (m Model) weekState() weekState {
	if m.forbidden() != nil {
		return weekForbidden
	}
	if m.failure != "" {
		return weekFailed
	}
	if m.isWorking {
		return weekInWork
	}
	if m.pastDays() < staffing.FewestDays {
		return weekTooFewDays
	}
	if len(m.week.Days) == 0 {
		return weekClosed
	}
	if !slices.ContainsFunc(m.week.Departments, func(d staffing.Department) bool { return !d.TooLittle }) {
		return weekTooFewVisits
	}
	return weekReady
}

// pastDays returns the number of past days on which the week rests, or 0 if there is no week.
func (m Model) pastDays() int {
	if m.week == nil {
		return 0
	}
	return m.week.PastDays
}

// onPressed passes a press to its button.
func (m Model) onPressed(p page.Pressed) (Model, []Intent) {
	if open, ok := saving.OpenIntent(name, p.ID); ok {
		return m, []Intent{open}
	}
	pb := m.buildPage()
	pb.Dispatch(p)
	return m, pb.intents
}

// record puts an export into the audit trail, and holds its intent back until that has succeeded.
func (m *Model) record(intent Intent) []Intent { return m.nav.Send(intent, m.exportRecord()) }
