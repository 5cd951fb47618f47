package audit

import (
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/office/audittrail"
	"okienko/office/queue"
)

// Reading the audit trail is itself recorded in the trail, before anything is shown. So a search has three
// stages. requestSearch asks a member, and sets the tag in lastSearch. onFound clears the tag, and sends
// the office a record of the viewing, while the results wait in nav's job. Once the office accepts that
// record, onRecorded moves them to results, which the page shows. An export is recorded in the same way.

// Search asks a member for entries.
type Search struct {
	Tag   string
	Query audittrail.Query
}

// SearchResult holds the results of a Search, or the reason it failed.
type SearchResult struct {
	Tag         string
	Entries     []queue.Traced     // newest first
	Total       int                // total, including omitted entries
	MissingDays int                // days that could not be searched
	Older       *audittrail.Cursor // continues the search; nil if nothing is older
	Reason      phrase.Text
}

// results are one page of a search.
type results struct {
	filter audittrail.Filter
	pages  []audittrail.Cursor // stack of older pages, current last; empty on the newest
	found  SearchResult
}

// access is a viewing or an export of the trail. It is itself recorded in the trail, and takes place only after that.
type access struct {
	results
	export    Intent     // saves or prints; nil for a viewing
	explained *Explained // set if a ticket's account is viewed instead of results
}

func (m *Model) search(w section.Env) {
	f, invalidField := m.typedFilter()
	m.invalidField = invalidField
	if invalidField == "" && w.Forbids(audittrail.RecordAuditView{}) == nil {
		m.requestSearch(f, nil)
	}
}

// isExporting reports whether an export waits for its record in the trail. No search may begin meanwhile.
func (m Model) isExporting() bool {
	job, busy := m.nav.Job()
	return busy && job.export != nil
}

// cancelSearch drops the search or the question that is under way, on either tab.
func (m *Model) cancelSearch() {
	m.nav.Reset()
	m.lastSearch.found.Tag = ""
	m.complaint.awaitedTag = ""
}

// requestSearch asks a member for a page of results, starting from the last cursor in pages.
func (m *Model) requestSearch(f audittrail.Filter, pages []audittrail.Cursor) {
	if m.isExporting() {
		m.nav.Warn(phrase.T("sending.busy"))
		return
	}
	m.cancelSearch()

	if f != m.filter { // what is shown must match the filters
		m.results = results{}
		m.acts = nil
	}

	m.searchCount++
	m.lastSearch = results{filter: f, pages: pages, found: SearchResult{Tag: strconv.Itoa(m.searchCount)}}
	m.intents = append(m.intents, Search{Tag: m.lastSearch.found.Tag, Query: searchQuery(f, pages)})
}

// searchQuery returns the query for the last of pages, or for the newest entries if pages is empty.
func searchQuery(f audittrail.Filter, pages []audittrail.Cursor) audittrail.Query {
	if len(pages) == 0 {
		return audittrail.Query{Filter: f}
	}
	return f.Older(pages[len(pages)-1])
}

func (m Model) isSearching() bool { return m.lastSearch.found.Tag != "" }

// onFound handles search results. They are not shown until the access has been recorded.
func (m *Model) onFound(result SearchResult) {
	if !m.isSearching() || result.Tag != m.lastSearch.found.Tag {
		return
	}

	m.lastSearch.found.Tag = ""
	if !result.Reason.Empty() {
		m.nav.Warn(result.Reason)
		return
	}

	m.record(access{results: results{filter: m.lastSearch.filter, pages: m.lastSearch.pages, found: result}})
}

// record puts an access into the audit trail.
func (m *Model) record(a access) {
	c := audittrail.RecordAuditView{Filter: searchQuery(a.filter, a.pages).Filter, Found: a.found.Total, Exported: a.export != nil}
	m.intents = append(m.intents, m.nav.Send(a, c)...)
}

// onRecorded carries out an access, now that the office has recorded it.
func (m *Model) onRecorded(a access) {
	switch {
	case a.export != nil:
		m.intents = append(m.intents, a.export)
	case a.explained != nil:
		m.complaint.show(a)
	default:
		m.results = a.results
		m.chosen = 0
		m.describeActs()
	}
}
