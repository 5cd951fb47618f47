package screens

import (
	"okienko/apps/admin/flow/section"
	"okienko/apps/admin/flow/tableform"
	"okienko/internal/text/phrase"
	"okienko/office/signage"
)

// selectionWarnings returns a warning for each table source that has an open question about which
// of its data to show, if the user may answer it.
func (m *Model) selectionWarnings() (all []section.Warning) {
	for _, v := range m.state.Sources {
		if text := tableform.UndecidedText(v); !text.Empty() && m.mayChange(v) {
			warning := section.NewWarning("source_selection/"+string(v.ID), section.Risk, text, showRemedy(atSources, string(v.ID)))
			warning.IsLongTerm = true
			all = append(all, warning)
		}
	}
	return all
}

// selectionQuestions adds the open questions about which of a source's data to show. An answer is
// saved at once. A user who may not change the source cannot answer.
func (pb *pageBuilder) selectionQuestions(v signage.Source) {
	tableform.AskAboutSelection(pb.Builder, v, pb.env.Now, pb.sourceSaver(v))
}

// sourceSaver returns a function that saves a change of a source at once, or nil if the user may
// not change it.
func (pb *pageBuilder) sourceSaver(v signage.Source) func(signage.Origin) {
	if !pb.mayChange(v) {
		return nil
	}
	return func(o signage.Origin) {
		pb.request(pb.nav.Send(job{notice: phrase.T("screens.line_source_saved")}, signage.SetSource{Origin: o})...)
	}
}
