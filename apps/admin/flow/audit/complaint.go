package audit

import (
	"slices"
	"strconv"
	"strings"

	"okienko/apps/admin/flow/saving"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/calendartext"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
	"okienko/office/account"
	"okienko/office/audittrail"
	"okienko/office/calendar"
	"okienko/office/queue"
)

// Explain asks a member for the account of a ticket: what happened to it, and which tickets were
// called before it.
type Explain struct {
	Tag   string
	Query account.Query
}

// Explained holds the answer to Explain, or the reason why there is none.
type Explained struct {
	Tag    string
	Answer account.Answer
	Reason phrase.Text
}

// complaint is the state of the tab that answers "I was skipped". It shows a ticket's account,
// which can be printed for the resident. Its field for the day is also the first day of the other
// tab's search.
//
// explain sets awaitedTag, and onExplained clears it and records the viewing in the trail. Only
// once the office has accepted that record does show set answer.
type complaint struct {
	isShown    bool
	ticket     string // as typed
	query      account.Query
	awaitedTag string       // the tag of the question, until it is answered
	issuedBy   queue.Moment // if set, the wanted ticket is the last with its number that was issued by then

	answer *account.Answer   // set only once viewing it is recorded
	filter audittrail.Filter // as it was recorded
	lang   string            // of the printed account
}

// forget drops the question and its answer, but keeps the tab and the typed number.
func (c *complaint) forget() { *c = complaint{isShown: c.isShown, ticket: c.ticket} }

func (c *complaint) show(a access) {
	c.answer = &a.explained.Answer
	c.filter = a.filter
	if c.answer.Account != nil {
		c.lang = c.answer.Account.Lang
	}
}

const ticketID = "ticket"

// Hits returns what the window's search finds here.
func Hits(lang string) []section.Hit {
	return []section.Hit{{Open: section.OpenComplaint(""), Name: phrase.T("skipped.tab"), Keywords: i18n.Localize(lang, phrase.T("skipped.also"))}}
}

// TicketHit returns the search hit for a typed ticket number, and whether the number belongs to one
// of the office's series.
func (m Model) TicketHit(typed string) (section.Hit, bool) {
	number := ticketNumber(typed)
	return section.Hit{Open: section.OpenComplaint(number), Name: phrase.T("skipped.title", "Number", number)}, m.isOfASeries(number)
}

// IsTicketHit reports whether an item comes from a TicketHit.
func IsTicketHit(item string) bool {
	return strings.HasPrefix(item, section.ComplaintItem) && item != section.ComplaintItem
}

// onOpen opens the tab that an item names, or else stays on the current tab, and loads that tab's
// results.
func (m *Model) onOpen(item string, w section.Env) {
	number, isComplaint := strings.CutPrefix(item, section.ComplaintItem)
	switch {
	case isComplaint:
		m.hasTypedDays = false // the ticket is looked for today
		m.explainHolder(number, w.Now, w)
	case m.complaint.isShown:
		m.explain(0, w)
	default:
		m.search(w)
	}
}

// explainHolder opens the tab for the ticket that had a number at a moment. A short series repeats
// its numbers, and onExplained picks the right ticket once it knows them all.
func (m *Model) explainHolder(number string, at queue.Moment, w section.Env) {
	m.complaint.isShown = true
	m.complaint.ticket = number
	m.explain(0, w)
	m.complaint.issuedBy = at
}

func (pb *pageBuilder) tabs(w section.Env) {
	for i, label := range []string{"skipped.tab_changes", "skipped.tab"} {
		isComplaint := label == "skipped.tab"
		tab := pb.Button("tab"+strconv.Itoa(i), phrase.T(label), func() {
			// A ticket's number that was typed into the search is carried over to the complaint.
			if number := pb.typedTicket(); number != "" && !pb.complaint.isShown {
				pb.complaint.ticket = number
			}
			pb.complaint.isShown = isComplaint
			pb.onOpen("", w)
		})
		tab.On = pb.complaint.isShown == isComplaint
		pb.Page.Tabs = append(pb.Page.Tabs, tab)
	}
}

// complaintLink adds a button that leads from an entry about a ticket to the answer to a complaint
// about that ticket. It adds nothing for any other entry.
func (pb *pageBuilder) complaintLink(e queue.Traced, w section.Env) {
	number, isAboutTicket := strings.CutPrefix(e.About, "ticket/")
	if !isAboutTicket {
		return
	}

	answer := pb.Button("complaint", phrase.T("skipped.do_answer"), func() {
		day := calendartext.FormatDate(calendar.DateOf(e.At.Time(), pb.zone))
		pb.days = [2]string{day, day}
		pb.hasTypedDays = true
		pb.explainHolder(number, e.At, w)
	})
	pb.Add(page.Block{Kind: page.Actions, Items: []screen.Item{answer}})
}

// typedQuery returns the query that the form describes. Without a ticket number, it asks for
// the day's list. nth chooses among the day's tickets with that number, from 0.
func (m Model) typedQuery(nth int) (_ account.Query, hasValidDate bool) {
	date, hasValidDate := calendartext.ParsePastDate(m.typedDays()[0], m.today())
	if !strings.ContainsAny(m.complaint.ticket, "0123456789") {
		return account.Query{Date: date.String()}, hasValidDate
	}
	return account.Query{Date: date.String(), Number: ticketNumber(m.complaint.ticket), Nth: nth}, hasValidDate
}

func (m *Model) explainIfChanged(w section.Env) {
	if q, _ := m.typedQuery(m.complaint.query.Nth); q != m.complaint.query {
		m.explain(0, w)
	}
}

// explain asks a member about the typed ticket. nth chooses among the day's tickets with that number, from 0.
func (m *Model) explain(nth int, w section.Env) {
	mayBegin := m.cancelSearch()
	if !mayBegin {
		return
	}

	state := &m.complaint
	state.forget()

	query, hasValidDate := m.typedQuery(nth)
	m.invalidField = ""
	if !hasValidDate {
		m.invalidField = fromID
	} else if w.Forbids(audittrail.RecordAuditView{}) == nil {
		m.searchCount++
		state.query = query
		state.awaitedTag = strconv.Itoa(m.searchCount)
		m.intents = append(m.intents, Explain{Tag: state.awaitedTag, Query: query})
	}
}

// onExplained records that a ticket is viewed. Its account is shown only after that.
func (m *Model) onExplained(e Explained, w section.Env) {
	state := &m.complaint
	if state.awaitedTag == "" || e.Tag != state.awaitedTag {
		return
	}

	state.awaitedTag = ""
	if !e.Reason.Empty() {
		m.nav.Warn(e.Reason)
		return
	}

	for nth, issued := range slices.Backward(e.Answer.Issued) {
		if nth > 0 && issued <= state.issuedBy {
			m.explain(nth, w) // this clears issuedBy
			return
		}
	}

	date, _ := calendar.ParseDate(state.query.Date)
	filter := audittrail.Filter{
		Ticket: state.query.Number,
		From:   queue.At(startOf(date, m.zone)),
		To:     queue.At(startOf(date.AddDays(1), m.zone)),
	}
	count := len(e.Answer.Issued)
	if list := e.Answer.List; list != nil {
		filter.Kind = audittrail.OfTickets
		count = len(list.Tickets)
	}
	viewed := results{filter: filter, found: SearchResult{Total: count}}
	m.record(access{results: viewed, explained: &e})
}

func (pb *pageBuilder) complaintPage(w section.Env) {
	pb.Page.Name = "skipped"
	pb.Page.Help = "skipped"
	pb.Page.Focus = ticketID
	pb.Page.LeftShare = 0 // drops the column widths that buildPage has set for the other tab

	button, why := w.Forbids.Allow(pb.Button("next", phrase.T("trace.do_search"), func() { pb.explain(0, w) }), audittrail.RecordAuditView{})
	pb.UseColumn(&pb.Page.Top)
	pb.Warning(why)

	day := pb.Field(fromID, phrase.T("skipped.field_day"), pb.typedDays()[0], func(text string) {
		pb.days = [2]string{text, text}
		pb.hasTypedDays = true
		pb.invalidField = ""
	})
	day.HalfWidth = true
	day.Form = true
	day.Today = pb.today().String()
	if pb.invalidField == fromID {
		day.Error = phrase.T("trace.fault_date")
	}
	pb.Field(ticketID, phrase.T("trace.field_ticket"), pb.complaint.ticket, builder.Setter(&pb.complaint.ticket)).HalfWidth = true

	switch answer := pb.complaint.answer; {
	case pb.complaint.awaitedTag != "":
		pb.Page.Subtitle = phrase.T("trace.searching")
	case answer == nil:
		pb.SmallPrint(phrase.T("skipped.how"))
	case answer.Missing:
		pb.Warning(phrase.T("skipped.missing"))
	case answer.List != nil:
		pb.dayTickets(*answer.List, w)
	case answer.Account == nil && len(answer.Gaps) > 0:
		pb.Heading(phrase.T("skipped.lost", "Number", pb.complaint.query.Number))
		for _, gap := range answer.Gaps {
			from, to := gapTimes(gap, pb.zone)
			pb.Body(phrase.T("skipped.lost_span", "From", from, "To", to))
		}
	case answer.Account == nil:
		pb.Add(page.Block{Kind: page.Body, Text: phrase.T("skipped.none", "Number", pb.complaint.query.Number)})
	default:
		pb.choices(answer.Issued, w)
		pb.account(*answer.Account)
		pb.printButtons(*answer.Account, w)
	}

	button.Primary = !button.Off
	pb.HeaderButton(button, page.ForwardKey)
}

// choices adds the choice among the tickets that share a number, and the choice of the language for
// printing.
func (pb *pageBuilder) choices(issued []queue.Moment, w section.Env) {
	c := &pb.complaint
	if len(issued) > 1 {
		var all []int
		for i := range issued {
			all = append(all, i)
		}
		name := func(i int) phrase.Text { return phrase.Literal(pb.longMoment(issued[i])) }
		pb.Select("nth", "skipped.field_nth", builder.OneOf(c.query.Nth, func(i int) { pb.explain(i, w) }, name, all...)).HalfWidth = true
	}

	name := func(code string) phrase.Text { return phrase.Literal(i18n.LanguagesStartingWith(code)[0].Name) }
	pb.Select("paper_lang", "skipped.field_lang", builder.OneOf(pb.paperLang(), builder.Setter(&c.lang), name, i18n.Codes()...)).HalfWidth = true
}

// paperLang returns the language of the printed account: the ticket's or the chosen one, or else
// the window's.
func (m Model) paperLang() string {
	if slices.Contains(i18n.Codes(), m.complaint.lang) {
		return m.complaint.lang
	}
	return m.lang
}

// account shows the statement that would be printed, in the window's language.
func (pb *pageBuilder) account(a account.Account) {
	statement := pb.statementWriter(a, pb.lang).statement()
	pb.Heading(statement.Lead)
	pb.Add(page.Block{Kind: page.Body, Text: statement.Body})
	for i, part := range statement.Parts {
		pb.UseColumn(&pb.Page.Left)
		if i == len(statement.Parts)-1 { // the last part lists the ticket's steps
			pb.UseRightColumn()
		}
		pb.Heading(part.Title)
		pb.LabelValues(builder.Map(part.Rows, func(r [2]phrase.Text) page.Row { return page.Row{Text: r[0], End: r[1]} })...)
	}
	pb.SmallPrint(statement.Note)
}

func (pb *pageBuilder) printButtons(a account.Account, w section.Env) {
	lang := pb.paperLang()
	name := pb.localize(phrase.T("skipped.file_name")) + "-" + a.Number + "-" + pb.complaint.query.Date
	document := func() screen.Document { return pb.statementWriter(a, lang).document() }

	// Printing or saving is first recorded in the audit trail, and happens only after that.
	export := func(i Intent) {
		pb.record(access{results: results{filter: pb.complaint.filter, found: SearchResult{Total: 1}}, export: i})
	}

	pb.HeaderButton(pb.Button("print", phrase.T("skipped.do_print"), func() {
		export(saving.Print{ID: saveID, Name: name, Document: document(), Lang: lang})
	}), "Ctrl+P")
	pb.HeaderButton(pb.Button(saveID, phrase.T("skipped.do_save"), func() {
		pb.intents = append(pb.intents, saving.ChoosePath(saveID, phrase.T("skipped.title", "Number", a.Number), w.Folder, name, saving.PDF))
	}), "F2")
	pb.On(saveID, func(f page.FileChosen) {
		export(saving.Save{ID: saveID, Path: f.Path, Format: saving.PDF, Document: document(), Lang: lang})
	})
}
