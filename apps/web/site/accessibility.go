package site

import (
	"cmp"
	"net/http"
	"strconv"
	"time"

	"okienko/internal/text/i18n"
)

// statementPage is the data of pages/statement.LANGUAGE.html, the accessibility statement. It is a
// legal document with prescribed sentences and element ids, so each language has its own template
// instead of texts from the catalogue.
type statementPage struct {
	Statement
	Address                    string // the office's web address
	Abroad                     bool   // Polish law does not apply
	HasNotices                 bool   // the site publishes notices
	First, Updated, LastReview statementDate
}

// statementDate is a date in ISO form and in words. It is zero if the office gave none.
type statementDate struct{ ISO, Text string }

// showStatement serves the accessibility statement. It works even before the office has answered,
// because somebody who cannot use the pages must always find whom to contact.
func (s *Site) showStatement(w http.ResponseWriter, r *http.Request) {
	req := s.newRequest(w, r)
	statement := s.settings().Statement
	p := statementPage{
		Statement:  statement,
		First:      req.statementDate(statement.Published),
		LastReview: req.statementDate(statement.Reviewed),
		Updated:    req.statementDate(cmp.Or(statement.Reviewed, statement.Published)),
	}
	if req.office != nil {
		p.Contact = req.marker().untranslated(p.Contact)
		p.Address = req.office.WebAddress
		p.Abroad = req.office.Abroad()
		p.HasNotices = len(req.noticeUnits()) > 0
	}

	req.render(http.StatusOK, "statement."+req.lang, page{Title: req.t("site.statement"), Indexed: true, Data: p})
}

func (req *request) statementDate(iso string) statementDate {
	date, err := time.Parse(time.DateOnly, iso)
	if err != nil {
		return statementDate{}
	}
	return statementDate{iso, req.t("site.statement_date", "Day", i18n.DayOfMonth(req.lang, date), "Year", strconv.Itoa(date.Year()))}
}

// serveRobots keeps search engines away from the addresses that contain a secret, and from notices,
// which may be taken down.
func (s *Site) serveRobots(w http.ResponseWriter, r *http.Request) {
	rules := "User-agent: *\n"
	for _, path := range []string{"t/", "T/", "q/", "b/", "book/", "confirm/", "events", "embed", "notices"} {
		rules += "Disallow: " + s.root() + path + "\n"
	}
	w.Header().Set("Cache-Control", "public, max-age=86400")
	s.newRequest(w, r).send(http.StatusOK, "text/plain; charset=utf-8", []byte(rules))
}
