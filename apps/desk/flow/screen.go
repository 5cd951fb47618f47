package flow

import (
	"slices"
	"strconv"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/bar"
	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/dialog"
	"okienko/apps/desk/flow/emergency"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/hallmessage"
	"okienko/apps/desk/flow/health"
	"okienko/apps/desk/flow/helpalarm"
	"okienko/apps/desk/flow/openday"
	"okienko/apps/desk/flow/openrequest"
	"okienko/apps/desk/flow/pause"
	"okienko/apps/desk/flow/seating"
	"okienko/apps/desk/flow/statusform"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/apps/desk/flow/visit"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
)

// Screen describes what the window shows now.
func (m Model) Screen() viewmodel.Screen {
	w := m.env()
	w.CacheOrder()

	s := viewmodel.Screen{
		Lang:          w.Lang,
		Languages:     m.languages,
		Clock:         w.FormatTime(w.Now),
		Notices:       m.speech.WithNotice(m.notices()),
		StatusLine:    m.statusLine(),
		AsBar:         m.bar.IsShown(),
		Contrast:      m.contrast.IsHigh(),
		SpeechOn:      m.speech.IsOn(),
		Waiting:       m.attention.Title(w),
		Announcements: m.speech.Announcements(),
	}
	s.Items = append([]screen.Item{m.button(action.Language)}, m.restart.HiddenKeys(w)...)

	switch {
	case w.Office == nil:
		s.Name = viewmodel.Connecting
		s.Clock = ""
		s.Title = phrase.T("desk.title_connecting")
	case !w.IsSignedIn():
		m.seating.FillSignInScreen(w, &s)
	case w.IsLocked():
		m.seating.FillLockScreen(w, &s, m.help.IsEndDialogOpen(w))
	default:
		m.fillWorkingScreen(&s)
	}
	return s
}

// BarScreen describes the bar, given the model's Screen.
func (m Model) BarScreen(s viewmodel.Screen) viewmodel.BarScreen {
	w := m.env()
	b := bar.Screen(w, s, m.globalkeys.WorkingKey(globalkeys.StepJob))

	// Each step may overwrite the texts of the step before it.
	b = m.popUp.fillBar(b)
	b = m.attention.FillBar(w, b)
	b = openrequest.FillBar(w, b)

	if m.help.IsEndDialogOpen(w) {
		b.Severity = viewmodel.Alarm
		b.Texts = []phrase.Text{s.StatusLine.Text}
		b.Buttons = s.StatusLine.Items
	} else {
		m.bar.AddTray(w, &b)
	}
	return b
}

// offeredElsewhere lists the actions from the list of keys that have items of their own, in the
// header, the tabs or a notice. Every other action of that list gets a plain item, which makes its
// key work.
var offeredElsewhere = append([]action.Action{
	action.CallForHelp, action.Break, action.Bar, action.Language, action.Search, action.Lock,
	action.Print, action.OpenDay, action.StartEmergency, action.DeskStatus, action.OpenDiary,
	action.Book, action.Speech, action.SayAgain, action.SpeechRate, action.Contrast,
}, action.Tabs()...)

// fillWorkingScreen fills in the screen of a clerk who is signed in and has not locked the window.
func (m *Model) fillWorkingScreen(s *viewmodel.Screen) {
	w := m.env()
	s.Name = viewmodel.Working
	s.Title = phrase.T("desk.title_desk", "Number", strconv.Itoa(w.Desk().Number))
	s.Subtitle = seating.WhoWorks(w)

	s.Items = append(s.Items,
		m.button(action.CallForHelp), m.button(action.Break), m.button(action.DeskStatus),
		m.button(action.Bar), m.button(action.KeyList),
	)
	for _, a := range action.Listed() {
		if !slices.Contains(offeredElsewhere, a) {
			s.Items = append(s.Items, m.button(a))
		}
	}
	s.Items = append(s.Items, health.HiddenKeys(w)...)
	s.Items = append(s.Items, visit.GoneButton(w)...)

	visit.FillSteps(w, s)
	m.attention.AdjustSteps(w, s)
	s.Evacuation = m.alerts.Evacuation(w)

	if m.emergency.IsOn() {
		m.emergency.FillScreen(w, s)
		return
	}

	s.Current = visit.CurrentPanel(w)
	s.Next = visit.NextPanel(w)
	s.Tabs = m.lists.Tabs(w)
	s.List = m.lists.ActiveList(w)
	s.Search = m.button(action.Search)
	if len(w.Office.Plan.Departments) > 1 {
		s.SearchAndQueues = phrase.T("desk.search_and_queues")
	}

	s.Heading = m.currentPrompt().Heading
	s.Choices = m.choices()
	if w.Dialog.HasChoices() && w.Dialog.Kind != dialog.Park && len(s.Choices) == 0 {
		s.NoChoice = m.lists.NoResultsText(w)
		if s.NoChoice.Empty() {
			s.NoChoice = noChoiceText(w)
		}
	}
	s.Issued = m.walkin.IssuedPanel(w)

	s.Notices = withStandInNotice(w, s.Notices)
	s.Notices = withCalledOffNotice(s.Notices, m.appointments.AbsentDeskText(w))
	s.Notices = withClosureNotice(w, s.Notices)
	s.Notices = append(s.Notices, hallmessage.Notices(w)...)

	pause.FillScreen(w, s)
	s.Card = m.card()
	m.appointments.FillScreen(w, s)
	card.FillScreen(w, s)
	statusform.FillScreen(w, s)
	addServiceSentences(s)

	if w.Dialog.Kind == dialog.Search { // its results take the place of the lines below the list
		s.Footnote = m.lists.Footnote(w)
		return
	}
	s.WaitTitle, s.Wait = m.walkin.ExpectedWait(w)
	s.Overrun = m.walkin.Overrun(w)
}

// notices returns the problems that need attention, most severe first.
func (m *Model) notices() []viewmodel.Notice {
	w := m.env()
	all := slices.Concat(
		helpalarm.Notices(w), m.alerts.Notices(w), visit.LateCallNotice(w),
		openrequest.Notice(w), health.ComputerNotices(w),
	)
	if m.emergency.IsOn() {
		all = append(all, emergency.Notice(w))
	} else {
		all = append(all, m.health.NoContactNotice(w, m.emergency.MayStart(w))...)
	}

	if !hasAlarm(all) {
		all = slices.Concat(all, m.attention.Notices(w), m.attention.FrontDeskNotices(w))
	}
	all = append(all, health.ClockNotice(w)...)

	if w.IsAtWork() {
		all = slices.Concat(
			all,
			m.appointments.LateBookingNotice(w),
			openday.Notice(w),
			m.health.KioskNotices(w),
			m.globalkeys.Notices(w),
			m.appointments.PrintNotice(w),
			m.appointments.UncoveredNotices(w),
			m.appointments.InterpreterNotice(w, m.bar.IsShown()),
			statusform.ClosingNotice(w),
		)
	} else if w.HasSeat() { // a locked front desk counts as open, so no other desk hears of the kiosks
		all = append(all, m.health.KioskNotices(w)...)
	}

	// Minor problems of sound and equipment are shown only if there is nothing more urgent.
	if len(all) > 0 {
		return m.withRestartOffer(all)
	}
	all = m.health.SoundNotice()
	if w.IsAtWork() {
		all = append(all, m.health.EquipmentNotices(w)...)
	}
	return m.withRestartOffer(all)
}

// withRestartOffer appends the offer to restart the program. During an alarm it does so only if a restart is needed.
func (m *Model) withRestartOffer(all []viewmodel.Notice) []viewmodel.Notice {
	if !m.restart.IsNeeded(m.env()) && hasAlarm(all) {
		return all
	}
	return append(all, m.restart.Notice(m.env())...)
}

func hasAlarm(all []viewmodel.Notice) bool {
	return slices.ContainsFunc(all, func(n viewmodel.Notice) bool { return n.Severity == viewmodel.Alarm })
}
