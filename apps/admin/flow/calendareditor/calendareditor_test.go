package calendareditor

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/admin/flow/section"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/queue"
)

// morning is Monday, 23 November 2026, 10:42.
var morning = queue.At(time.Date(2026, time.November, 23, 10, 42, 0, 0, time.UTC))

func december(day int) calendar.Date {
	return calendar.Date{Year: 2026, Month: time.December, Day: day}
}

func between(from, to calendar.TimeOfDay) calendar.Span {
	return calendar.Span{From: from * 60, To: to * 60}
}

// town works from 8 to 16, and on Fridays to 14. So does its library. Only taxes take appointments.
func town(changes ...func(*plan.Plan)) plan.Plan {
	return officetest.Plan(append([]func(*plan.Plan){func(p *plan.Plan) {
		p.Zone = "UTC"
		p.Hours.Week = calendar.Week{{}, between(8, 16), between(8, 16), between(8, 16), between(8, 16), between(8, 14)}
		p.Units = []plan.Unit{{ID: "library", Name: plan.Names{PL: "Biblioteka"}, Hours: p.Hours}}
		p.Appointments = []plan.Offer{{ID: "tax", Services: []plan.ServiceID{"tax"}, WhenOpen: true, Minutes: 30, Horizon: 60, Online: plan.None, WalkIn: plan.None}}
	}}, changes...)...)
}

// withAnnex adds a building that works from 10 to 14, Tuesday to Saturday.
func withAnnex(p *plan.Plan) {
	annex := plan.Site{ID: "annex", Name: plan.Names{PL: "Annex"}}
	for day := time.Tuesday; day <= time.Saturday; day++ {
		annex.Hours.Week[day] = between(10, 14)
	}
	p.Sites = append(p.Sites, annex)
}

// manager is a user of the calendar, together with the office that answers the calendar's commands.
type manager struct {
	testing.TB
	m       Model
	office  *office.State
	seq     uint64
	touches int         // the number of inputs that the user has needed
	sent    []string    // the kinds of commands
	refuses plan.Effect // the office refuses to save such entries
}

func newManager(t testing.TB, p plan.Plan) *manager {
	w := &manager{TB: t, m: New(), office: office.New()}
	w.office.Machines.Level = office.Level
	w.applyCommand(queue.AdoptPlan{Plan: p})
	w.office.Bookings.Zone = booking.ZoneOf(time.UTC, morning)
	w.sendState()
	return w
}

// window is the environment of the tests: an English window whose user has all rights.
var window = section.Env{
	NavItem: section.Hours, Lang: "en", Zone: time.UTC, Now: morning, IsConnected: true,
	Forbids: func(interface{ Kind() string }) *queue.Refusal { return nil },
}

func (w *manager) try(c office.Command) office.Answer {
	if save, is := c.(queue.SaveEntry); is && save.Entry.What == w.refuses {
		return office.Answer{Refusal: &queue.Refusal{Code: queue.OldPlan}}
	}
	w.seq++
	return w.office.Apply(office.Envelope{At: morning, Client: "t", Seq: w.seq, Level: w.office.Machines.Level, Command: c}).Answer
}

// applyCommand applies a colleague's command. The calendar does not see it until sendState is called.
func (w *manager) applyCommand(c office.Command) {
	w.Helper()
	if r := w.try(c).Refusal; r != nil {
		w.Fatalf("%s is refused: %v", c.Kind(), r)
	}
}

// sendState sends the office's state to the calendar.
func (w *manager) sendState() { w.update(feed.Update{State: w.office, Now: morning}) }

// update passes a message to the calendar, and lets the office answer the resulting commands.
func (w *manager) update(msg any) {
	var intents []Intent
	w.m, intents = Update(w.m, msg, window)
	for _, i := range intents {
		if send, is := i.(feed.Send); is {
			w.sent = append(w.sent, send.Command.Kind())
			a := w.try(send.Command)
			w.sendState()
			w.update(feed.Answered{Tag: send.Tag, Answer: a})
		}
	}
}

func (w *manager) block(id string) page.Block {
	w.Helper()
	b, found := w.m.Page(window).Block(id)
	if !found {
		w.Fatalf("the page has no %q:\n%s", id, w.text())
	}
	return b
}

func (w *manager) has(id string) bool {
	_, found := w.m.Page(window).Block(id)
	return found
}

func english(texts ...phrase.Text) string {
	return strings.NewReplacer("\u00a0", " ", "\u2060", "").Replace(i18n.LocalizeAll("en", texts))
}

// text returns all that the page says, but for the grid and the drop-downs' rows.
func (w *manager) text() string {
	p := w.m.Page(window)
	lines := []string{english(p.Line.Text)}
	for _, b := range p.Blocks() {
		lines = append(lines, english(b.Text, phrase.Literal(b.Value), b.Hint, b.Error))
		for _, r := range b.Rows {
			if b.Kind != page.Month && b.Kind != page.Select {
				lines = append(lines, english(r.Text, r.End)+" "+cells(r))
			}
		}
	}
	return strings.Join(lines, "\n")
}

func cells(r page.Row) string {
	return strings.Join(builder.Map(r.Cells, func(c page.Cell) string { return english(c.Text) }), " | ")
}

func (w *manager) wantText(texts ...string) {
	w.Helper()
	for _, want := range texts {
		if got := w.text(); !strings.Contains(got, want) {
			w.Fatalf("want %q on the page:\n%s", want, got)
		}
	}
}

// do plays steps such as "days=1.12; kind=Closed; changes". A step without "=" presses the button
// with that ID. "id=value" types the value into a field letter by letter, picks days in the grid,
// or chooses the first option or row whose English label begins with the value. The ID "duty"
// stands for the question about the calendar's first entry.
func (w *manager) do(steps string) {
	w.Helper()
	for step := range strings.SplitSeq(steps, "; ") {
		id, value, hasValue := strings.Cut(step, "=")
		w.touches++
		if !hasValue {
			w.update(page.Pressed{ID: id})
			continue
		}
		if id == "duty" {
			id = dutyID + string(w.entries()[0].ID)
		}
		matches := func(t phrase.Text) bool { return strings.HasPrefix(english(t), value) }
		switch b := w.block(id); b.Kind {
		case page.Field:
			for end := range value + " " {
				w.update(page.Typed{ID: id, Text: value[:end]})
			}
			w.update(page.FocusLost{ID: id})
		case page.Choice:
			w.update(page.Chose{ID: id, Option: slices.IndexFunc(b.Options, matches)})
		case page.Month:
			w.update(page.Picked{ID: id, Row: value})
		default:
			i := slices.IndexFunc(b.Rows, func(r page.Row) bool { return matches(r.Text) })
			if i < 0 {
				w.Fatalf("%s has no row %q", id, value)
			}
			w.touches++ // it has to be opened
			w.update(page.Picked{ID: id, Row: b.Rows[i].ID})
		}
	}
}

// enter plays steps, opens the review and applies the result. It fails if nothing was applied, for
// example because a question is unanswered.
func (w *manager) enter(steps string) {
	w.Helper()
	before := w.office.Queue.Plan.Version()
	w.do(steps + "; changes; apply")
	if w.office.Queue.Plan.Version() == before {
		w.Fatalf("%s: nothing was applied:\n%s", steps, w.text())
	}
}

func (w *manager) entries() []plan.CalendarEntry { return w.office.Queue.Plan.Calendar }

// wantCell checks the grid's cell for a day in the calendar of the named subject.
func (w *manager) wantCell(scope string, d calendar.Date, want string) {
	w.Helper()
	m := w.m
	w.do("scope=" + scope + "; this_week")
	if got := cells(w.block(monthID).Rows[w.m.today().DaysUntil(d)]); got != want {
		w.Errorf("%s on %s: got %q, want %q", scope, d, got, want)
	}
	w.m = m
}

// book adds an appointment at 10:00 on each of the given days of December.
func (w *manager) book(days ...int) {
	for _, day := range days {
		at, _ := w.office.Bookings.Zone.Moment(december(day), 10*60)
		w.office.Bookings.Bookings = append(w.office.Bookings.Bookings, booking.Booking{ID: booking.ID(strconv.Itoa(day)), Service: "tax", At: at, Minutes: 30, Phase: booking.Booked})
	}
	w.sendState()
}
