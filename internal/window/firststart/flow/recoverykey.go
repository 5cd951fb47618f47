package flow

import (
	"slices"
	"strings"
	"time"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/page"
	"okienko/internal/ui/screen"
)

// With the recovery key, a computer joins a running office as a manager's computer, without an
// invitation. The office can admit it only if a majority of its voters answer; those are the
// computers that decide on changes together. If too many voters are gone for good, the user can
// rescue the office, which then continues without them.

// Admit asks the office to admit this computer by the recovery key.
type Admit struct {
	Key        string
	Machine    string   // this machine's name
	Addresses  []string // to dial
	Rescue     bool     // the voters that do not answer are gone for good
	Quarantine bool     // as in Join
}

// Admitted reports that Admit succeeded.
type Admitted struct {
	Name  string
	Lacks []string // what the key could not bring back; each has the catalogue key "bykey.lacks.<value>"
}

// NoMajority reports that the key is right, but too few voters answer. Nothing has changed.
type NoMajority struct {
	Silent []string  // their names; none if all answer, and still elect no leader
	Newest time.Time // of the best remaining copy

	LacksContacts bool // only the silent machines have them; unlike a password, they cannot be entered again
}

// NeedsUpgrade reports that the key is right, but the office is at a level that admits nobody by it.
type NeedsUpgrade struct {
	Older []string // names of the computers to upgrade; none if only a majority is missing
}

// admission is the state of these pages.
type admission struct {
	noMajority    NoMajority
	olderMachines []string
	done          bool
	lacks         []string
}

// The row of the first page, and the button that rescues the office.
const (
	keyRowID  = "by_key"
	withoutID = "without"
)

// The pages.
const (
	stepEnterRecoveryKey step = "by-key"
	stepAdmitting        step = "admitting"
	stepNoMajority       step = "stands-still"
	stepNeedsUpgrade     step = "upgrading"
)

func byKeyRow() page.Row {
	return page.Row{ID: keyRowID, Glyph: "key", Text: phrase.T("bykey.way"), Detail: phrase.T("bykey.way_detail")}
}

func (m Model) enterRecoveryKeyPage() page.Page {
	return page.Page{
		Title:   phrase.T("bykey.title"),
		Left:    slices.Concat(m.keyBlocks(), []page.Block{m.machineField(), m.addressField()}, m.officeBlocks()),
		Buttons: []screen.Item{backButton(), nextButton("bykey.do_manage", "arrow-right")},
	}
}

func (m Model) onEnterRecoveryKey(id string) (Model, []Intent) {
	switch {
	case id == backID:
		return m.goTo(stepStart), nil
	case id != nextID:
		return m, nil
	case m.keyEntry().IsShort():
		return m.warn("rescue.line_key_short"), nil
	case m.field(machineID) == "":
		return m.warnAt(machineID, "welcome.line_no_machine"), nil
	case m.addressProblem() != "":
		return m.warnAt(addressID, m.addressProblem()), nil
	case len(m.addresses()) == 0:
		return m.warn("bykey.line_no_office"), nil
	case m.cfg.Belongs && !m.quarantine:
		return m.askToQuarantine(stepEnterRecoveryKey), nil
	}
	return m.admit(false /* rescue */)
}

// admit requests admission at the typed address, or else at the selected office and then all other
// discovered ones. Trying them all is safe, since the key opens only one office.
func (m Model) admit(rescue bool) (Model, []Intent) {
	addresses := slices.Clone(m.addresses())
	for _, o := range m.discovered {
		if o.ID != m.selectedOffice && m.field(addressID) == "" {
			addresses = append(addresses, o.Addresses...)
		}
	}

	m = m.goTo(stepAdmitting)
	m.returnTo = stepEnterRecoveryKey
	return m, []Intent{Admit{
		Key:        m.keyEntry().Key(),
		Machine:    m.field(machineID),
		Addresses:  addresses,
		Rescue:     rescue,
		Quarantine: m.quarantine,
	}}
}

// admittingPage has no way back: the office may be rescued, or the machine admitted, at any moment.
func (m Model) admittingPage() page.Page {
	return page.Page{
		Title: phrase.T("bykey.title"),
		Left: []page.Block{
			{Kind: page.Lead, Text: phrase.T("welcome.joining")},
			{Kind: page.Body, Text: phrase.T("bykey.working_wait")},
		},
	}
}

// noMajorityPage asks whether the silent voters are only off. Enter tries again, which loses nothing.
func (m Model) noMajorityPage() page.Page {
	s := m.admission.noMajority
	lead := page.Block{Kind: page.Lead, Text: phrase.T("bykey.stands_lead")}
	loss := page.Block{
		Kind:     page.Note,
		Severity: page.Warning,
		Text:     phrase.T("rescue.may_be_lost", "Date", s.Newest.Format("2.01.2006"), "Time", phrase.Clock(s.Newest)),
	}
	if s.LacksContacts {
		loss.Text.Key = "bykey.may_lose_contacts"
	}

	blocks := []page.Block{lead, {Kind: page.Body, Text: phrase.T("bykey.stands_stuck")}, loss}
	rescue := "admin.do_rescue"
	if len(s.Silent) > 0 {
		blocks = []page.Block{
			lead,
			{Kind: page.Body, Text: phrase.T("bykey.stands_silent", "Names", strings.Join(s.Silent, ", "))},
			{Kind: page.Body, Text: phrase.T("rescue.not_when")},
			{Kind: page.Body, Text: phrase.T("bykey.stands_gone")},
			loss,
			{Kind: page.Body, Text: phrase.T("rescue.agree_apart")},
		}
		rescue = "bykey.do_without"
	}

	return page.Page{
		Title: phrase.T("bykey.title"), Left: blocks,
		Buttons: []screen.Item{backButton(), page.Button(withoutID, phrase.T(rescue), "warning"), nextButton("welcome.do_again", "repeat")},
	}
}

// onNoMajority handles the buttons of noMajorityPage and needsUpgradePage. Next tries again, and
// the other button tries again with a rescue.
func (m Model) onNoMajority(id string) (Model, []Intent) {
	switch id {
	case backID:
		return m.goTo(stepEnterRecoveryKey), nil
	case nextID, withoutID:
		return m.admit(id == withoutID)
	}
	return m, nil
}

// needsUpgradePage first advises to upgrade the older computers, which loses nothing. If one of
// them is gone, only a manager's computer could remove it, so the page names a restore as the last
// resort.
func (m Model) needsUpgradePage() page.Page {
	blocks := []page.Block{{Kind: page.Lead, Text: phrase.T("joining.office_too_old")}}
	if older := m.admission.olderMachines; len(older) > 0 {
		blocks = append(blocks, page.Block{Kind: page.Body, ID: "older", Text: phrase.T("bykey.upgrade_older", "Names", strings.Join(older, ", "))})
	}
	return page.Page{
		Title: phrase.T("bykey.title"),
		Left: append(blocks,
			page.Block{Kind: page.Body, Text: phrase.T("bykey.upgrade_again")},
			page.Block{Kind: page.Note, Severity: page.Warning, Text: phrase.T("bykey.upgrade_gone")},
		),
		Buttons: []screen.Item{backButton(), nextButton("welcome.do_again", "repeat")},
	}
}

// onAdmitResult handles the result of Admit.
func (m Model) onAdmitResult(msg Msg) Model {
	switch msg := msg.(type) {
	case NoMajority:
		m = m.goTo(stepNoMajority)
		m.admission.noMajority = msg
	case NeedsUpgrade:
		m = m.goTo(stepNeedsUpgrade)
		m.admission.olderMachines = msg.Older
	case Admitted:
		m = m.onTyped(page.Typed{ID: secretID}).goTo(stepDone) // empties the field with the key
		m.joined = Joined{Name: msg.Name}
		m.admission = admission{done: true, lacks: msg.Lacks}
	}
	return m
}

// afterAdmission says what has come back, what has not, and what to do next.
func (m Model) afterAdmission() []page.Block {
	blocks := []page.Block{
		{Kind: page.Body, Text: phrase.T("bykey.done_pins")},
		{Kind: page.Body, Text: phrase.T("bykey.done_remove")},
	}
	for _, lack := range m.admission.lacks {
		blocks = append(blocks, page.Block{Kind: page.Note, ID: "lacks_" + lack, Severity: page.Warning, Text: phrase.T("bykey.lacks." + lack)})
	}
	return blocks
}

// onKeyTypedAsCode handles a recovery key that was typed into the field for the code. Management
// moves it to the page for the key. Other programs, and a window that has lost its office, only
// clear the field and warn.
func (m Model) onKeyTypedAsCode(key string) Model {
	m = m.onTyped(page.Typed{ID: codeID}) // empties the field
	switch {
	case !m.cfg.MayCreateOffice():
		return m.warn("bykey.line_elsewhere")
	case m.cfg.Lost:
		return m.warn("bykey.line_not_here")
	}
	m = m.onTyped(page.Typed{ID: secretID, Text: key}).goTo(stepEnterRecoveryKey)
	m.line = page.StatusLine{Text: phrase.T("bykey.line_is_key")}
	return m
}
