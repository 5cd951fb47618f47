package changes

import (
	"context"
	"html"
	"net/http/httptest"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	hall "okienko/apps/hall/flow"
	"okienko/apps/hall/flow/player"
	"okienko/apps/kiosk/kiosktest"
	"okienko/apps/web/site"
	"okienko/cluster"
	"okienko/internal/mail"
	"okienko/internal/status/feed"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/forecast"
	"okienko/office/officetest"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
	"okienko/office/signage"
)

func plain(text string) string { return strings.Join(strings.Fields(text), " ") }

func words(lang string, all ...phrase.Text) string {
	var list []string
	for _, t := range all {
		list = append(list, i18n.Localize(lang, t))
	}
	return plain(strings.Join(list, " · "))
}

// readEverywhere returns, by channel, what those who come for the service read. It leaves the office as it was.
func (o *town) readEverywhere(lang string) map[string]string {
	s := officetest.Copy(o.office)
	k := kiosktest.NewKiosk(kiosktest.Machines()[0].Config, s)
	if lang != "pl" {
		k.Touch("lang:" + lang)
	}
	k.Tap("tile:" + strconv.Itoa(slices.IndexFunc(s.Queue.Plan.Menu, func(item plan.MenuItem) bool { return item.Service == o.service.ID })))
	beforeTicket := kioskWords(k, lang)
	k.Touch("take")
	k.Settle()
	paper := k.Prints[0].Printout
	web := o.site(s)
	return map[string]string{
		"kiosk": beforeTicket + kioskWords(k, lang),
		"paper": plain(paper.Office + " " + paper.Service + " " + words(lang, paper.Where...)),
		"phone": readPage(web, "t/"+queue.ShortCode(k.Prints[0].Ticket), lang),
		"web":   readPage(web, token.Page(), lang),
		"mail":  plain(o.letter(booking.ReminderMail, lang).Compose(booking.Contact{Token: token}).Text),
		"hall":  hallWords(s, s.Queue.Plan.Desks[o.desks[0]].ID, k.Now, lang),
	}
}

func kioskWords(k *kiosktest.Kiosk, lang string) string {
	texts := []phrase.Text{k.Screen().Title}
	for _, it := range k.Screen().Items {
		texts = append(append(texts, it.Label), it.Detail...)
	}
	return words(lang, texts...)
}

// hallWords reads the display before and after a desk's call.
func hallWords(s *office.State, desk plan.DeskID, at queue.Moment, lang string) (read string) {
	board := func() hall.Board {
		m := hall.New(hall.Config{Hall: "h1", Lang: lang, Zone: kiosktest.Zone, Width: 1920, Height: 1080, Diagonal: 43, Distance: 5000})
		m, _ = hall.Update(m, feed.Update{State: s, Now: at, Jump: true})
		m, _ = hall.Update(m, feed.Tick{Now: at})
		return m.Board()
	}
	for _, q := range board().Queues {
		read += q.Name + " "
	}
	kiosktest.Do(s, queue.CallNext{Desk: desk}, at)
	for _, c := range board().Calls {
		read += words(lang, c.Sign, c.Directions)
	}
	return plain(read)
}

// watchHall returns a hall's board, and the sentences that take turns in its line.
func watchHall(id plan.HallID, s *office.State, at queue.Moment) (first hall.Board, lines []string) {
	m := hall.New(hall.Config{Hall: id, Lang: "pl", Zone: kiosktest.Zone, Width: 1920, Height: 1080, Diagonal: 43, Distance: 5000})
	m, _ = hall.Update(m, feed.Contact{Current: true})
	m, _ = hall.Update(m, feed.Update{State: s, Now: at, Jump: true})
	first = m.Board()
	for turn := range 12 {
		m, _ = hall.Update(m, feed.Tick{Now: at.Add(time.Duration(turn) * 10 * time.Second)})
		lines = append(lines, plain(m.Board().CalendarNotice))
	}
	slices.Sort(lines)
	return first, slices.Compact(lines)
}

func (o *town) isDisplayDark(date calendar.Date, t calendar.TimeOfDay) bool {
	at, _ := o.office.Bookings.Zone.Moment(date, t)
	m := player.New(player.Config{Machine: display, Distance: 5000, Zone: kiosktest.Zone})
	for _, msg := range []player.Msg{
		player.ScreenConfigured{Diagonal: 1397, Queue: true}, player.Resized{Width: 1920, Height: 1080},
		feed.Tick{Now: at}, feed.Contact{Current: true}, feed.Update{State: o.office, Now: at},
	} {
		m, _ = player.Update(m, msg)
	}
	return m.Frame().Reason == signage.Dark
}

func (o *town) letter(kind booking.MailKind, lang string) mail.Draft {
	l := mail.DraftOf(booking.Mail{Kind: kind, Booking: token.ID()}, &o.office.Bookings, &o.office.Queue, now)
	l.Booking.Lang = lang
	return l
}

// member answers the web program from a state that does not change.
type member struct {
	site.Client
	state *office.State
	heard chan struct{}
	ended <-chan struct{}
}

func (m member) Now() queue.Moment { return m.state.Queue.Now }

func (member) Do(context.Context, office.Command) (office.Answer, error) { return office.Answer{}, nil }

func (m member) Public(ctx context.Context, known cluster.Public) (cluster.Public, error) {
	if version := (cluster.PublicVersion{Setup: "1", Live: "1"}); known.Version != version {
		f := forecast.Of(&m.state.Queue, m.Now())
		live := public.Read(m.state, m.Now()).With(&f)
		return cluster.Public{Version: version, At: m.Now(), Setup: &public.Setup{Office: public.OfficeOf(m.state)}, Live: &live}, nil
	}
	close(m.heard)
	<-m.ended // a slow test outlasts ctx, and must not lose its contact
	<-ctx.Done()
	return known, ctx.Err()
}

func (m member) Booking(_ context.Context, id booking.ID) (booking.View, error) {
	view, _ := m.state.Bookings.View(&m.state.Queue, id, m.Now())
	return view, nil
}

func (m member) FreeTimes(_ context.Context, search booking.Search) ([]booking.Day, error) {
	return m.state.Bookings.FreeDays(&m.state.Queue, search, m.Now()), nil
}

func (o *town) site(s *office.State) *site.Site {
	m := member{state: officetest.Copy(s), heard: make(chan struct{}), ended: o.t.Context().Done()}
	pages := site.New(site.Config{Client: m})
	go pages.Run(o.t.Context())
	<-m.heard
	return pages
}

func get(pages *site.Site, path, lang string) string {
	w := httptest.NewRecorder()
	pages.ServeHTTP(w, httptest.NewRequest("GET", "/"+path+"?lang="+lang, nil))
	return w.Body.String()
}

var tag = regexp.MustCompile(`<[^>]*>`)

func readPage(pages *site.Site, path, lang string) string {
	return plain(html.UnescapeString(tag.ReplaceAllString(get(pages, path, lang), " ")))
}

// canBook reports whether the web has a button for a time.
func (o *town) canBook(service plan.ServiceID, date calendar.Date, t calendar.TimeOfDay) bool {
	at, _ := o.office.Bookings.Zone.Moment(date, t)
	return strings.Contains(get(o.site(o.office), "book/"+string(service)+"/"+date.String(), "pl"), strconv.FormatInt(int64(at), 10))
}
