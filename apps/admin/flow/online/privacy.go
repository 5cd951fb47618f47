package online

import (
	"slices"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/office/plan"
)

// Residents who book on the web must be shown a privacy notice. It is generated from the office's
// settings, so this step only lists what is missing there, and leads to those forms.

// WithDraft returns the model with the settings that are edited but not applied yet. p is nil if
// there are none.
func (m Model) WithDraft(p *plan.Plan) Model {
	m.draft = p
	return m
}

// missingInDraft returns what the privacy notice lacks even once the draft is applied. A plan.Untold is one such
// fact, for example a building's address.
func (m Model) missingInDraft() []plan.Untold {
	if m.draft != nil {
		return m.draft.Untold()
	}
	return m.plan.Untold()
}

// booksWithoutNotice reports whether residents book on-line under an incomplete privacy notice.
func (m Model) booksWithoutNotice() bool {
	return m.plan.BooksOnline() && m.plan.Untold() != nil
}

func (m Model) privacyVerdict() verdict {
	switch {
	case m.plan.Revision == 0:
		return waiting.because("online.no_office")
	case m.plan.Untold() == nil:
		return working.because("online.privacy_works")
	case m.booksWithoutNotice():
		return failing.because("online.privacy_late")
	}
	return toDo.because("online.privacy_none")
}

// privacyForm has no fields. It leads to the forms, which are among the office's settings.
func (pb *pageBuilder) privacyForm() {
	state := pb.privacyVerdict().state
	if state == waiting {
		return
	}

	pb.On(stepsID, func(page.Opened) { pb.continuePrivacy() }) // there is no field for Enter to move to
	if state == working {
		pb.Actions("forms",
			pb.Button("buildings_form", phrase.T("online.do_buildings"), func() { pb.open(section.Departments, "sites") }),
			pb.Button("privacy_form", phrase.T("online.do_privacy"), func() { pb.open(section.Settings, "privacy") }),
		)
		if pb.plan.WebAddress() != "" {
			pb.next("online.do_view_privacy", pb.continuePrivacy)
		}
		return
	}

	pb.Add(page.Block{Kind: page.LabelValues, ID: "untold", Rows: pb.missingRows()})
	if pb.missingInDraft() == nil {
		pb.next("online.do_to_changes", pb.continuePrivacy)
	} else {
		pb.next("online.do_fill_in", pb.continuePrivacy)
	}
}

// missingRows returns a row for each fact that the notice lacks, saying whether the draft has it.
func (m Model) missingRows() (rows []page.Row) {
	missing := m.missingInDraft()
	for _, untold := range m.plan.Untold() {
		where := i18n.Localize(m.env.Lang, phrase.T("setup.field.privacy"))
		if site, isOfSite := m.plan.Site(untold.Site); isOfSite {
			where = site.Name.In(m.env.Lang)
		}

		state := phrase.T("online.privacy_typed")
		if slices.Contains(missing, untold) {
			state = phrase.T("online.privacy_missing", "Where", where)
		}
		rows = append(rows, page.Row{Text: phrase.T("setup.field." + untold.Field), End: state})
	}
	return rows
}

// continuePrivacy leads to the first form that lacks something, or shows the finished notice.
func (m *Model) continuePrivacy() {
	switch missing := m.missingInDraft(); {
	case m.plan.Untold() == nil && m.plan.WebAddress() != "":
		m.browse("privacy")
	case missing != nil && missing[0].Site != "":
		m.open(section.Departments, "sites/"+string(missing[0].Site))
	default:
		m.open(section.Settings, "privacy")
	}
}
