package mail

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf16"

	"golang.org/x/text/unicode/norm"

	"okienko/internal/text/i18n"
	"okienko/office/booking"
	"okienko/office/plan"
)

// An office pays for each part of an SMS. A Latin text has 160 places in a single part, or 153 in each of several.
// One letter of another alphabet shortens each of several parts to 67 places.
const (
	maxLatinLength = 160
	maxOtherLength = 2 * 67

	maxLatinWithReason = 2 * 153
)

// SMS returns the text message to a number. It has no link, which gateways refuse, and does not name
// the service, since it shows on locked telephones.
func (l Letter) SMS(to string) SMS {
	w := writer{Letter: l, lang: language(l.Booking.Lang, &l.Plan)}
	b := l.Booking
	phone := plan.Dialled(w.Plan.PhoneOf(w.building().ID))
	key := "sms.text." + string(l.Kind)
	if l.Kind == booking.WithdrawnMail && l.isRetired() {
		key = "sms.text.retired"
	}
	if l.isApology() {
		key += "_sorry"
	}
	invitesCall := l.Kind == booking.ReminderMail || l.isApology() || l.isCalledOff()
	if phone != "" && invitesCall {
		key += "_call"
	}
	if l.Replaced && phone != "" {
		key = "rebooked.sms_call"
	} else if l.Replaced {
		key = "rebooked.sms"
	}
	room := ""
	at := w.venue()
	hasRoomChanged := b.NewRoom || at.Moved
	if at.Room != "" && hasRoomChanged && !l.isCalledOff() {
		room = i18n.Say(w.lang, i18n.Room(at.Room))
	}
	// sender fills the text's slot for the office's name. A changed room or address travels in that slot too.
	sender := join(", ", room, w.smsSender())
	site := w.building()
	needsAddress := b.Relocated || w.isInOtherBuilding()
	if needsAddress && !l.isCalledOff() { // the address comes first, since fitToSMS cuts from the end
		sender = join(", ", cmp.Or(site.Address, site.Name.In(w.lang)), room, w.office())
	}
	text := w.fitToSMS(key, sender, "Date", i18n.DayOfMonth(w.lang, w.local(b.At)), "Time", w.withPeople(w.clock(b.At)), "Code", b.Code, "Phone", phone)
	if l.isApology() {
		text = w.withReason(text)
	}
	// A restore gives the outbox's numbers out again, so the ID comes from what the message is about.
	return SMS{To: to, Text: text, ID: booking.Digest(fmt.Sprintln("sms", b.ID, l.Kind, b.Changes, b.At, b.Code))}
}

// webAddress matches what a gateway may take for a link.
var webAddress = regexp.MustCompile(`(?i)://|www\.|[a-z0-9]\.[a-z]{2,4}\b`)

// withReason adds the office's reason whole, or not at all: half of it could mislead, and a link would stop the SMS.
func (w writer) withReason(text string) string {
	reason := withoutDiacritics(w.reason())
	if reason == "" || webAddress.MatchString(reason) {
		return text
	}
	whole := strings.TrimSuffix(text, ".") + ". " + reason
	if fitsSMS(whole, maxLatinWithReason) {
		return whole
	}
	return text
}

// fitsSMS reports whether a text is within a limit, or within maxOtherLength unless it is all Latin.
func fitsSMS(text string, limit int) bool {
	if strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII }) {
		limit = maxOtherLength
	}
	return len(utf16.Encode([]rune(text))) <= limit
}

// TestSMS returns the message with which a manager tries an account.
func TestSMS(p *plan.Plan, to, lang, id string) SMS {
	w := writer{Letter: Letter{Plan: *p}, lang: language(lang, p)}
	return SMS{To: to, Text: w.fitToSMS("sms.text.test", w.office()), ID: id}
}

// smsSender names the office, and first the building if it has several.
func (w writer) smsSender() string {
	if site := w.building(); len(w.Plan.Sites) > 1 && site.ID != "" && site.Name.In(w.lang) != w.office() {
		return join(", ", site.Name.In(w.lang), w.office())
	}
	return w.office()
}

// fitToSMS translates key, and shortens the office's name in it until the text fits one part, or two in another alphabet. It
// drops words from the end of the name, and then the letters of the only word left.
func (w writer) fitToSMS(key, office string, pairs ...string) string {
	name := []rune(withoutDiacritics(office))
	for {
		sender := strings.TrimRight(string(name), " ,-")
		text := withoutDiacritics(w.translate(key, append(pairs, "Office", sender)...))
		if fitsSMS(text, maxLatinLength) || len(name) == 0 {
			return text
		}
		if i := strings.LastIndexByte(string(name), ' '); i > 0 {
			name = []rune(string(name)[:i])
		} else {
			name = name[:len(name)-1]
		}
	}
}

// signReplacer also replaces the signs that take two places, or that SMSAPI reads as its own commands.
var signReplacer = strings.NewReplacer(
	"ł", "l", "Ł", "L", "„", `"`, "”", `"`, "“", `"`, "’", "'", "`", "'", "–", "-", "—", "-",
	"[", "(", "]", ")", "{", "(", "}", ")", `\`, "/", "|", "/", "~", "-", "^", "",
)

// withoutDiacritics takes the marks off Latin letters.
func withoutDiacritics(text string) string {
	words := strings.Fields(norm.NFC.String(text))
	oneLine := strings.Join(words, " ")
	return strings.Map(func(r rune) rune {
		// NFD splits "ó" into "o" and its accent. Cyrillic letters such as "й" must stay whole.
		base := []rune(norm.NFD.String(string(r)))[0]
		if unicode.Is(unicode.Latin, r) {
			return base
		}
		return r
	}, signReplacer.Replace(oneLine))
}
