package site

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/calendartext"
	"okienko/internal/text/queuetext"
	"okienko/office/booking"
	"okienko/office/calendar"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// A ticket's page, at t/CODE, tells a resident where she stands in the queue. There are two kinds
// of code. The long one, in the paper's QR code, also lets her act, for example give the ticket up.
// The short one, printed for typing, lets her only look.

// holder is a visitor who has presented one of a ticket's codes.
type holder struct {
	key  public.Key     // finds the ticket in the snapshot
	id   queue.TicketID // empty for the short code, which lets its holder look but not act
	path string         // of the ticket's page
}

// holderOf parses a ticket's long code (a queue.Address) or its short code, in any letter case. It
// returns false if code is neither. The ticket need not exist.
func (req *request) holderOf(code string) (holder, bool) {
	code = strings.ToUpper(code)
	if address, ok := queue.AddressIn(code); ok && string(address) == code {
		ids := address.Opens() // the identifiers that its ticket may have
		known := slices.IndexFunc(ids, func(id queue.TicketID) bool { return req.tickets[public.KeyOf(id)] != nil })
		id := ids[max(0, known)] // the first, if the office knows none of them
		return holder{key: public.KeyOf(id), id: id, path: "t/" + code}, true
	}
	code, ok := parseShortCode(code)
	return holder{key: public.KeyOfShortCode(code), path: "t/" + code}, ok
}

// bookedTicketPath returns the path of the page of an appointment's ticket.
// A ticket whose identifier is only a digest has no status code, so the booking's token opens it.
func bookedTicketPath(token booking.Token, id queue.TicketID) string {
	if id.IsDigest() {
		return "t/" + string(token)
	}
	return "t/" + queue.StatusCode(id)
}

// withTicket runs a handler for the ticket whose code is in the path, in the ticket's language.
func withTicket(handler func(*request, holder)) func(*request) {
	return withCode(func(req *request, h holder) {
		if req.tickets[h.key] == nil {
			req.showMessage(http.StatusNotFound, "kiosk.place_ended", "site.gone_advice")
			return
		}
		handler(req, h)
	})
}

// withCode is like withTicket, but also runs the handler for a ticket that is gone. It limits the
// guessing of short codes.
func withCode(handler func(*request, holder)) func(*request) {
	return func(req *request) {
		h, ok := req.holderOf(req.r.PathValue("code"))
		if !ok {
			req.showNotFound()
			return
		}

		t := req.tickets[h.key]
		allowed := true
		if h.id == "" { // a short code can be guessed
			allowed = req.mayGuess(t != nil)
		}
		switch {
		case !allowed:
			req.showTooMany()
		case t == nil && req.stale: // the office does not answer, so the ticket may be newer than the snapshot
			req.showUnavailable(nil)
		default:
			if t != nil {
				req.preferLanguage(t.Lang)
			}
			handler(req, h)
		}
	}
}

// ticketPage is the data of pages/ticket.html.
type ticketPage struct {
	public.Ticket
	liveLinks
	standing
	ServiceInfo public.Service
	Services    string       // with the further ones of its appointment
	Room        string       // empty if it may be called to another room, or its holder is to stay
	WhereToWait string       // replaces Room for a holder who is to stay
	Building    *public.Site // if the office has several
	Messages    []staffMessage
	Link        string    // to this page
	Book        string    // link to the times of its service, if today may not reach it
	GiveUp      string    // link to the confirming step
	Push        pushLinks // zero if the office offers no notifications
	Soon        bool      // it is time to come back
	Over        bool      // the phone may forget its subscription
	Lit         bool      // it is being called, and there is no alert
	Live        bool      // it has not ended
	NeedsScan   bool      // it could be given up, but not with the short code
}

// pushLinks are what a browser needs for notifications.
type pushLinks struct{ Change, Manifest, Worker, Scope string }

// ticketPage returns the data of a ticket's page. For a ticket that is gone, it has only the links
// and a headline.
func (req *request) ticketPage(h holder) ticketPage {
	p := ticketPage{liveLinks: req.liveLinks(h.path, h.path+"/events")}
	p.Link = p.Reload
	p.GiveUp = req.link(h.path + "/give-up")

	t := req.tickets[h.key]
	p.Over = t == nil || t.Phase == queue.Finished || t.Phase == queue.Left
	if t == nil {
		p.standing = standing{Headline: req.t("kiosk.place_ended"), Lines: []string{req.t("site.gone_advice")}}
		return p
	}

	p.Ticket = *t
	p.Lit = t.Phase == queue.Called && !t.Alert
	p.Live = t.Phase.Live() && t.Step() != public.StepNotToday
	p.Soon = t.Near() && !req.stale
	p.ServiceInfo, _ = req.office.Service(t.Service)
	services := req.servicesOf(t.Service, t.Also)
	p.Services = req.namesOf(services)
	p.ServiceInfo.Bring = req.documentsFor(services)

	date := req.dayOfVisit(t)
	at := req.venueOn(t.Service, date)
	// Today the place is known more exactly: by the time of day, or from the ticket itself.
	if date == req.today() {
		at = req.venueFor(t.Service, max(req.now(), req.live.Day.Opens))
		if t.Place.Site != "" {
			at = req.venueAt(t.Service, t.Place)
		}
	}

	// StandIn means that only desks of another department call the service now, and they may sit
	// elsewhere. No room is named either if the clerk will come to the holder (Stay), or will meet
	// her on the ground floor.
	isRoomKnown := !t.StandIn || t.Place.Site != "" || at.Moved || req.isInOneRoom(t.Service, date)
	if isRoomKnown && !t.Stay && !t.OnGroundFloor {
		p.Room = at.Room
	}
	isOneOfSeveral := at.Building.ID != "" && len(req.office.Sites) > 1
	if isOneOfSeveral || at.Address != "" {
		p.Building = &at.Building
	}

	p.Messages = append(req.messagesFor(t), req.sentencesFor(t, date)...)
	p.NeedsScan = h.id == "" && t.MayGiveUp

	// The short code gives no buttons, and none would work while the office does not answer.
	if h.id == "" || req.stale {
		p.MayGiveUp = false
		p.MayPutOff = false
		p.MayReportBack = false
	}

	p.standing = req.standing(&p.Ticket)
	if stay := queuetext.WhereToWait(t); !stay.Empty() {
		p.WhereToWait = req.localize(stay)
	}
	if t.Risk != "" && p.ServiceInfo.Bookable && !req.stale { // it may not be called today, so offer an appointment
		p.Book = req.link("book/" + url.PathEscape(string(t.Service)))
	}
	return p
}

// dayOfVisit returns today, or for a ticket that is kept overnight the next day of its service.
func (req *request) dayOfVisit(t *public.Ticket) calendar.Date {
	today := req.today()
	if t.Step() != public.StepNextDay {
		return today
	}
	opensLaterToday := !req.hasBegun() && req.days.On(today).Service(t.Service).Hours.Valid()
	if opensLaterToday {
		return today
	}
	return cmp.Or(req.days.NextOpen(t.Service, today), today)
}

// isInOneRoom reports whether all desks that serve a service on a date, including stand-ins, are in
// the service's own room.
func (req *request) isInOneRoom(id plan.ServiceID, date calendar.Date) bool {
	day := req.days.On(date)
	at := day.Place(id)
	sitsElsewhere := func(d plan.Desk) bool { return !at.Includes(day.LocationFor(d, id)) }
	return at.Room != "" && !slices.ContainsFunc(day.Desks(id), sitsElsewhere)
}

// staffMessage is a hall's message, with the language that it is written in.
type staffMessage struct{ Lang, Text string }

// messagesFor returns the messages of a ticket's halls, and the reason for its delay unless its
// standing gives that. Messages may name somebody, so only people who are still in the queue get
// them.
func (req *request) messagesFor(t *public.Ticket) (all []staffMessage) {
	if !t.Phase.Live() || t.Alert || req.stale {
		return nil
	}

	service, _ := req.office.Service(t.Service)
	for _, q := range req.live.Queues {
		if q.Department != service.Department {
			continue
		}
		needsReason := t.Delayed && !queuetext.IsStopAnnounced(t.Answer())
		for _, o := range q.Services {
			reason := o.Reason.In(req.lang)
			if needsReason && o.Service == t.Service && reason != "" {
				all = append(all, staffMessage{o.Reason.LangIn(req.lang), reason})
			}
		}
		for _, text := range q.Messages {
			all = append(all, staffMessage{text.LangIn(req.lang), text.In(req.lang)})
		}
	}
	return all
}

// sentencesFor returns the office's announcements from the calendar for the date on which a ticket
// is to be served.
func (req *request) sentencesFor(t *public.Ticket, date calendar.Date) []staffMessage {
	if !t.Phase.Live() || t.Alert {
		return nil
	}
	return req.cachedForMinute("sentences "+string(t.Service)+" "+date.String(), func() (all []staffMessage) {
		for _, e := range req.sentencesOn(t.Service, date) {
			text := req.datedLine(calendartext.FormatHours(e.During), e.Sentence.In(req.lang))
			all = append(all, staffMessage{Lang: e.Sentence.LangIn(req.lang), Text: text})
		}
		return all
	})
}

// title returns the title for the browser's tab: the ticket's number and standing.
func (p ticketPage) title() string {
	if p.Number == "" {
		return p.Headline
	}
	return p.Number + ": " + p.Headline
}

// SaysSoon reports whether the page says in words that it is time to come back, once Soon is set. It rings either way.
func (p ticketPage) SaysSoon() bool {
	hasOtherNews := p.Stay || p.Delayed || p.Risk != ""
	return (p.Ahead > 0 || p.Booked != 0) && !hasOtherNews
}

// CallMark returns a value that changes with every call of the ticket, or "" unless it is being
// called.
func (p ticketPage) CallMark() string {
	if !p.Lit {
		return ""
	}
	return strconv.FormatInt(int64(p.Call.At), 10)
}

func showTicket(req *request, h holder) { req.renderTicket(http.StatusOK, h) }

func (req *request) renderTicket(status int, h holder, errors ...formError) {
	p := req.ticketPage(h)
	if req.offersPush() {
		p.Push = pushLinks{
			req.link(h.path + "/push"),
			req.link(h.path + "/manifest"),
			req.root + "push-worker.js",
			req.root + h.path,
		}
	}
	req.render(status, "ticket", page{
		Title:   p.title(),
		Errors:  errors,
		Here:    p.Link,
		Scripts: []string{"live.js", "push.js"},
		Data:    p,
	})
}
