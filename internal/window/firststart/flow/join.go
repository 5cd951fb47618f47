package flow

import (
	"net"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/text/hostport"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/keycopy"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// To join, the user types the code that the manager's window shows. Both screens then show digits,
// which the manager compares and confirms. This file also has the pages for failure and success
// that all ways to begin share.

// The fields of the page for the code.
const (
	codeID    = "code"
	addressID = "address"
	officesID = "offices"
)

// enterCodePage asks for the code and lists the discovered offices. Both are on one page, so that typing
// a code and pressing Enter is usually enough.
func (m Model) enterCodePage() page.Page {
	offices := m.officeBlocks()
	if m.cfg.Role == "kiosk" {
		offices = append(offices, onScreenKeys()...)
	}

	var buttons []screen.Item
	if !m.isAtHome() || m.cfg.facesResidents() {
		buttons = append(buttons, backButton())
	}
	buttons = append(buttons, m.eraseButtons()...)
	if m.cfg.Damaged {
		buttons = append(buttons, page.Button(restoreRowID, phrase.T("welcome.way_restore"), "document"))
	}
	buttons = append(buttons, nextButton("welcome.do_join", "arrow-right"))

	form := append(m.notices(), []page.Block{
		{Kind: page.Lead, Text: phrase.T("welcome.code_lead")},
		{Kind: page.Body, Text: phrase.T("welcome.code_where")},
		{Kind: page.Field, ID: codeID, Text: phrase.T("welcome.field_code"), Value: m.fields[codeID]},
		{Kind: page.SecondaryText, Text: phrase.T("welcome.code_text")},
		m.addressField(),
	}...)
	if m.isAtHome() {
		offices = append(offices, page.Version(m.cfg.Version)...)
	}

	p := page.Page{Title: phrase.T("welcome.title_join"), Left: slices.Concat(form, offices), Buttons: buttons}
	if m.cfg.isPublic() { // controls for fingers do not fit one column
		p.Left = form
		p.Right = offices
		p.LeftShare = 0.56
	}
	return p
}

func (m Model) isAtHome() bool { return m.step == m.cfg.homeStep() }

func (m Model) addressField() page.Block {
	return page.Block{Kind: page.Field, ID: addressID, Text: phrase.T("welcome.field_address"), Value: m.fields[addressID]}
}

// officeBlocks lists the discovered offices.
func (m Model) officeBlocks() []page.Block {
	offices := []page.Block{{Kind: page.Lead, Text: phrase.T("welcome.offices")}}
	switch {
	case !m.hasDiscovered:
		offices = append(offices, page.Block{Kind: page.Body, Text: phrase.T("welcome.listening")})
	case len(m.discovered) == 0:
		offices = append(offices, page.Block{Kind: page.Body, Text: phrase.T("welcome.nobody_heard")})
	default:
		offices = append(offices, page.Block{Kind: page.List, ID: officesID, FullHeight: m.cfg.Role == "kiosk", Rows: m.officeRows()})
	}
	return offices
}

func (m Model) officeRows() []page.Row {
	var rows []page.Row
	for _, o := range m.discovered {
		r := page.Row{ID: o.ID, Glyph: "people", Text: phrase.Literal(o.Name), On: o.ID == m.selectedOffice}
		if len(o.Addresses) > 0 {
			r.Detail = phrase.Literal(hostOf(o.Addresses[0]))
		}
		rows = append(rows, r)
	}
	return rows
}

func hostOf(address string) string {
	if host, _, err := net.SplitHostPort(address); err == nil {
		return host
	}
	return address
}

func (m Model) onEnterCode(id string) (Model, []Intent) {
	code := strings.TrimSpace(m.fields[codeID])
	if key, ok := strings.CutPrefix(id, keyIDPrefix); ok {
		return m.typeKey(key), nil
	}

	switch {
	case id == restoreRowID && m.cfg.Damaged:
		return m.goTo(stepChooseBackup), []Intent{FindBackups{}}
	case id == eraseID && m.cfg.mayErase():
		return m.goTo(stepConfirmErase), nil
	case id == backID && m.cfg.facesResidents():
		return m.goTo(stepClosed), nil
	case id == backID:
		return m.goTo(stepStart), nil
	case id != nextID:
		return m, nil
	case code == "":
		return m.warnAt(codeID, "welcome.line_no_code"), nil
	case keycopy.Input(code).LooksLikeKey():
		return m.onKeyTypedAsCode(code), nil
	case m.addressProblem() != "":
		return m.warnAt(addressID, m.addressProblem()), nil
	case m.cfg.Belongs && !m.quarantine: // the machine has another office's data
		return m.askToQuarantine(stepEnterCode), nil
	}
	return m.startJoin(code)
}

// askToQuarantine asks for permission to quarantine another office's data on this machine, which
// means to move it to another folder. It uses the failure page, and from is the page to return to.
func (m Model) askToQuarantine(from step) Model {
	m = m.goTo(stepFailed)
	m.failureKey = "welcome.other_data"
	m.failureDetails = nil
	m.returnTo = from
	return m
}

// startJoin requests the join, and shows the page that waits for it.
func (m Model) startJoin(code string) (Model, []Intent) {
	m = m.goTo(stepJoining)
	m.cfg.WasJoining = false
	m.returnTo = stepEnterCode
	return m, []Intent{Join{Code: code, Addresses: m.addresses(), Quarantine: m.quarantine}}
}

// addresses returns the addresses to dial: the typed one, or else those of the selected office.
func (m Model) addresses() []string {
	if typed, problem := hostport.Parse(m.fields[addressID]); problem.Empty() {
		return []string{typed}
	}
	for _, o := range m.discovered {
		if o.ID == m.selectedOffice {
			return o.Addresses
		}
	}
	return nil
}

// addressProblem returns the catalogue key of the reason why the typed address cannot be dialled, or
// "" if it can or none is typed.
func (m Model) addressProblem() string {
	if m.field(addressID) == "" {
		return ""
	}
	_, problem := hostport.Parse(m.field(addressID))
	return problem.Key
}

func cancelButton() screen.Item {
	return page.Back(backID, phrase.T("welcome.do_cancel"), "cross")
}

func (m Model) joiningPage() page.Page {
	return page.Page{
		Title: phrase.T("welcome.title_join"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("welcome.joining")},
			{Kind: page.Body, Text: phrase.T("welcome.joining_wait")},
		},
		Buttons: []screen.Item{cancelButton()},
	}
}

func (m Model) onJoining(id string) (Model, []Intent) {
	if id != backID {
		return m, nil
	}
	return m.goTo(stepEnterCode), []Intent{Cancel{}}
}

// compareDigitsPage shows the digits, which the user at the inviting machine confirms.
func (m Model) compareDigitsPage() page.Page {
	return page.Page{
		Title: phrase.T("welcome.title_compare"),
		Left: append([]page.Block{
			{Kind: page.Lead, Text: phrase.T("welcome.compare_lead")},
			{Kind: page.Digits, ID: "digits", Value: phrase.GroupDigits(m.digits)},
			{Kind: page.Body, Text: phrase.T("welcome.compare_how")},
		}, m.timedOutNote()...),
		Buttons: []screen.Item{cancelButton()},
	}
}

// onJoined starts the program at once. If the computer was invited for another program, it stays on
// the last page, which warns of that. A stopped copy (a restored office that was switched off)
// starts in any case.
func (m Model) onJoined(j Joined) (Model, []Intent) {
	m = m.goTo(stepDone)
	m.joined = j
	if m.joinedForOtherRole() && !m.cfg.Stopped {
		return m, nil
	}
	return m, []Intent{m.start}
}

// joinedForOtherRole reports whether the computer was invited for another program than this one. A
// manager's computer may run any program, and an editor's runs the manager's.
func (m Model) joinedForOtherRole() bool {
	if m.joined.Role == "editor" {
		return m.cfg.Role != "admin"
	}
	return m.joined.Role != "" && m.joined.Role != m.cfg.Role && m.joined.Role != "admin"
}

// detailText returns the text of a mistake in a file, preceded by its position if it has one.
func (m Model) detailText(d FileError) phrase.Text {
	text := i18n.LocalizeAll(m.prefs.Lang, d.Message)
	if d.Line > 0 {
		position := phrase.T("setup.line_column", "Line", strconv.Itoa(d.Line), "Column", strconv.Itoa(d.Column))
		text = i18n.Localize(m.prefs.Lang, position) + ": " + text
	}
	return phrase.Literal(text)
}

// failedPage explains a failure and what to do about it.
func (m Model) failedPage() page.Page {
	p := page.Page{
		Title: phrase.T("welcome.title_failed"),
		Left: []page.Block{
			{Kind: page.Note, Severity: page.Alarm, Text: phrase.T("welcome.failed")},
			{Kind: page.Lead, Text: m.failureText()},
		},
		Buttons: []screen.Item{nextButton("welcome.do_again", "repeat")},
	}
	p.Left = append(p.Left, m.whereCalled()...)
	for i, d := range m.failureDetails {
		p.Left = append(p.Left, page.Block{Kind: page.Note, ID: "detail-" + strconv.Itoa(i), Severity: page.Warning, Text: m.detailText(d)})
	}

	if m.failedInRestore() {
		p.Left[0].Text = phrase.T("welcome.not_restored")
		return p
	}
	if m.returnTo == stepNameOffice || m.returnTo == stepConfirmKey {
		p.Left[0].Text = phrase.T("welcome.not_founded")
	}
	if m.returnTo == stepConfirmErase {
		p.Left[0].Text = phrase.T("erasing.failed")
	}
	if m.failedOnOtherData() {
		aside := page.Button(setAsideID, phrase.T("welcome.do_set_aside"), "warning")
		p.Left[0].Text = phrase.T("welcome.belongs")
		p.Left = append(p.Left, page.Block{Kind: page.Body, Text: phrase.T("welcome.set_aside_effect")})
		p.Buttons = []screen.Item{backButton(), aside}
	}
	return p
}

// failedOnOtherData reports whether the failure was caused by another office's data on this machine.
func (m Model) failedOnOtherData() bool {
	return m.failureKey == "welcome.other_data" || m.failureKey == "trouble.wrong_office" || m.failureKey == "joining.machine_gone"
}

func (m Model) onFailed(id string) (Model, []Intent) {
	switch {
	case id == setAsideID && m.failedOnOtherData() && !m.failedInRestore():
		// The user has agreed to move the old data aside, so the failed attempt is repeated.
		// returnTo says which attempt it was.
		m.quarantine = true
		switch m.returnTo {
		case stepNameOffice:
			return m.createOffice()
		case stepEnterRecoveryKey:
			return m.admit(false /* rescue */)
		}
		return m.startJoin(strings.TrimSpace(m.fields[codeID]))
	case id != backID && id != nextID:
		return m, nil
	case m.failureKey == "welcome.backup_damaged" || m.failureKey == "welcome.backup_unreadable":
		return m.goTo(stepChooseBackup), nil // retyping the key would not help
	case m.returnTo == stepEnterCode && m.needsOtherAddress():
		return m.goTo(stepEnterCode).focusOn(addressID), nil
	}
	return m.goTo(m.returnTo), nil
}

// donePage is the last page. Its first block says what was done, and the others what to do next.
// The default texts are for a join.
func (m Model) donePage() page.Page {
	p := page.Page{
		Title: phrase.T("welcome.title_done"),
		Left: []page.Block{
			{Kind: page.Note, Glyph: "check", Text: phrase.T("welcome.done_joined", "Name", m.joined.Name)},
			{Kind: page.Body, Text: phrase.T("welcome.done_next")},
		},
		Buttons: []screen.Item{nextButton("welcome.do_start", "arrow-right")},
	}

	if m.admission.done {
		p.Left = append(p.Left[:1], m.afterAdmission()...)
	}
	if m.wasRestored {
		p.Left[0].Text = phrase.T("welcome.done_restored", "Name", m.restore.summary.name(m.prefs.Lang))
		p.Left = append(p.Left[:1], m.afterRestore()...)
	}
	if m.joinedForOtherRole() {
		p.Title = phrase.T("welcome.title_other_role")
		p.Left = []page.Block{m.otherRoleNote(), {Kind: page.Body, Text: p.Left[0].Text}}
	}
	return p
}

// otherRoleNote names the program that the code was for, and the one that has used it.
func (m Model) otherRoleNote() page.Block {
	name := func(role string) string { return i18n.Localize(m.prefs.Lang, phrase.T("role."+role)) }
	text := phrase.T("welcome.other_role", "Invited", name(m.joined.Role), "Running", name(m.cfg.Role))
	return page.Block{Kind: page.Note, ID: "other-role", Severity: page.Warning, Text: text}
}

func (m Model) onDone(id string) (Model, []Intent) {
	if id != nextID {
		return m, nil
	}
	return m, []Intent{m.start}
}
