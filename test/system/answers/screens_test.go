package answers

import (
	"context"
	"html"
	"math/rand/v2"
	"net/http/httptest"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"okienko/apps/desk/desktest"
	desk "okienko/apps/desk/flow"
	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/viewmodel"
	hall "okienko/apps/hall/flow"
	kiosk "okienko/apps/kiosk/flow"
	"okienko/apps/kiosk/kiosktest"
	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/spoken"
	"okienko/office"
	"okienko/office/forecast"
	"okienko/office/plan"
	"okienko/office/plan/edit"
	"okienko/office/public"
	"okienko/office/queue"
)

// upstairs is the desk of the service "drogi".
const upstairs = "d8"

// town is an office in which one service is watched. Its commands go through the model of a desk's
// window, so that is current; the other models are started anew.
type town struct {
	*desktest.Desk
	t       *testing.T
	random  *rand.Rand
	service plan.Service
	tile    int
	desks   []plan.DeskID // that serve it; the window is at the first
	favours bool          // some people have priority
	issued  int
	kiosk   *kiosktest.Kiosk
	printed string // where the paper sends its holder
}

func newTown(t *testing.T, r *rand.Rand) *town {
	s := kiosktest.EmptyOffice()
	s.Machines.Level = office.Level

	o := &town{t: t, random: r, tile: r.IntN(3), favours: r.IntN(2) == 0}
	o.service, _ = s.Queue.Plan.Service(s.Queue.Plan.Menu[o.tile].Service)
	for _, d := range s.Queue.Plan.Desks {
		if d.Offers(o.service.ID) {
			o.desks = append(o.desks, d.ID)
		}
	}

	o.Desk = &desktest.Desk{Office: s, Now: kiosktest.Morning, Model: desk.New(desk.Config{Zone: kiosktest.Zone, Machine: "desk-1"})}
	o.Send(feed.Contact{Current: true})

	p := edit.Clone(s.Queue.Plan)
	p.Revision++
	p.Desks[2].Room = p.Desks[1].Room // each of the others has its own
	o.must(queue.AdoptPlan{Plan: p})

	o.must(queue.LeaveDesk{Desk: o.desks[0]})
	o.SignIn(o.desks[0])
	if !o.seated() {
		t.Fatalf("the clerk cannot sign in: %v", o.Refusals)
	}
	return o
}

func (o *town) must(c office.Command) {
	o.t.Helper()
	if r := o.Do(c).Refusal; r != nil {
		o.t.Fatalf("%s is refused: %v", c.Kind(), r)
	}
}

func (o *town) pass(d time.Duration) {
	o.Now = o.Now.Add(d)
	o.must(queue.PassTime{})
}

func (o *town) issue(class queue.Class) queue.TicketID {
	o.issued++
	id := kiosktest.ID(5000 + o.issued)
	o.Do(queue.IssueTicket{Ticket: id, Service: o.service.ID, Class: class, Source: queue.FromKiosk, Lang: "pl", Place: "k1", NoPaper: true})
	return id
}

func words(all ...phrase.Text) string {
	var list []string
	for _, t := range all {
		list = append(list, i18n.Localize("pl", t))
	}
	return strings.Join(list, " · ")
}

func forTheEar(text string) string { return spoken.Text("pl", text, nil) }

func (o *town) seated() bool { return o.Screen().Name == viewmodel.Working }

func (o *town) deskQueue() string { return words(o.Screen().Wait) }

func (o *town) deskTicket() (queue.TicketID, string) {
	o.Press(action.WalkIn)
	o.Wait(time.Second)
	o.Send(desk.ChoiceTaken{ID: string(o.service.ID)})
	o.Press(action.Accept)
	o.pass(time.Second) // a window makes a forecast once a second
	given, all := o.Screen().Issued, o.Office.Queue.Tickets
	if given.Number == "" {
		o.t.Fatalf("the desk gives no ticket: %v", o.Refusals)
	}
	return all[len(all)-1].ID, words(given.Ahead, given.Wait)
}

// atKiosk returns a kiosk that has just started.
func (o *town) atKiosk() *kiosktest.Kiosk {
	k := kiosktest.NewKiosk(kiosktest.Machines()[0].Config, o.Office)
	k.Now = o.Now
	k.SendEvents()
	return k
}

func kioskItem(k *kiosktest.Kiosk, id string) (string, bool) {
	it, there := k.Screen().Item(id)
	return words(append([]phrase.Text{it.Label}, it.Detail...)...), there
}

func (o *town) kioskQueue() (string, bool) {
	o.kiosk = o.atKiosk()
	o.kiosk.Tap("tile:" + strconv.Itoa(o.tile))
	said, offered := kioskItem(o.kiosk, "wait") // at a free desk it promises no call before the ticket
	return strings.Replace(said, words(phrase.T("answer.nobody_ahead")), words(phrase.T("answer.at_once")), 1), offered
}

// kioskTicket goes on from kioskQueue. The id is empty if the kiosk refuses.
func (o *town) kioskTicket(favour bool) (id queue.TicketID, screen, paper string) {
	k := o.kiosk
	if _, offered := kioskItem(k, "wait"); !offered {
		return "", "", ""
	}
	if favour {
		k.Touch("favour")
	}
	return o.take()
}

// take touches "Take a ticket".
func (o *town) take() (id queue.TicketID, screen, paper string) {
	k := o.kiosk
	k.Touch("contrast") // with an aid, the number's page has the wait too
	k.Touch("take")
	k.Settle()
	if len(k.Prints) == 0 {
		o.t.Fatalf("nothing is printed, and the kiosk shows %s", k.Screen().Name)
	}
	o.Now = k.Now
	o.pass(0)
	p := k.Prints[0].Printout
	screen, _ = kioskItem(k, "wait")
	o.printed = words(p.Where...)
	return k.Prints[0].Ticket, screen, words(append([]phrase.Text{p.Subtitle}, p.Wait...)...)
}

func (o *town) scan(id queue.TicketID) string {
	k := o.atKiosk()
	k.Send(kiosk.Scanned{Text: o.Office.Queue.Plan.StatusPage() + string(o.kiosk.Address(id)), Now: k.Now})
	said, _ := kioskItem(k, "message")
	return said
}

// published stands for a member that has published one view.
type published struct {
	site.Client
	view  cluster.Public
	heard chan struct{}
}

func (p published) Now() queue.Moment { return p.view.At }

func (published) Do(context.Context, office.Command) (office.Answer, error) {
	return office.Answer{}, nil
}

func (p published) Public(ctx context.Context, known cluster.Public) (cluster.Public, error) {
	if known.Version != p.view.Version {
		return p.view, nil
	}
	close(p.heard)
	<-ctx.Done()
	return known, ctx.Err()
}

var tag = regexp.MustCompile(`<[^>]*>`)

// page returns the words in a part of a web page.
func (o *town) page(path string, part *regexp.Regexp) string {
	f := forecast.Of(&o.Office.Queue, o.Now)
	live := public.Read(o.Office, o.Now).With(&f)
	member := published{heard: make(chan struct{}), view: cluster.Public{
		Version: cluster.PublicVersion{Setup: "1", Live: "1"}, At: o.Now, Setup: &public.Setup{Office: public.OfficeOf(o.Office)}, Live: &live,
	}}
	pages := site.New(site.Config{Client: member})
	ctx, stop := context.WithCancel(o.t.Context())
	defer stop() // or a slow test would outlast its contact with the member
	go pages.Run(ctx)
	<-member.heard
	w := httptest.NewRecorder()
	pages.ServeHTTP(w, httptest.NewRequest("GET", path+"?lang=pl", nil))
	found := part.FindString(w.Body.String())
	if found == "" {
		o.t.Fatalf("%s has no %s:\n%s", path, part, tag.ReplaceAllString(w.Body.String(), ""))
	}
	words := html.UnescapeString(tag.ReplaceAllString(found, " "))
	return strings.ReplaceAll(words, "\u00a0", " ")
}

func (o *town) webQueue() string {
	name := regexp.QuoteMeta(o.service.Name.PL)
	return o.page("/", regexp.MustCompile(name+`</a>.*?</ul>(<p>.*?</p>)?`))
}

var standing = regexp.MustCompile(`(?s)<div id="standing".*?</div>`)

func (o *town) phone(id queue.TicketID) string { return o.page("/t/"+queue.ShortCode(id), standing) }

func (o *town) hall() hall.Model {
	m := hall.New(hall.Config{Hall: "h1", Zone: kiosktest.Zone, Width: 1920, Height: 1080, Diagonal: 43, Distance: 5000})
	m, _ = hall.Update(m, hall.VoicesFound{Languages: []string{"pl"}})
	m, _ = hall.Update(m, feed.Update{State: o.Office, Now: o.Now, Jump: true})
	m, _ = hall.Update(m, feed.Tick{Now: o.Now})
	return m
}

// hallQueue returns the row of the service. The hall has none for an empty queue.
func (o *town) hallQueue() string {
	for _, q := range o.hall().Board().Queues {
		if q.Letters == o.service.Series {
			return words(q.Notes...)
		}
	}
	return ""
}

// hallCall tells a running display of a call, and lets it speak all that it has to.
func (o *town) hallCall(m hall.Model, id queue.TicketID) (shown, said string) {
	t, _ := o.Office.Queue.Ticket(id)
	inbox := []hall.Msg{feed.Update{State: o.Office, Now: o.Now}}

	for second := range 60 {
		inbox = append(inbox, feed.Tick{Now: o.Now.Add(time.Duration(second) * time.Second)})
		for ; len(inbox) > 0; inbox = inbox[1:] {
			var do []hall.Intent
			m, do = hall.Update(m, inbox[0])
			for _, i := range do {
				if play, is := i.(hall.PlayChime); is {
					inbox = append(inbox, hall.ChimeDone{Call: play.Call, Heard: true}, hall.SpeechDone{Call: play.Call})
					for _, s := range play.Speech {
						if strings.Contains(s.Text, forTheEar(t.Number())) {
							said = s.Text
						}
					}
				}
			}
		}
	}

	for _, c := range m.Board().Calls {
		if c.Number == t.Number() && c.Awaited {
			shown = words(c.Sign) + ", " + words(c.Directions)
			if c.SignNumber != "" && !m.Board().ByRoom {
				shown = words(c.Directions) + ", " + words(c.Sign)
			}
		}
	}
	return shown, said
}
