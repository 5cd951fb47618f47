package flow

import (
	"slices"

	"okienko/apps/desk/flow/action"
	"okienko/apps/desk/flow/card"
	"okienko/apps/desk/flow/describe"
	"okienko/apps/desk/flow/emergency"
	"okienko/apps/desk/flow/globalkeys"
	"okienko/apps/desk/flow/health"
	"okienko/apps/desk/flow/lists"
	"okienko/apps/desk/flow/part"
	"okienko/apps/desk/flow/speech"
	"okienko/apps/desk/flow/viewmodel"
	"okienko/internal/status/feed"
	"okienko/internal/text/textlimit"
	"okienko/internal/ui/contrast"
	"okienko/internal/ui/diary/session"
	"okienko/internal/ui/signin"
)

// Update applies a message and returns the new model and its intents.
func Update(m Model, msg Msg) (Model, []Intent) {
	// Input that was meant for another program is dropped: a click as the bar pops up, or typing as an alarm comes forward.
	msg, isMeant := m.translatePopUpClick(msg)
	if !isMeant {
		return m, nil
	}
	isStray := m.dropStrayInput(msg)
	if isStray {
		return m, nil
	}

	w := m.env()
	var presenceIntents []Intent // the office must learn that the clerk is back before it gets the command
	if showsPresence(msg) {
		presenceIntents = m.attention.OnInput(w)
	}

	// Two things may use up a key: the dialog that ends a call for help, and the clerk's return to
	// a desk that was away, where "press any key" must not end the current visit.
	intents, isHandled := m.handleEndHelpDialog(msg)
	if !isHandled {
		isHandled = m.attention.ProtectsVisit(w, pressedKey(msg))
	}
	if !isHandled {
		intents = m.dispatch(msg)
		intents = append(intents, m.performDeferredCall()...)
		intents = append(intents, m.resumeAfterSignIn(msg)...)
		if isUserInput(msg) {
			m.bar.CloseTray()
		}
		pressed, _ := msg.(ActionPressed) // any other message gives an empty action
		m.bar.Sync(w, pressed.Action)
	}
	intents = append(presenceIntents, intents...)

	// Whatever the message was, the parts now catch up with the new state.
	m.seating.SyncReader(w)
	m.refreshAttention()
	if _, isTick := msg.(feed.Tick); isTick {
		intents = append(intents, m.attention.OnTick(w)...)
	}
	intents = append(intents, m.appointments.Sync(w)...)
	m.walkin.RefreshForecast(w)
	m.walkin.AddSentWait(w)
	m.restart.Sync(w)
	m.lists.Sync(w)
	intents = append(intents, m.lists.SyncSearch(w)...)
	m.dropStaleReason()
	describe.OfferPreviousVisit(w)

	intents = append(intents, m.syncPopUp(msg, intents)...)
	intents = append(intents, m.narrate(msg, intents)...)
	return m, intents
}

// dispatch passes a message to the part that it concerns.
func (m *Model) dispatch(msg Msg) []Intent {
	w := m.env()
	if isUserInput(msg) {
		m.seating.OnInput(w.Now)
		if w.IsLocked() && !isAllowedWhenLocked(msg) {
			return nil
		}
	}

	if intents, done := m.passToDiary(msg); done {
		if isUserInput(msg) {
			m.seating.OnDiaryInput(w)
		}
		return intents
	}

	switch msg := msg.(type) {
	// From the office.
	case feed.Update:
		return m.onOfficeUpdate(msg)
	case feed.Tick:
		return m.onTick(msg.Now)
	case feed.Contact:
		return m.onContact(msg)
	case feed.Answered:
		intents := m.onAnswered(msg)
		return slices.Concat(intents, m.seating.UpdateAuth(w, msg), m.seating.CloseWhenLeft(w))
	case health.ProgramsReported:
		m.health.OnProgramsReported(w, msg)
	case session.Answer:
		if lists.OwnsTag(msg.Tag) {
			return m.lists.OnMemberAnswered(w, msg)
		}
		return m.appointments.OnMemberAnswered(w, msg)
	case emergency.OfflineTickets:
		return m.emergency.OnOfflineTickets(w, msg)

	// From this computer.
	case ClientIdentified:
		w.Auth = w.Auth.WithClientName(msg.Client)
	case NotEncrypted:
		m.onNotEncrypted(msg)
	case speech.ReaderChanged:
		m.speech.OnReaderChanged(msg)
	case feed.Installed:
		m.restart.OnInstalled(msg)
	case contrast.System:
		m.contrast.System = msg
	case SoundState:
		m.health.SetSound(msg.On)
	case globalkeys.KeysGrabbed:
		m.globalkeys.OnKeysGrabbed(msg)
	case globalkeys.KeysAssigned:
		m.globalkeys.OnKeysAssigned(msg)
	case Interrupted:
		m.ignoreUntil = w.Now.Add(typingPause)
	case KeyboardLost:
		m.bar.OnKeyboardLost(w)

	// From the clerk.
	case ActionPressed:
		return m.onActionPressed(msg)
	case globalkeys.Job:
		return m.onGlobalKey(msg)
	case RowSelected:
		if m.emergency.IsOn() {
			return m.emergency.Select(w, msg.Ticket)
		}
		return m.lists.Select(w, msg.Ticket)
	case RowFocused:
		m.lists.SetFocus(msg.Ticket)
	case MenuOpened:
		card.Open(w, msg.Ticket)
	case KeyTyped:
		return m.onKeyTyped(msg.Rune)
	case FormInput:
		return m.onFormInput(msg)
	case FormFocused:
		m.onFormFocused(msg)
	case FieldChanged:
		if intents, done := m.typeInForm(func(string) string { return msg.Text }); done {
			return intents
		}
		return m.onFieldChanged(msg.Text)
	case textlimit.Refused:
		w.Status = part.Status{Severity: viewmodel.Warning, Text: msg.Reason}
	case SelectionMoved:
		return m.onArrow(msg.By)
	case ChoiceTaken:
		w.NewID = msg.NewID
		return m.onChoiceClicked(msg.ID)
	case NameTyped:
		return m.seating.OnNameTyped(w, msg.Name)
	case DeskChosen:
		m.seating.ChooseDesk(w, msg.Desk)
	case BarredDeskClicked:
		m.seating.ExplainBarredDesk(w, msg.Desk)
	case signin.Chose:
		if m.seating.ChooseName(w, string(msg.Person)) {
			return m.press(action.SignIn)
		}
		w.Status = part.Status{}
		return m.seating.UpdateAuth(w, msg)
	case signin.Digit, signin.Unable, signin.Checked:
		w.Status = part.Status{}
		return m.seating.UpdateAuth(w, msg)
	case TrayToggled:
		m.bar.ToggleTray(w)
	case LanguageChosen:
		return m.chooseLanguage(msg.Lang)
	case CloseRequested:
		return m.seating.OnCloseRequested(w)
	}
	return nil
}
