package site

import (
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	qrcode "github.com/skip2/go-qrcode"

	"okienko/internal/mail/ical"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/text/queuetext"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// This file serves an appointment's own page, at b/TOKEN, and its calendar file. The token is the
// secret in the holder's link. A booking is Held while its form is being filled in, Unconfirmed
// until the link in a mail is followed, and then Booked. It is Displaced if the office can no longer
// serve it at its time.
//
// req.stale means that the office does not answer, so the page shows what was last known.

// appointmentDetails describes a booking for the templates, in the request's language and with the
// names that the office uses now.
type appointmentDetails struct {
	booking.View
	req *bookingRequest

	Service  string // the names of all its services
	When     string
	Party    string // "4 people"; empty where nobody is asked how many
	Where    string // the building and the room
	Room     string // like Where, but without the building if that is the regular one
	Building public.Site
	Bring    []plan.Names // the documents to bring
	Until    string       // the end of a hold or of the time to confirm
	Reason   string       // why the office has withdrawn, changed or cancelled it; may be empty
	Movable  bool         // it can be moved on these pages
	Stranded bool         // it has lost its time, and cannot be moved on these pages

	GroundFloor string // what to do if one needs the ground floor; empty unless the room is upstairs
}

// Below returns the link to the booking's page, with a path such as "/move" added.
func (d appointmentDetails) Below(path string) string { return d.req.link(d.req.token.Page() + path) }

// details returns the details of a booking for its pages.
func (req *bookingRequest) details(view booking.View) appointmentDetails {
	service, _ := req.office.Service(view.Service)
	day := req.days.On(req.dateOf(view.At))
	place := view.Place
	if place.Site == "" { // it is at the service's place of that day
		place = day.Place(view.Service)
	}
	at := req.venueAt(view.Service, place)

	var groundFloor string
	isCalledOff := view.Displaced || view.Phase == booking.Cancelled
	if note := queuetext.GroundFloorNote(req.days.Plan, day, view.Service, place); !note.Empty() && !isCalledOff {
		groundFloor = req.localize(note)
	}
	var party string
	if max(service.People, view.People) > 1 {
		party = req.localize(phrase.Plural("common.people", max(1, view.People)))
	}
	services := req.servicesOf(view.Service, view.Also)
	reason := req.name(view.Reason)

	// If the office has moved or cancelled the booking, the reason for that is shown instead.
	if view.ByOffice && !view.Displaced {
		reason = req.marker().untranslated(unmarked(view.OfficeReason))
	}

	return appointmentDetails{
		View:        view,
		req:         req,
		Service:     req.namesOf(services),
		Bring:       req.documentsFor(services),
		Building:    at.Building,
		When:        req.longMoment(view.At),
		Party:       party,
		Where:       req.where(at),
		Room:        at.Brief,
		Until:       req.deadline(view.Until),
		Movable:     req.canMove(view),
		Stranded:    view.Displaced && !req.canMove(view),
		Reason:      reason,
		GroundFloor: groundFloor,
	}
}

// deadline formats the end of a period, with its day.
func (req *bookingRequest) deadline(end queue.Moment) string {
	return i18n.Deadline(req.lang, req.local(end), req.local(req.booker.office.Now()))
}

// lastingPage returns the path and query at which the appointment can be reached until its day.
func (req *bookingRequest) lastingPage(view booking.View) *url.URL {
	switch {
	case req.passBooking != "": // a pass expires, so lead to the form that asks for the code
		return &url.URL{Path: "b/"}
	case view.IsClosedTo(req.token): // the browser that booked gets in only with its secret
		return &url.URL{Path: req.token.Page(), RawQuery: nextKey + "=" + string(req.secret)}
	}
	return &url.URL{Path: req.token.Page()}
}

// appointmentPage is the data of the pages that showAppointment renders.
type appointmentPage struct {
	bookingHead
	appointmentDetails
	IsBooker   bool   // see bookingRequest.isBooker
	SentTo     string // the mail address, while the draft remembers it
	TicketLink string
	BookAgain  string // link to the free times of the same services, if they can be booked online
	Found      bool   // it was found by its code, so the page's address will not last
	ViewOnly   bool   // see pass.mayChange
	Lasting    string // see lastingPage
	Ended      bool   // its ticket has ended
	ComeBack   string // while the office has no majority: when the appointment can be changed again
	QR         qrPicture

	// The fields below are set by addArrival.
	Come, Last    string // when to come, and until when checking in keeps the time, unless the building closes first
	NotBefore     string // when checking in begins; empty without a limit
	Late          bool
	AllClearUntil string // after an alert: until when the holder can still come, as the mail says
	Unattended    bool   // it is today, and its clerk has left
	Uncertain     bool   // it is still valid, but falls into a closure until further notice
	WhyDelayed    string // the reason of a stop that may delay it
	WhyWithdrawn  string
	Notes         []string // the office's announcements for its day
	CanWait       bool     // the holder may join the waiting list for an earlier day
	Proposal      string   // the earlier time that the office proposes
	ProposalEnd   string   // until when the proposal can be accepted
	ProposalWhere string   // set if the proposal is at another location
}

// showOwnPage shows the page that fits the phase of the token's booking, or redirects to the step
// that comes next.
func (req *bookingRequest) showOwnPage() {
	view, ok := req.loadForReading()
	if view.IsFinal() {
		req.booker.drafts.clear(req.id())
	}

	switch {
	case !ok: // the visitor has been answered
	case view.Phase == noBooking:
		req.showNoBooking()
	case view.Phase == booking.Held:
		req.redirect(req.token.Page() + "/contact")
	case view.Phase == booking.Unconfirmed && req.stale: // the office will book it without confirmation
		req.showAppointment(http.StatusOK, "booking_mail", "night.kept_heading", view, "")
	case view.Phase == booking.Unconfirmed && view.MailLate: // the mail may not arrive in time
		req.showAppointment(http.StatusOK, "booking_mail", "unsent.heading", view, "")
	case view.Phase == booking.Unconfirmed:
		req.showAppointment(http.StatusOK, "booking_mail", "book.mail_heading", view, "")
	case view.Phase == booking.Cancelled:
		req.showAppointment(http.StatusOK, "booking_over", "book.cancelled_heading", view, "")
	case view.Phase == booking.Arrived && req.ticketEnded(view):
		req.showAppointment(http.StatusOK, "booking_over", "book.ended_heading", view, "")
	case view.Phase == booking.Arrived:
		req.showAppointment(http.StatusOK, "booking_over", "book.arrived_heading", view, "")
	case req.details(view).Stranded:
		req.showAppointment(http.StatusOK, "booking_booked", "book.displaced_heading", view, "book.cannot_move_displaced")
	case view.Displaced:
		req.showAppointment(http.StatusOK, "booking_booked", "book.displaced_heading", view, "book.displaced")
	default:
		req.showAppointment(http.StatusOK, "booking_booked", "book.booked_heading", view, "")
	}
}

// ticketEnded reports whether the ticket that the booking became at check-in has ended. A missed
// ticket has not, since staff can still call it.
func (req *bookingRequest) ticketEnded(view booking.View) bool {
	t := req.tickets[public.KeyOf(view.Ticket)]
	return t != nil && !t.Phase.Live() && t.Phase != queue.Missed
}

// showAppointment renders the template name for a booking. heading and notice are catalogue keys,
// and notice may be empty.
func (req *bookingRequest) showAppointment(status int, name, heading string, view booking.View, notice string) {
	data := appointmentPage{
		appointmentDetails: req.details(view),
		Found:              req.passBooking != "",
		ViewOnly:           req.viewOnly,
		Lasting:            req.lastingPage(view).String(),
		IsBooker:           req.isBooker(),
	}
	var p page
	data.bookingHead, p.Title = req.head(heading, "")
	if notice != "" {
		data.Notice = req.t(notice)
	}
	if req.stale {
		data.ComeBack = req.comeBackAdvice()
		data.Alert = false // it may have ended since
		data.Drill = false
	}
	if d, _ := req.ownDraft(); data.IsBooker {
		data.SentTo = d.addressOf(view)
	}
	if view.Code != "" {
		data.QR = qrOf(booking.ScanText(view.Code))
	}

	if view.Ticket != "" {
		data.TicketLink = req.link(bookedTicketPath(req.token, view.Ticket))
		data.Ended = req.ticketEnded(view)
	}
	isTokenClosed := view.Ticket.IsDigest() && view.IsClosedTo(req.token)
	if data.Found || isTokenClosed { // neither the code nor a replaced token opens the ticket
		data.TicketLink = req.link("t/")
	}
	if data.Movable {
		data.BookAgain = req.link("book/"+string(view.Service), chooser{also: view.Also, people: max(1, view.People)}.query()...)
	}

	if name == "booking_booked" {
		req.addArrival(&data)
		p.Scripts = []string{"booking.js"}
	}

	p.Data = data
	p.Phone = data.Building.Phone
	req.render(status, name, p)
}

// addArrival adds what the holder needs for the day: when to come, warnings, and any proposal of another time.
func (req *bookingRequest) addArrival(data *appointmentPage) {
	now := req.booker.office.Now()
	last := data.At.Add(time.Duration(req.office.LateMinutes) * time.Minute)
	if data.Displaced {
		appointment := req.visitOn(req.dateOf(data.At), req.servicesOf(data.View.Service, data.Also))
		data.WhyWithdrawn = appointment.WithdrawalReason(data.View.Reason, req.lang, req.name)
	}

	day := req.days.On(req.dateOf(data.At))
	at := req.timeOfDay(data.At)

	// Warn if one of the services is closed at the appointment's minute until further notice, and
	// collect the office's announcements for the day.
	for _, s := range req.servicesOf(data.View.Service, data.Also) {
		own := day.Service(s.ID)
		untilFurtherNotice := own.NoEnd && !own.ForGood
		if untilFurtherNotice && !own.Hours.Holds(at, at+1) {
			data.Uncertain = true
		}
		for _, e := range req.sentencesOn(s.ID, day.Date) {
			note := req.datedLine(calendartext.FormatHours(e.During), req.name(e.Sentence))
			if !slices.Contains(data.Notes, note) {
				data.Notes = append(data.Notes, note)
			}
		}
	}

	doors := day.Doors(data.Building.ID)
	early := time.Duration(req.office.EarlyMinutes) * time.Minute
	if req.office.LimitsEarly && hourstext.IsEarlyLimitRelevant(at, doors, early) {
		data.NotBefore = req.clock(data.At.Add(-early))
	}
	lead := hourstext.ArrivalLead(at, doors, early)
	data.Come = req.clock(data.At.Add(-lead))
	if hourstext.IsOpenAfter(req.timeOfDay(last), doors) {
		data.Last = req.clock(last)
	}
	data.NoTicket = data.NoTicket || req.stale     // the office may have closed since
	data.Late = now > max(last, data.ExcusedUntil) // an evacuation may have extended the time
	if data.CheckInBy != 0 {
		data.Late = now > data.CheckInBy
		if !data.Late && !data.NoTicket && !data.Displaced {
			data.AllClearUntil = req.clock(data.CheckInBy)
		}
	}

	offer, _ := req.offerOf(data.View.Service) // the service's queue now; zero if none is listed
	data.Unattended = req.dateOf(now) == req.dateOf(data.At) && !req.stale && offer.Advice.Cause == public.ClerkLeft
	data.Delayed = data.Delayed && !req.stale // the stop may have ended since
	data.WhyDelayed = req.name(data.DelayReason)

	// The waiting list is for a booking on a later day whose holder has confirmed her mail and can move it here,
	// provided that its service is not suspended (Rests).
	isAfterToday := req.dateOf(now).Before(req.dateOf(data.At))
	data.CanWait = isAfterToday && (data.Mails && !data.Unverified || data.Earlier) && data.Movable && !req.days.On(req.today()).Rests(data.View.Service)
	if data.ProposedAt != 0 && now < data.ProposedUntil {
		data.Proposal = req.formatMoment(data.ProposedAt)
		data.ProposalEnd = req.deadline(data.ProposedUntil)
		proposed := req.venueFor(data.View.Service, data.ProposedAt)
		if req.where(proposed) != data.Where || proposed.Building.Address != data.Building.Address {
			data.ProposalWhere = req.whereAlone(proposed)
		}
	}
}

// qrPicture is a QR code with its margin, as an SVG path of lines one unit thick.
type qrPicture struct {
	Size int
	Path string
}

// qrOf draws text as a QR code. It returns the zero picture if that fails.
func qrOf(text string) qrPicture {
	code, err := qrcode.New(text, qrcode.High)
	if err != nil {
		return qrPicture{} // the digits serve as well
	}

	var path strings.Builder
	dots := code.Bitmap()
	for y, row := range dots {
		for x := 0; x < len(row); x++ {
			if row[x] {
				run := slices.Index(row[x:], false) // the margin ends every run
				// One line draws a run of dark dots, along the middle of their row.
				fmt.Fprintf(&path, "M%d %d.5h%d", x, y, run)
				x += run
			}
		}
	}
	return qrPicture{len(dots), path.String()}
}

// serveCalendarFile sends the iCalendar event for the resident's own calendar. For a cancelled
// booking, it sends an event that removes the earlier one.
func (req *bookingRequest) serveCalendarFile() {
	view, ok := req.loadForReading()
	if !ok {
		return
	}
	if view.Code == "" {
		req.redirect(req.token.Page())
		return
	}

	details := req.details(view)
	event := ical.Event{
		Booking:   string(req.id()),
		Changes:   view.Changes,
		Cancelled: view.Phase == booking.Cancelled || view.Displaced,
		Start:     view.At.Time(),
		Minutes:   view.Minutes,
		Written:   req.booker.office.Now().Time(),
		Title:     req.t("book.entry", "Office", req.office.Name.In(req.lang)),
		Location:  unmarked(details.Where),
		Details:   req.t("book.code") + ": " + phrase.Code(view.Code),
	}
	if view.People > 1 {
		event.Title += " (" + details.Party + ")"
	}

	building := details.Building
	if building.Address != "" { // calendars look the place up on a map, which knows no rooms
		event.Details += "\n" + req.t("mail.place", "Place", event.Location)
		event.Location = ical.Location(building.Name.In(req.lang), building.Address)
	}
	if details.GroundFloor != "" {
		event.Details += "\n" + details.GroundFloor
	}
	if building.Map != "" {
		event.Details += "\n" + req.t("mail.map") + " " + building.Map
	}
	if building.Phone != "" {
		event.Details += "\n" + req.t("mail.phone", "Phone", building.Phone)
	}
	if len(details.Bring) > 0 && !event.Cancelled {
		event.Details += "\n\n" + req.t("mail.bring")
		for _, document := range details.Bring {
			event.Details += "\n- " + document.In(req.lang)
		}
	}

	if req.office.WebAddress != "" {
		lasting := req.lastingPage(view)
		if req.lang != req.office.Lang() { // as in mail
			query := lasting.Query()
			query.Set(languageKey, req.lang)
			lasting.RawQuery = query.Encode()
		}
		event.Link = req.office.WebAddress + lasting.String()
	}

	req.w.Header().Set("Content-Disposition", `attachment; filename="visit.ics"`)
	req.send(http.StatusOK, event.ContentType(), event.File())
}
