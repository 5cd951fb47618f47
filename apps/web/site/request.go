package site

import (
	"net/http"
	"time"

	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/queue"
)

// request is one HTTP request for a page, with the snapshot of the office from when it arrived. Most
// of the package's code is in its methods, since nearly every text depends on the snapshot and the
// language.
type request struct {
	snapshot
	site *Site
	w    http.ResponseWriter
	r    *http.Request
	lang string // of the response
}

// newRequest wraps an HTTP request. The result's office is nil if no member has answered yet.
func (s *Site) newRequest(w http.ResponseWriter, r *http.Request) *request {
	req := &request{site: s, w: w, r: r}
	if n := s.latest.Load(); n != nil {
		req.snapshot = *n
	}
	req.lang = languageOf(r, req.office)
	return req
}

// t translates a catalogue key into the request's language. Its parameters are given as name and
// value pairs.
func (req *request) t(key string, pairs ...string) string {
	return req.localize(phrase.T(key, pairs...))
}

// localize translates a phrase into the request's language.
func (req *request) localize(text phrase.Text) string { return i18n.Localize(req.lang, text) }

// local returns a moment in the office's time zone.
func (req *request) local(m queue.Moment) time.Time { return m.Time().In(req.zone) }

// clock formats the local time of day of a moment.
func (req *request) clock(m queue.Moment) string { return phrase.Clock(req.local(m)) }

// link returns the address of a page in the request's language; see Site.link.
func (req *request) link(path string, query ...string) string {
	return req.site.link(req.lang, path, query...)
}

// redirect sends the browser on to a page, so that reloading repeats no form.
func (req *request) redirect(path string, query ...string) {
	req.w.Header().Set("Location", req.link(path, query...))
	req.w.WriteHeader(http.StatusSeeOther)
}

// showMessage shows a page with only a heading and advice, given as catalogue keys.
func (req *request) showMessage(status int, title, advice string) {
	req.render(status, "message", page{Title: req.t(title), Data: messagePage{Advice: req.t(advice)}})
}

// messagePage is the data of pages/message.html.
type messagePage struct {
	Advice string
	Retry  bool // offers to load the page again, and the office's telephone
}

func (req *request) showNotFound() {
	req.showMessage(http.StatusNotFound, "site.not_found", "site.not_found_advice")
}

// showUnavailable says that the office cannot be reached, and logs the cause if there is one. The log gets
// the route and never the path, which may hold a secret.
func (req *request) showUnavailable(cause error) {
	if cause != nil && req.r.Context().Err() == nil {
		req.site.cfg.Log.Warn("the office did not answer a page", "route", req.r.Pattern, "error", cause)
	}
	req.w.Header().Set("Retry-After", "10")
	data := messagePage{Advice: req.comeBackAdvice(), Retry: true}
	req.render(http.StatusServiceUnavailable, "message", page{Title: req.t("site.not_now"), Data: data})
}

// showTooMany refuses a visitor who has reached a limit.
func (req *request) showTooMany() {
	req.w.Header().Set("Retry-After", "60")
	data := messagePage{Advice: req.t("site.too_many_advice"), Retry: true}
	req.render(http.StatusTooManyRequests, "message", page{Title: req.t("site.too_many"), Data: data})
}
