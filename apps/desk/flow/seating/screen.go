package seating

import (
	"cmp"
	"slices"
	"strconv"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/text/i18n"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/screen"
	"okienko/internal/ui/signin"
	"okienko/office/plan"
)

// FillSignInScreen fills in the screen on which a clerk signs in.
func (m *Model) FillSignInScreen(w part.Env, s *viewmodel.Screen) {
	s.Name = viewmodel.SigningIn
	s.Title = phrase.T("desk.title_sign_in")
	if only, isFree := m.soleFreeDesk(w); isFree {
		s.Title = phrase.T("desk.title_desk", "Number", strconv.Itoa(only.Number))
	}
	s.Subtitle = phrase.Literal(w.Office.Plan.Name.In(w.Lang))
	s.SignIn = m.signInForm(w)
	if m.isOnOffer(m.ChosenDesk(w)) {
		d, _ := w.Office.Plan.Desk(m.previous.Desk)
		s.Title = phrase.T("desk.title_handover", "Number", strconv.Itoa(d.Number))
		s.Subtitle = phrase.T("desk.stays_open")
	}

	if picksFromStaff(w) {
		s.Items = append(s.Items, m.authButtons(w)...)
		return
	}

	start := w.Button(action.SignIn)
	if m.form.askedToFree {
		start.Label = phrase.T("desk.do.free")
	}
	s.Items = append(s.Items, start)
	if m.isHandingOver() {
		back := w.Button(action.Cancel)
		back.Label = phrase.T("desk.do.back")
		s.Items = append(s.Items, back)
	}
}

// FillLockScreen fills in the lock screen, which hides the desk's contents. If keysAreTaken is set,
// another dialog uses Enter and Esc, so the screen has no buttons for them.
func (m *Model) FillLockScreen(w part.Env, s *viewmodel.Screen, keysAreTaken bool) {
	s.Name = viewmodel.Locked
	s.Title = phrase.T("desk.title_locked", "Number", strconv.Itoa(w.Desk().Number))
	switch m.lock {
	case changingPIN:
		s.Title = phrase.T("desk.title_change")
	case signingIn:
		s.Title = phrase.T("deskpin.title")
	}
	s.Subtitle = phrase.Literal(w.Seat.Clerk)

	s.SignIn = viewmodel.SignInForm{NameLabel: phrase.T("desk.form_name")}
	m.fillStaff(w, &s.SignIn)
	s.Items = append(s.Items, w.Button(action.CallForHelp))
	if m.lock == signingIn {
		s.Items = append(s.Items, backToQueueButton(w))
	}
	if !keysAreTaken {
		s.Items = append(s.Items, m.authButtons(w)...)
	}
}

// backToQueueButton returns the button that leaves a sign-in at an open queue from any step.
func backToQueueButton(w part.Env) screen.Item {
	back := w.Button(action.Lock)
	back.Label = phrase.T("deskpin.to_queue")
	back.Off = false
	back.Detail = nil
	return back
}

// signInForm returns the sign-in form.
func (m *Model) signInForm(w part.Env) viewmodel.SignInForm {
	f := viewmodel.SignInForm{
		Name:      m.form.name,
		NameLabel: phrase.T("desk.form_name"),
		DeskLabel: phrase.T("desk.form_desk"),
	}

	if w.Office.Plan.Revision == 0 {
		f.Hint = phrase.T("desk.no_plan")
	}
	if picksFromStaff(w) {
		m.fillStaff(w, &f)
	} else if m.SuggestsNames(w) {
		f.ListsStaff = true
		f.People = m.nameRows(w)
	}

	if _, isFree := m.soleFreeDesk(w); isFree {
		return f
	}
	for _, planned := range m.offeredDesks(w) {
		f.Desks = append(f.Desks, m.describeDesk(w, planned))
	}
	return f
}

// describeDesk returns a desk as the sign-in form lists it.
func (m *Model) describeDesk(w part.Env, planned plan.Desk) viewmodel.Desk {
	d, _ := w.Office.Desk(planned.ID)
	department, _ := w.Office.Plan.Department(planned.Department)
	shown := viewmodel.Desk{
		Number: strconv.Itoa(planned.Number),
		Item: screen.Item{
			ID:    string(planned.ID),
			Role:  screen.Toggle,
			On:    planned.ID == m.ChosenDesk(w),
			Label: phrase.Literal(department.Name.In(w.Lang)),
		},
	}

	if room := w.Office.Planned().DeskLocation(planned).Room; room != "" {
		shown.Room = i18n.Room(room)
	}
	if d.Taken() {
		shown.Item.Off = m.isBarred(w, d)
		shown.TakenBy = phrase.T("desk.taken", "Clerk", d.Clerk)

		// Without PINs, a namesake may sit at another computer.
		isSurelyHers := w.Auth.QueueNeedsPIN() || d.On(w.Machine)
		if isSurelyHers && !m.isTakenByOther(w, d) {
			shown.TakenBy = phrase.T("deskhints.own_desk")
		}
	}
	return shown
}

// fillStaff fills in the sign-in form for an office whose plan lists its staff.
func (m *Model) fillStaff(w part.Env, f *viewmodel.SignInForm) {
	f.ListsStaff = true // the person is chosen from a list
	f.Name = w.Auth.TypedName()

	if w.Auth.Step() == signin.Name {
		for _, person := range w.Auth.Names() {
			f.People = append(f.People, viewmodel.Choice{
				ID: string(person.ID), Glyph: "people", Text: phrase.Literal(person.Name), Detail: person.Note, On: person.On,
			})
		}
		return
	}

	who, _ := w.Auth.ChosenPerson()
	f.Chosen = phrase.Literal(cmp.Or(who.Name, w.Seat.Clerk)) // the clerk may have been removed from the plan
	if w.Auth.NeedsPIN() && m.form.signedIn == "" {
		f.PIN = viewmodel.PIN{Label: w.Auth.Label(), Typed: w.Auth.DigitCount()}
	}
}

// authButtons returns the forward and back buttons of the sign-in.
func (m *Model) authButtons(w part.Env) []screen.Item {
	forward := w.Button(action.SignIn)
	forward.Label = phrase.T(m.enterLabel(w))
	forward.Primary = true
	// The button serves every step, so it is enabled even while no desk could be taken yet.
	forward.Off = false
	forward.Detail = nil

	items := []screen.Item{forward}
	if key := m.escLabel(w); key != "" {
		back := w.Button(action.Cancel)
		back.Label = phrase.T(key)
		items = append(items, back)
	}
	return items
}

// enterLabel returns the catalogue key of the label for Enter.
func (m *Model) enterLabel(w part.Env) string {
	step := w.Auth.Step()
	switch {
	case m.form.askedToFree:
		return "desk.do.free"
	case step == signin.RepeatNew:
		return "desk.do.keep_pin"
	case step == signin.Name, step == signin.New, w.Auth.IsChangingPIN():
		return "desk.do.onward"
	case m.lock == signingIn:
		return "deskpin.sign_in"
	case m.IsLocked(w):
		return "desk.do.unlock"
	}
	return "desk.do.sign_in"
}

// escLabel returns the catalogue key of the label for Esc, or "" if Esc does nothing.
func (m *Model) escLabel(w part.Env) string {
	switch step := w.Auth.Step(); {
	case w.Auth.IsChangingPIN():
		return "desk.do.same_pin"
	case step == signin.Name && !m.IsLocked(w) && !m.isHandingOver():
		return ""
	case step == signin.New:
		return "desk.do.later"
	case step == signin.RepeatNew, step == signin.Name:
		return "desk.do.back"
	}
	return "desk.do.somebody_else"
}

// AuthLine returns the status line during sign-in and on the lock screen.
func (m *Model) AuthLine(w part.Env) viewmodel.StatusLine {
	status := w.Auth.Status()
	isWrongPIN := len(status.Texts) > 0 && status.Texts[0].Key == "pin.wrong"
	if names := w.Auth.PINAdmins(); names != "" && isWrongPIN {
		status.Texts = []phrase.Text{status.Texts[0], phrase.T("signin.forgotten", "Names", names)}
	}
	isChoosingName := m.lock == signingIn && w.Auth.Step() == signin.Name
	if who := w.Auth.WhoGivesPINs(); isChoosingName && len(status.Texts) < 2 && !who.Empty() { // a second text names them already
		status.Texts = append(slices.Clip(status.Texts), who)
	}
	if m.hasDeferredCall(w) {
		status.Texts = append(slices.Clip(status.Texts), m.deferredCall.announcement())
	}

	switch {
	case w.Auth.IsBusy():
		return viewmodel.StatusLine{Text: phrase.T("pin.checking")}
	case !w.Status.Text.Empty() && !status.Warn:
		return viewmodel.StatusLine{Severity: w.Status.Severity, Text: w.Status.Text}
	case len(status.Texts) == 0:
		return viewmodel.StatusLine{IsHint: true}
	}
	line := viewmodel.StatusLine{Text: status.Texts[0], Detail: status.Texts[1:]}
	if status.Warn {
		line.Severity = viewmodel.Warning
	}
	return line
}
