package screens

import (
	"slices"
	"strconv"

	"okienko/apps/admin/flow/section"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/office/plan"
	"okienko/office/signage"
)

// AlertTexts returns the texts of the banner about alerts that people have raised, or nil if none
// is in force. It leaves out the alert whose status page is shown.
func (m Model) AlertTexts(w section.Env) []phrase.Text {
	m.env = w
	open := slices.DeleteFunc(m.alertsInForce(), func(a signage.Alert) bool {
		isOnPage := m.ShowsRaisedAlert() && a.ID == m.alert && w.NavItem != "" // a locked window has no NavItem, and hides the page
		return a.Source != "" || isOnPage                                      // Source is set for an official warning that a source has raised
	})
	if len(open) == 0 {
		return nil
	}

	key := "alert.banner"
	if open[0].UntilEnded() {
		key = "alert.banner_open"
	}
	return append([]phrase.Text{m.inForceText(key, open[0]), m.litText(open[0])}, moreAlertsText(len(open)-1)...)
}

// OpenBannerAlert opens the page on which the alert that the banner names can be ended.
func (m Model) OpenBannerAlert(w section.Env) Model {
	m.env = w
	if open := m.alertsInForce(); len(open) > 0 {
		m.confirming = ""
		m.showAlertStatus(open[0].ID)
	}
	m.env = section.Env{} // it refers to the window's model, which must not be kept alive
	return m
}

// SourceAlertWarnings returns a warning about the newest alert that a source has raised, or nil if
// none is in force.
func (m Model) SourceAlertWarnings(w section.Env) []section.Warning {
	m.env = w
	open := slices.DeleteFunc(m.alertsInForce(), func(a signage.Alert) bool { return a.Source == "" })
	if len(open) == 0 {
		return nil
	}

	warning := section.NewWarning("warning", section.Risk, m.inForceText("alert.banner_warning", open[0]))
	details := append([]phrase.Text{m.litText(open[0])}, moreAlertsText(len(open)-1)...)
	warning.Detail = phrase.Literal(i18n.LocalizeAll(w.Lang, details))
	if m.hasPage(atAlerts) {
		warning.Remedies = []section.Remedy{showRemedy(atAlerts, "")}
	}
	return []section.Warning{warning}
}

// inForceText returns the text with the given key, filled in with an alert's title and end.
func (m *Model) inForceText(key string, a signage.Alert) phrase.Text {
	title := m.titleOf(a).Literal
	if places := m.buildingsText(a).Literal; places != "" && !a.Audience.Everywhere && len(m.buildings()) > 1 {
		title += " (" + places + ")" // the reader may be in another building
	}
	return phrase.T(key, "Title", title, "Time", m.momentText(a.Until))
}

func moreAlertsText(n int) []phrase.Text {
	if n == 0 {
		return nil
	}
	return []phrase.Text{phrase.T("alert.banner_more", "Number", strconv.Itoa(n))}
}

// SourceWarnings returns warnings about the first source that cannot be fetched, the first whose
// chart is unconfirmed, and each source with an open question. The page of sources shows the rest.
func (m Model) SourceWarnings(w section.Env) (all []section.Warning) {
	m.env = w
	add := func(cause string, v signage.Source, text phrase.Text) {
		warning := section.NewWarning(cause, section.Risk, text, showRemedy(atSources, string(v.ID)))
		warning.IsLongTerm = true
		all = append(all, warning)
	}

	sources := slices.DeleteFunc(slices.Clone(m.state.Sources), m.concernsOnlyOthers)
	if i := slices.IndexFunc(sources, func(v signage.Source) bool { return v.Failing != 0 }); i >= 0 {
		v := sources[i]
		add("source_failing", v, phrase.T("screens.source_trouble", "Name", v.Name, "Time", m.momentText(v.Failing)))
	}
	if i := slices.IndexFunc(sources, m.isUnconfirmed); i >= 0 {
		v := sources[i]
		add("source_unconfirmed", v, phrase.T("table.form.unconfirmed", "Name", v.Name))
	}
	return append(all, m.selectionWarnings()...)
}

// concernsOnlyOthers reports whether a source's warnings can be hidden from the user. They can if
// the user publishes only for units (institutions, such as a library) that neither own the source
// nor have a published item that uses it.
//
// A source that raises alerts, which is one whose AlertFrom is not Advice, concerns everybody. A
// user who publishes for no unit, and only manages the screens, is concerned by all sources.
func (m *Model) concernsOnlyOthers(v signage.Source) bool {
	publishesIn := func(u plan.UnitID) bool { return m.mayChange(signage.Source{Origin: signage.Origin{Unit: u}}) }
	if v.AlertFrom != signage.Advice || publishesIn(v.Unit) || !slices.ContainsFunc(m.units(), publishesIn) {
		return false
	}
	return !slices.ContainsFunc(m.state.Items, func(i signage.Item) bool {
		return i.Live != nil && i.Live.Content.Source == v.ID && publishesIn(i.Unit)
	})
}

// showRemedy returns a link to a page of this section; see [Model.onOpen].
func showRemedy(p pageID, id string) section.Remedy {
	return section.Link("attention.do_show", section.Screens, string(p)+":"+id)
}
