package browser_test

import (
	"context"
	"fmt"
	"net/http/httptest"
	"regexp"
	"testing"
	"time"

	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/examples/lesznowola"
	"okienko/internal/machine/config"
	"okienko/internal/text/i18n"
	"okienko/office"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/test/system/browser"
)

var tuesdayAtTen = queue.At(time.Date(2026, time.November, 24, 9, 0, 0, 0, time.UTC))

// stillOffice stands for a member whose public view never changes.
type stillOffice struct {
	site.Client
	view  cluster.Public
	heard context.CancelFunc
}

func (o stillOffice) Now() queue.Moment { return o.view.At }

func (stillOffice) Do(context.Context, office.Command) (office.Answer, error) {
	return office.Answer{}, nil
}

func (o stillOffice) Public(ctx context.Context, known cluster.Public) (cluster.Public, error) {
	if known.Version == o.view.Version {
		o.heard()
		select {
		case <-ctx.Done():
		case <-time.After(time.Second): // a member answers before the site takes it for lost
		}
	}
	return o.view, ctx.Err()
}

// serveStill serves the example office, with a queue in each department. It returns the address of the site.
func serveStill(t *testing.T, standings []standingCase) string {
	p, err := config.ReadOfficeText("office.yaml", lesznowola.Office)
	if err != nil {
		t.Fatal(err)
	}

	var s office.State
	s.Queue.Plan = p
	closes := tuesdayAtTen.Add(6 * time.Hour)
	live := public.Live{Day: queue.Day{Date: "2026-11-24", Open: true, Closes: closes}}
	for i, d := range p.Departments {
		q := public.Queue{Department: d.ID, Offer: public.Offer{Status: public.Open, Staffed: true, Until: closes, Wait: waitOf(5*i+5, 5*i+20)}}
		for _, service := range p.Services {
			if service.Department == d.ID {
				q.Services = append(q.Services, public.ServiceOffer{Service: service.ID, Offer: q.Offer, Ahead: i + 1})
			}
		}
		live.Queues = append(live.Queues, q)
	}

	for i, c := range standings {
		c.ticket.Key, c.ticket.Number, c.ticket.Service = public.KeyOf(idOfStanding(i)), "B016", "identity-card"
		live.Tickets = append(live.Tickets, c.ticket)
	}

	unheard, heard := context.WithCancel(t.Context())
	pages := site.New(site.Config{Client: stillOffice{heard: heard, view: cluster.Public{
		Version: cluster.PublicVersion{Setup: "1", Live: "1"}, At: tuesdayAtTen, Setup: &public.Setup{Office: public.OfficeOf(&s)}, Live: &live,
	}}})
	go pages.Run(t.Context())
	<-unheard.Done()

	server := httptest.NewServer(pages)
	t.Cleanup(server.Close)
	return server.URL
}

func idOfStanding(i int) queue.TicketID { return queue.TicketID(fmt.Sprintf("%032x", i+1)) }

func waitOf(from, to int) public.Wait {
	return public.Wait{Known: true, Range: queue.Range{From: from, To: to}, Likely: (from + to) / 10 * 5}
}

// standingCase is a ticket with the controls that its holder needs next.
type standingCase struct {
	name    string
	actions []string
	ticket  public.Ticket
}

// standingCases returns the ordinary path, and then each standing in its longest words.
func standingCases() []standingCase {
	const waiting, risk = queue.Waiting, public.MayNotReach
	later := tuesdayAtTen.Add(4 * time.Hour)
	floor := plan.Names{PL: "1"}
	call := public.Call{At: tuesdayAtTen, Desk: 12, Room: "104", Floor: floor, Elsewhere: true}
	nobody := public.Advice{Cause: public.NobodyAttends, Room: "104", Floor: floor}
	absence := public.Advice{Cause: public.Absence, Room: "104", Floor: floor, Returns: calendar.Date{Year: 2027, Month: time.October, Day: 28}}
	sound := []string{"#sound"}
	book := []string{"#book"}

	return []standingCase{
		{"waiting", []string{"#sound", "#give-up"}, public.Ticket{Phase: waiting, Ahead: 3, Wait: waitOf(20, 45), MayGiveUp: true}},
		{"next", []string{"#postpone", "#sound"}, public.Ticket{Phase: waiting, Busy: true, Wait: waitOf(0, 20), MayGiveUp: true, MayPutOff: true}},
		{"called", nil, public.Ticket{Phase: queue.Called, Call: call}},
		{"done", nil, public.Ticket{Phase: queue.Finished, AskAt: 3}},
		{"early", sound, public.Ticket{Phase: waiting, Booked: later, Early: true}},
		{"long", sound, public.Ticket{Phase: waiting, Ahead: 25, Wait: waitOf(120, 200), Unstaffed: true, Break: true, Back: later, Stay: true}},
		{"absent", []string{"#postpone"}, public.Ticket{Phase: waiting, Absent: true, Ahead: 2, Wait: waitOf(5, 20), MayPutOff: true}},
		{"postponed", sound, public.Ticket{Phase: waiting, Ahead: 1, Postponed: later}},
		{"risk", book, public.Ticket{Phase: waiting, Ahead: 25, Wait: waitOf(120, 200), Risk: risk, Closes: later, Unstaffed: true, Break: true, Stay: true}},
		{"absent-risk", book, public.Ticket{Phase: waiting, Absent: true, Ahead: 2, Wait: waitOf(5, 20), Risk: risk, Closes: later}},
		{"advice", book, public.Ticket{Phase: waiting, Advice: nobody, Unstaffed: true, Risk: risk, Closes: later}},
		{"absence", book, public.Ticket{Phase: waiting, Advice: absence, Unstaffed: true, Risk: risk}},
		{"not-today", book, public.Ticket{Phase: waiting, Risk: public.NotToday, Advice: absence}},
		{"next-day", book, public.Ticket{Phase: waiting, Risk: public.NotToday, Overnight: true}},
		{"parked", []string{"#i-am-back", "#book"}, public.Ticket{Phase: queue.Parked, MayReportBack: true, Risk: risk, Closes: later}},
		{"alert", nil, public.Ticket{Phase: waiting, Alert: true}},
		{"stay", nil, public.Ticket{Phase: queue.Called, Call: public.Call{Desk: 3, Stay: true}}},
		{"served", nil, public.Ticket{Phase: queue.Serving, Call: call}},
		{"missed", nil, public.Ticket{Phase: queue.Missed}},
		{"gave-up", nil, public.Ticket{Phase: queue.Left}},
		{"cancelled", nil, public.Ticket{Phase: queue.Cancelled}},
	}
}

// maxWords are the budgets of the ordinary path, without header and footer.
var maxWords = map[string]map[string]int{
	"queues":  {"pl": 217, "en": 244, "uk": 227},
	"waiting": {"pl": 52, "en": 63, "uk": 55},
	"next":    {"pl": 55, "en": 65, "uk": 59},
}

var wordOnPhone = regexp.MustCompile(`[\pL\pN][^\s\x{a0}]*`)

func TestAPhoneNeedsNoScrolling(t *testing.T) {
	t.Parallel()
	tab, cases := browser.Open(t), standingCases()
	address, steps := serveStill(t, cases), map[public.Step]bool{}
	look := func(name, lang, path string, selectors ...string) {
		tab.Navigate(address + path)
		tab.Until(`document.getElementById("reload").hidden && document.fonts.status === "loaded"`)
		for _, s := range selectors {
			var bottom float64
			tab.Eval(fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().bottom + scrollY`, s), &bottom)
			if bottom <= 0 || bottom > 640 {
				t.Errorf("%s in %s: %s ends at %.0f pixels, want it within 640", name, lang, s, bottom)
			}
		}
		if most, has := maxWords[name][lang]; has {
			if got := len(wordOnPhone.FindAllString(tab.Text("main"), -1)); got > most {
				t.Errorf("%s has %d words in %s, want at most %d", name, got, lang, most)
			}
		}
		tab.SaveToGallery("first-" + name + "." + lang)
	}
	for _, lang := range i18n.Codes() {
		look("queues", lang, "/?lang="+lang, "#status", "#book", "#find")
		for i, c := range cases {
			steps[c.ticket.Step()] = true
			look(c.name, lang, pageOfTicket(idOfStanding(i), lang), append([]string{"#standing"}, c.actions...)...) // the number is above it
		}
	}
	if want := 12; len(steps) != want {
		t.Errorf("the cases have %d steps, want all %d", len(steps), want)
	}
}
