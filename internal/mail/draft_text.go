package mail

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/hourstext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/booking"
	"okienko/office/plan"
	"okienko/office/public"
	"okienko/office/queue"
)

// writer words a draft for one recipient, in one language. Its methods return lines and paragraphs
// of plain text. A part that does not apply is "", which [lines] and [paragraphs] leave out.
type writer struct {
	Draft
	to   booking.Contact
	lang string

	hidesBuilding bool // see unconfirmedText
}

// language returns code if the catalogue has that language, or else the office's language.
func language(code string, p *plan.Plan) string {
	if slices.Contains(i18n.Codes(), code) {
		return code
	}
	return p.Lang()
}

// translate translates a key with pairs of names and values.
func (w writer) translate(key string, pairs ...string) string {
	with := make(map[string]string)
	for pair := range slices.Chunk(pairs, 2) {
		with[pair[0]] = pair[1]
	}
	return i18n.Translate(w.lang, key, 0, with)
}

// join joins the parts that are not empty.
func join(between string, parts ...string) string {
	return strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), between)
}

func lines(all ...string) string { return join("\n", all...) }

func paragraphs(all ...string) string { return join("\n\n", all...) }

func (w writer) office() string { return w.Plan.Name.In(w.lang) }

func (w writer) clock(at queue.Moment) string {
	minutes := int(w.Zone.TimeOfDay(at))
	return phrase.HourMinute(minutes/60, minutes%60)
}

// local returns what the office's calendar and clock show at a moment, as a time in UTC.
func (d Draft) local(at queue.Moment) time.Time {
	date := d.Zone.Date(at)
	return time.Date(date.Year, date.Month, date.Day, 0, int(d.Zone.TimeOfDay(at)), 0, 0, time.UTC)
}

// when returns a date and time, with the date worded by format.
func (w writer) when(at queue.Moment, format func(string, time.Time) string) string {
	return w.translate("mail.when", "Date", format(w.lang, w.local(at)), "Time", w.clock(at))
}

// subject returns the mail's subject. It shows on locked telephones, so it never names the service.
func (w writer) subject() string {
	at := w.Booking.At
	if w.Kind == booking.EarlierMail {
		at = w.Proposal.At
	}
	if w.isApology() && !w.isCalledOff() {
		return w.translate("mail.subject.changed", "When", w.when(at, i18n.ShortDate))
	}
	return w.translate("mail.subject."+string(w.Kind), "When", w.when(at, i18n.ShortDate))
}

// text returns the whole mail as plain text, for an address that needs no confirmation.
func (w writer) text() string {
	opening := w.openingText()

	remindsOfOtherBuilding := w.Kind == booking.ReminderMail && w.isInOtherBuilding()
	hasNewAddress := w.Booking.Relocated || remindsOfOtherBuilding
	hasOnlyNewRoom := !hasNewAddress && w.Booking.NewRoom && w.venue().Room != ""
	switch {
	case w.isCalledOff(): // the place no longer matters
	case hasNewAddress && w.Kind != booking.RelocatedMail:
		opening += " " + w.translate("mail.new_address")
	case hasOnlyNewRoom && w.Kind != booking.RoomMail:
		opening += " " + w.translate("mail.check_room")
	}

	// Staff may have misheard the address, so any mail can reach a stranger.
	notYours := w.translate("mail.not_yours")
	return paragraphs(w.translate("mail.greeting"), lines(opening, w.reason()), w.body(), notYours, w.signature()) + "\n"
}

// signature returns the end of every mail. It links to the privacy notice, since residents whom
// staff have booked have seen no web page.
func (w writer) signature() string {
	privacy := ""
	if link := w.link("privacy"); link != "" {
		privacy = lines(w.translate("mail.privacy"), link)
	}
	return paragraphs(lines(w.office(), w.phone(), w.translate("mail.automatic")), privacy)
}

// body returns the part between the opening and the signature, which depends on the kind of mail.
func (w writer) body() string {
	switch w.Kind {
	case booking.CancelledMail:
		if w.Replaced {
			return paragraphs(w.detailsText(), w.translate("book.replaced"))
		}
		return paragraphs(w.detailsText(), w.newTimeText("mail.book_again", w.bookAgainLink(), "mail.book_by_call"))
	case booking.WithdrawnMail:
		if w.isRetired() {
			return paragraphs(lines(w.code(), w.detailsText()), w.translate("facts.retired_mail"))
		}
		return paragraphs(lines(w.code(), w.detailsText()), w.newTimeText("mail.choose_time", w.ownLink(), "mail.choose_by_call"))
	case booking.EarlierMail:
		return w.proposalText()
	case booking.AlertMail, booking.AllClearMail:
		return w.alertText()
	}
	return paragraphs(lines(w.code(), w.detailsText()), w.dayNotes(), w.arrivalText(), w.bringText(), w.changeText())
}

func (w writer) code() string { return w.translate("mail.code", "Code", phrase.Code(w.Booking.Code)) }

func (w writer) time() string {
	return w.withPeople(w.translate("mail.time", "When", w.when(w.Booking.At, i18n.LongDate)))
}

// withPeople adds the number of people to a text, if the appointment is for more than one.
func (w writer) withPeople(text string) string {
	if w.Booking.Places() == 1 {
		return text
	}
	return text + " (" + i18n.Localize(w.lang, phrase.Plural("common.people", w.Booking.Places())) + ")"
}

// namedServices returns the services that the mail may name or describe. There are none if nobody
// has confirmed the address, which gets a whole mail only with [Draft.HasOldLinks].
func (w writer) namedServices() []plan.ServiceID {
	if w.Booking.Unverified {
		return nil
	}
	return w.Booking.Services()
}

// detailsText returns the appointment's time, services and place. It adds the length of an extra
// booking, or of a visit for several services.
func (w writer) detailsText() string {
	b := w.Booking
	all := []string{w.time()}
	for _, id := range w.namedServices() {
		if s, known := w.Plan.Service(id); known {
			all = append(all, w.translate("mail.service", "Service", s.Name.In(w.lang)))
		}
	}
	if (b.Extra || len(b.Services()) > 1) && !w.isCalledOff() {
		all = append(all, w.translate("mail.length", "Length", i18n.Localize(w.lang, phrase.Plural("book.takes", b.Minutes))))
	}
	return lines(append(all, w.whereText())...)
}

// place returns the building, room and floor in one line.
func (w writer) place() string {
	venue := w.venue()
	parts := w.officeAndBuilding(w.Plan.Building(venue))
	if venue.Address != "" { // the office's name would lead to its usual building
		parts = []string{w.building().Address}
	}
	if venue.Room != "" {
		parts = append(parts, i18n.Localize(w.lang, i18n.Room(venue.Room)))
	}
	return join(", ", append(parts, i18n.Floor(w.lang, venue.Floor.In(w.lang)))...)
}

// dayNotes returns what staff have written for the appointment's day. Sentences about other hours of that day are left out.
func (w writer) dayNotes() string {
	var all []string
	for _, id := range w.namedServices() {
		for _, sentence := range hourstext.ServiceSentences(w.day(), id, w.Zone.Hours(w.Booking)) {
			if text := sentence.In(w.lang); !slices.Contains(all, text) {
				all = append(all, text)
			}
		}
	}
	return lines(all...)
}

// arrivalText says when to come, how early is too early if that matters, and how late is too late.
func (w writer) arrivalText() string {
	at := w.Booking.At
	rules := w.Plan.Rules
	building := w.day().Doors(w.venue().Site)
	var notBefore string
	if rules.LimitsEarly() && hourstext.IsEarlyLimitRelevant(w.Zone.TimeOfDay(at), building, rules.Early()) {
		notBefore = w.translate("bookingrules.not_before", "Time", w.clock(at.Add(-rules.Early())))
	}

	var late string
	if last := at.Add(rules.Late()); hourstext.IsOpenAfter(w.Zone.TimeOfDay(last), building) {
		late = w.translate("mail.late", "Time", w.clock(last))
	}

	lead := hourstext.ArrivalLead(w.Zone.TimeOfDay(at), building, rules.Early())
	return lines(w.translate("mail.come", "Time", w.clock(at.Add(-lead))), notBefore, late)
}

// bringText lists the documents to bring, or returns "" if there are none.
func (w writer) bringText() string {
	var papers []plan.Names
	for _, id := range w.namedServices() {
		service, _ := w.Plan.Service(id)
		papers = append(papers, service.Bring...)
	}
	if len(papers) == 0 {
		return ""
	}

	list := []string{w.translate("mail.bring")}
	for _, thing := range public.DistinctPapers(papers, w.lang) {
		list = append(list, "- "+thing.In(w.lang))
	}
	return lines(list...)
}

// proposalText offers an earlier time. If that is served elsewhere, each of the two times gets its own place.
func (w writer) proposalText() string {
	p := w.Proposal
	accepted := w // a copy that words the booking as if the earlier time were accepted
	accepted.Booking.At = p.At
	accepted.Booking.Desk = ""

	earlier := w.withPeople(w.translate("mail.earlier_time", "When", w.when(p.At, i18n.LongDate)))
	present := w.translate("mail.present_time", "When", w.when(w.Booking.At, i18n.LongDate))
	answer := lines(w.translate("mail.answer_by", "When", w.when(p.Until, i18n.ShortDate)), w.code())
	details := lines(earlier, present, answer, w.whereText())
	if accepted.whereText() != w.whereText() {
		details = paragraphs(lines(earlier, accepted.whereText()), lines(present, w.whereText()), answer)
	}
	return paragraphs(
		details,
		w.linkOrCall("mail.accept", w.ownLink(), "mail.accept_by_call"), w.translate("mail.stays"),
	)
}

// link returns the address of a page, or "" if the office has no web pages.
func (w writer) link(page string) string {
	root := w.Plan.WebAddress()
	if root == "" {
		return ""
	}
	if w.lang != w.Plan.Lang() { // a browser in none of our languages would get the office's
		page += "?lang=" + w.lang
	}
	return root + page
}

// linkOrCall puts a link on a line of its own, below the words that say what it is for.
// If there is no link, it returns the text of callKey, which asks the reader to call.
func (w writer) linkOrCall(linkKey, link, callKey string) string {
	if link != "" {
		return lines(w.translate(linkKey), link)
	}
	return w.translate(callKey)
}
