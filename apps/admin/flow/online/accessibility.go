package online

import (
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"okienko/internal/status/remote"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/contact"
	"okienko/internal/text/phrase"
	"okienko/internal/text/plaintext"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/calendar"
	"okienko/office/plan"
)

// A public body's web pages must have an accessibility statement. This step fills in the office's
// part of it, which the web computer stores.

// statementField is a field of the accessibility statement.
type statementField struct {
	id         string
	kind       valueKind
	isRequired bool    // by the law
	value      *string // points into a remote.Statement
}

// valueKind is the kind of text that a field takes.
type valueKind int

const (
	textKind valueKind = iota
	mailboxKind
	dateKind
	linkKind
)

// errorKey returns the catalogue key of the message about an invalid text.
func (k valueKind) errorKey(text string) string {
	return []string{
		textKind:    "online.want_words",
		mailboxKind: mailboxErrorKey(text),
		dateKind:    calendartext.ErrorKey(text, "online.want_date"),
		linkKind:    "online.want_link",
	}[k]
}

// statementFields returns the fields of the form, bound to s.
func statementFields(s *remote.Statement) []statementField {
	return []statementField{
		{id: "contact", kind: textKind, value: &s.Contact, isRequired: true},
		{id: "email", kind: mailboxKind, value: &s.Email, isRequired: true},
		{id: "phone", kind: textKind, value: &s.Phone, isRequired: true},
		{id: "published", kind: dateKind, value: &s.Published, isRequired: true},
		{id: "reviewed", kind: dateKind, value: &s.Reviewed},
		{id: "buildings", kind: linkKind, value: &s.Buildings},
		{id: "sign_language", kind: linkKind, value: &s.SignLanguage},
		{id: "easy_to_read", kind: linkKind, value: &s.EasyToRead},
	}
}

func (m Model) today() calendar.Date { return calendar.DateOf(m.env.Now.Time(), m.env.Zone) }

// statementVerdict checks that the statement is complete, recently reviewed and visible on the web.
func (m Model) statementVerdict() verdict {
	if v, isUnreported := m.verdictWithoutReport(); isUnreported {
		return v
	}

	report, _ := m.report()
	statement := report.Statement
	isMissing := func(field statementField) bool { return field.isRequired && *field.value == "" }
	switch {
	case slices.ContainsFunc(statementFields(&statement), isMissing):
		return toDo.because("online.statement_none")
	case m.isReviewDue(statement.Date()):
		return failing.because("online.statement_old")
	case !m.isReachable():
		return m.waitingFor(addressStep)
	case !m.tests.Probe.Statement:
		return failing.because("online.statement_unseen")
	}
	return working.because("online.statement_works")
}

// isReviewDue reports whether a statement of some date needs its yearly review. Polish offices must
// review it by 31 March, so they are reminded from 1 March.
func (m Model) isReviewDue(date string) bool {
	last, err := calendar.ParseDate(date)
	today := m.today()
	switch {
	case err != nil:
		return false
	case m.plan.Abroad():
		return last.Before(today.AddDays(-366))
	default:
		return !today.Before(calendar.Date{Year: last.Year + 1, Month: time.March, Day: 1})
	}
}

// savedText returns the initial text of a field. A required date that is missing starts as today.
func (m Model) savedText(field statementField) string {
	if d, err := calendar.ParseDate(*field.value); field.kind == dateKind && err == nil {
		return calendartext.FormatDate(d)
	}
	if field.kind == dateKind && field.isRequired {
		return calendartext.FormatDate(m.today())
	}
	return *field.value
}

func (pb *pageBuilder) statementField(field statementField) {
	block := pb.field(field.id, pb.savedText(field))
	block.Required = field.isRequired
	block.HalfWidth = field.kind != linkKind && field.id != "contact"
	if field.kind == linkKind {
		block.MaxLength = maxLinkLength
	}
	if field.kind == dateKind {
		block.Today = pb.today().String()
	}
}

func (pb *pageBuilder) statementForm() {
	report, known := pb.report()
	if !known {
		return
	}

	if pb.plan.WebAddress() != "" {
		pb.FooterButton(pb.Button(viewID, phrase.T("online.do_view_statement"), func() { pb.browse("accessibility") }), "")
	}
	if report.StatementInFile {
		pb.setInFile(report.File, "statement")
		return
	}

	fields := statementFields(&report.Statement)
	for _, field := range fields {
		if field.kind != linkKind {
			pb.statementField(field)
		}
	}

	pb.Checkbox("links", "online.statement_links", pb.showsLinks, builder.Setter(&pb.showsLinks)).Kind = page.Fold
	for _, field := range fields {
		if field.kind == linkKind && pb.showsLinks {
			pb.statementField(field)
		}
	}

	pb.restrictedNext("online.do_publish", func() { pb.publish(report.Statement) })
}

// publish fills s from the form and sends it, or marks the first invalid field.
func (m *Model) publish(s remote.Statement) {
	var ids []string
	for _, field := range statementFields(&s) {
		typed := plan.Tidy(plaintext.Decode(m.value(field.id, m.savedText(field))))
		text := typed
		ok := !field.isRequired // an empty field is valid unless it is required
		if text != "" {
			text, ok = field.kind.parse(text, m.today())
		}
		if !ok {
			m.showsLinks = m.showsLinks || field.kind == linkKind // a wrong link must not stay folded away
			m.reject(field.id, field.kind.errorKey(typed))
			return
		}

		*field.value = text // points into s
		ids = append(ids, field.id)
	}
	m.sendChange(ChangeSettings{Statement: &s}, ids...)
}

// The maximum lengths of a text, in characters, and of a link, in bytes.
const (
	maxTextLength = 200
	maxLinkLength = 2000
)

// parse returns a typed text as it is stored, and whether it is valid.
func (k valueKind) parse(text string, today calendar.Date) (string, bool) {
	switch k {
	case mailboxKind:
		return contact.ParseMail(text)
	case dateKind:
		d, ok := calendartext.ParsePastDate(text, today)
		return d.String(), ok && !today.Before(d)
	case linkKind:
		if !strings.Contains(text, "://") {
			text = "https://" + text
		}
		u, err := url.Parse(text)
		if err != nil || len(text) > maxLinkLength {
			return text, false
		}
		isWebPage := u.Scheme == "https" || u.Scheme == "http"
		return text, isWebPage && u.User == nil && strings.Contains(u.Host, ".")
	}
	return text, utf8.RuneCountInString(text) <= maxTextLength
}
