package flow

import (
	"okienko/internal/status/feed"
	"okienko/internal/ui/keypaper"
	"okienko/internal/ui/page"
	"okienko/office/machines"
)

// place identifies a page.
type place string

// The pages.
const (
	overview  place = "machines"
	renaming  place = "rename"
	removing  place = "remove"
	marking   place = "mark"
	warnings  place = "warnings"
	inviting  place = "invite"
	showing   place = "code"
	comparing place = "compare"
	welcoming place = "welcomed"
	lost      place = "lost"
	surveying place = "survey"
	keying    place = "key"
	agreeing  place = "agree"
	rescuing  place = "rescuing"
	rescued   place = "rescued"

	more         place = "more"
	switchingOff place = "switch_off"
	rollingOut   place = "roll_out"
	upgrading    place = "upgrade"
	about        place = "about"

	inspecting     place = "machine"
	choosingFolder place = "backup_folder"

	checkingKey  place = "check_key"
	replacingKey place = "new_key"
	copyingKey   place = "new_key_shown"
	provingKey   place = "new_key_check"
	keptKey      place = "key_kept"
)

// ownPage returns the current machines page.
func (m Model) ownPage() page.Page {
	if !m.known && m.at == overview {
		return m.connecting()
	}
	p := pages[m.at](m)
	p.Name = string(m.at)
	if p.Line.Text.Empty() {
		p.Line = m.ownLine()
	}
	return p
}

// pages maps each page to the function that builds it.
var pages = map[place]func(Model) page.Page{
	overview: Model.overview, renaming: Model.renaming, removing: Model.removing, marking: Model.marking, warnings: Model.warningsPage,
	inviting: Model.inviting, showing: Model.showing, comparing: Model.comparing, welcoming: Model.welcoming,
	more: Model.morePage, switchingOff: Model.switchingOff, rollingOut: Model.rollingOut, upgrading: Model.upgrading, about: Model.aboutPage,
	standing: Model.standingPage, changingSecrets: Model.secretsPage,
	inspecting: Model.inspecting, choosingFolder: Model.choosingFolder,
	checkingKey: Model.checkingKey, replacingKey: Model.replacingKey, copyingKey: Model.copyingKey,
	provingKey: Model.provingKey, keptKey: Model.keptKey,
	lost: Model.lost, surveying: Model.surveying, keying: Model.keying, agreeing: Model.agreeing,
	rescuing: Model.rescuing, rescued: Model.rescuedPage,
}

// pressed handles a button press.
func (m Model) pressed(id string) (Model, []Intent) {
	if m.pending != "" {
		return m, nil // busy, as the status message says
	}
	if act := acts[m.at]; act != nil {
		return act(m, id)
	}
	return m, nil
}

// acts maps each page to its button handler.
var acts = map[place]func(Model, string) (Model, []Intent){
	overview: Model.overviewDoes, renaming: Model.renamingDoes, removing: Model.removingDoes, marking: Model.markingDoes, warnings: Model.warningsDoes,
	inviting: Model.invitingDoes, showing: Model.showingDoes, comparing: Model.comparingDoes,
	welcoming: Model.welcomingDoes, more: Model.moreDoes, switchingOff: Model.switchingOffDoes,
	rollingOut: Model.rollingOutDoes, upgrading: Model.backToMore, about: Model.backToMore,
	standing: Model.standingDoes, changingSecrets: Model.secretsDoes,
	inspecting: Model.inspectingDoes, choosingFolder: Model.choosingFolderDoes,
	checkingKey: Model.checkingKeyDoes, replacingKey: Model.replacingKeyDoes, copyingKey: Model.copyingKeyDoes,
	provingKey: Model.provingKeyDoes, keptKey: Model.keptKeyDoes, lost: Model.lostDoes, surveying: Model.surveyingDoes,
	keying: Model.keyingDoes, agreeing: Model.agreeingDoes, rescued: Model.rescuedDoes,
}

// update applies a message to the machines pages.
func (m Model) update(msg Msg) (Model, []Intent) {
	switch msg := msg.(type) {
	case feed.News:
		return m.news(msg), nil
	case feed.Tick:
		m.now = msg.Now
		if m.begun == 0 {
			m.begun = msg.Now
		}
		if m.empty { // which counts only after a while
			m = m.selectInitialTab()
		}
		return m.noteDamage().tick(), nil
	case feed.Contact:
		m = m.hearContact(msg).noteDamage()
		if msg.Current && m.line.Text.Key == "admin.line_no_code" { // it failed for lack of a connection
			m.line = page.Line{}
		}
	case Health:
		m.health = msg
	case Programs:
		m = m.hearPrograms(msg)
	case feed.Answered:
		return m.answered(msg), nil
	case page.Typed:
		m = m.write(msg)
	case page.Chose:
		m = m.chose(msg)
	case page.Picked:
		return m.picked(msg)
	case page.Pressed:
		return m.pressed(msg.ID)
	case Key:
		return m.gotKey(msg)
	default:
		return m.outside(msg), nil
	}
	return m, nil
}

// outside handles results and notices from package main.
func (m Model) outside(msg Msg) Model {
	switch msg := msg.(type) {
	case Invited, InviteFailed, Arrived, Left:
		return m.invited(msg)
	case keypaper.Saved:
		if m.at == copyingKey {
			m.paper, m.line = m.paper.WithSaved(msg)
		}
	case Ordered:
		return m.ordered(msg)
	case KioskPINGiven:
		return m.kioskPINGiven(msg)
	case BackupFolderChosen:
		return m.backupFolderChosen(msg)
	case FileSaved:
		return m.fileSaved(msg)
	case RunsAsService:
		return m.say("admin.line_service")
	case Surveyed, Rescued:
		return m.surveyed(msg)
	case Named:
		m.client = msg.Client
	}
	return m
}

func (m Model) write(t page.Typed) Model {
	m.line, m.paper = page.Line{}, m.paper.Write(t)
	switch {
	case m.at == inviting:
		m.invite.name = t.Text
	default:
		m.typed = t.Text
	}
	return m
}

func (m Model) picked(p page.Picked) (Model, []Intent) {
	m.line = page.Line{}
	switch m.at {
	case overview:
		m.chosen = machines.ID(p.Row)
	case more:
		return m.morePicked(p.Row)
	case surveying:
		m.rescue.from = machines.ID(p.Row)
	}
	return m, nil
}

// turn switches to another page.
func (m Model) turn(to place) Model {
	m.at, m.line, m.typed, m.pending = to, page.Line{}, "", ""
	return m
}

func (m Model) say(key string, pairs ...string) Model {
	m.line = page.Warn(key, pairs...)
	return m
}
