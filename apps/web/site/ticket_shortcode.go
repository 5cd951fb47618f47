package site

import (
	"net/http"
	"regexp"
	"strings"
	"time"
)

// A resident who cannot scan the ticket's QR code can type the short code that is printed below it.

// shortCode matches two groups of four letters, such as "KMRT-WXBD", "KMRT WXBD" or "KMRTWXBD".
var shortCode = regexp.MustCompile(`^\s*([A-Z]{4})[\s–-]*([A-Z]{4})\s*$`)

// parseShortCode returns a typed queue.ShortCode in its printed form, or false if typed is no such
// code.
func parseShortCode(typed string) (string, bool) {
	halves := shortCode.FindStringSubmatch(strings.ToUpper(typed))
	if halves == nil {
		return "", false
	}
	return halves[1] + "-" + halves[2], true
}

func (req *request) shortCodePage(typed string) page {
	return page{Title: req.t("site.find"), Back: req.link(""), Here: req.link("t/"), Typed: true, Data: typed}
}

// translateShortCode shows the form again after a change of language.
func translateShortCode(req *request) {
	req.render(http.StatusOK, "find", req.shortCodePage(req.r.PostForm.Get("code")))
}

// findTicket shows the form for the short code, and redirects to the ticket once a code was typed.
// Six digits are taken for an appointment's code, and lead to its form instead.
func findTicket(req *request) {
	typed := req.r.URL.Query().Get("code")
	sent := req.r.URL.Query().Has("code")
	if _, isAppointment := parseBookingCode(typed); isAppointment {
		req.showFind(http.StatusOK, findPage{Code: typed})
		return
	}

	h, ok := req.holderOf(strings.TrimSpace(typed))
	known := req.tickets[h.key] != nil
	p := req.shortCodePage(typed)
	if !sent {
		req.render(http.StatusOK, "find", p)
		return
	}
	if !ok {
		p.Errors = []formError{{"code", req.t("site.code_wrong")}}
		req.render(http.StatusBadRequest, "find", p)
		return
	}

	allowed := req.mayGuess(known)
	switch {
	case !allowed:
		req.showTooMany()
	case known || req.stale:
		req.redirect(h.path)
	default:
		p.Errors = []formError{{"code", req.t("kiosk.place_unknown")}}
		req.render(http.StatusNotFound, "find", p)
	}
}

// There are eleven thousand million short codes. At this rate one address needs decades to find one
// of a hundred tickets, while a hall that shares an address can afford its typing mistakes.
const (
	missBurst    = 30
	missInterval = 20 * time.Second
)

// mayGuess counts a short code that matched no ticket, and reports whether the visitor may learn the
// result. A right code is refused too once the limit is reached, or the refusal would give it away.
func (req *request) mayGuess(right bool) bool {
	if right {
		return req.site.misses.AllowN(req.clientAddress(), time.Now(), 0)
	}
	return req.site.misses.Allow(req.clientAddress(), time.Now())
}
