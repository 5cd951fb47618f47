package flow

import (
	"okienko/apps/admin/flow/computers"
	"okienko/apps/admin/flow/content"
	"okienko/apps/admin/flow/section"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/internal/ui/signin"
	"strconv"
)

// A locked window asks for a name and a PIN. Package signin, which the desk uses too, checks them
// and knows the current step. This file draws those steps as Management's pages.

// The controls that the pages of the sign-in and of a forgotten PIN share.
const (
	whoID   = "who"
	namesID = "names"
	pinID   = "pin"
)

// pageBuilder builds a page of the sign-in, and binds each control to its action on the model. The
// same code therefore serves to draw the page and to handle its input.
type pageBuilder struct {
	*Model
	*builder.Builder
	Page    page.Page
	intents []Intent
}

// buildSignInPage builds the page that a locked window shows.
func (m *Model) buildSignInPage() *pageBuilder {
	pb := &pageBuilder{Model: m}
	pb.Builder = builder.New(&pb.Page)
	if m.auth.forgot.step != "" {
		pb.forgotPage()
	} else {
		pb.credentialsPage()
	}
	return pb
}

// signInPage returns the page of a locked window. If the user has asked for an alert, it says why
// that needs a sign-in.
func (m Model) signInPage() page.Page {
	p := m.buildSignInPage().Page
	p.Help = "pins"
	if m.showsGlance() {
		p.Bottom = m.overview.Glance(m.prefs.Lang)
	}
	if m.deferred.msg != nil {
		p.Name += "/" + strconv.Itoa(m.deferred.count) // a new name moves the focus from the pressed button to the field
		p.Top = append(p.Top, page.Block{Kind: page.Note, ID: "deferred", Glyph: "key", Text: m.deferred.prompt})
	}
	if m.screens.ShowsEmergencyPages() {
		p.Top = append(p.Top, page.Block{Kind: page.Note, ID: "alert_sign_in", Severity: page.Warning, Glyph: "key", Text: m.screens.SignInText()})
	}
	return p
}

// showsGlance reports whether the sign-in also shows how many people wait. An office that requires
// PINs for its queue shows nothing without one, and an editor's computer never shows the queues.
func (m Model) showsGlance() bool {
	isAllowed := !m.auth.QueueNeedsPIN() && !m.cfg.IsEditorComputer && !m.awaitsUpgrade()
	isSettingPIN := m.auth.forgot.step != "" || m.auth.IsChoosingPIN() || m.auth.IsChangingPIN()
	return isAllowed && !isSettingPIN && m.contact.Current // without contact, the figures would be old
}

// onSignInInput handles input at a locked window.
func (m Model) onSignInInput(msg Msg) (Model, []Intent) {
	if m.auth.forgot.pendingTag != "" { // a new PIN is on its way to the office
		return m, nil
	}
	if _, isDrop := msg.(content.FilesDropped); isDrop {
		return m.afterSignIn(msg, "signin.then_files"), nil
	}

	m.lastSignIn.isOffered = true // from now on, the user says who is signing in
	pb := m.buildSignInPage()
	pb.Dispatch(msg) // pb points to m, so the control's action changes m
	return m, pb.intents
}

// toSignIn passes a message to package signin, which checks names and PINs.
func (pb *pageBuilder) toSignIn(msg signin.Msg) { *pb.Model, pb.intents = pb.updateSignIn(msg) }

var signInPageNames = []string{
	signin.Name:      "sign_in_name",
	signin.PIN:       "sign_in_pin",
	signin.New:       "sign_in_new",
	signin.RepeatNew: "sign_in_again",
}

// credentialsPage asks for a name, and then for a PIN or a new one.
func (pb *pageBuilder) credentialsPage() {
	step := pb.auth.Step()
	pb.Page.Name = signInPageNames[step]
	pb.Page.Title = phrase.T("signin.title")

	if !pb.contact.Current {
		pb.addRescueButton()
	}
	if step == signin.Name {
		pb.addNames()
	} else {
		pb.addPINField()
		pb.addSignInBack()
	}

	if pb.contact.Current && pb.acceptsRecoveryKey() && !pb.auth.IsChoosingPIN() {
		forgot := page.Button("forgot", phrase.T("bykey.do_forgot"), "key")
		pb.FooterButton(pb.Bind(forgot, func() { pb.auth.forgot.step = forgotKey }), "")
	}
	pb.addNext(func() { pb.toSignIn(signin.Enter{}) })
}

// addRescueButton adds the button that starts the rescue of an unreachable office, if this computer
// offers one.
func (pb *pageBuilder) addRescueButton() {
	for _, button := range pb.computers.RescueButton() {
		pb.FooterButton(pb.Bind(button, func() {
			to, _ := computers.LinkTarget(button.ID)
			pb.tab = section.Computers
			*pb.Model, pb.intents = pb.updateComputers(to)
		}), button.Value)
	}
}

// addNames adds the name field and the list of people to choose from.
func (pb *pageBuilder) addNames() {
	onTyped := func(text string) { pb.toSignIn(signin.Typed{Text: text}) }
	pb.Field(whoID, phrase.T("desk.form_name"), pb.auth.TypedName(), onTyped)
	pb.addSignInMessages()

	names := pb.auth.Names()
	rows := builder.Map(names, func(one signin.NameEntry) page.Row {
		return page.Row{ID: string(one.ID), Glyph: "people", Text: phrase.Literal(one.Name), Detail: one.Note, On: one.On}
	})
	onPicked := func(i int) { pb.toSignIn(signin.Chose{Person: names[i].ID}) }
	pb.Rows(page.Block{Kind: page.List, ID: namesID, Rows: rows}, onPicked)

	// An editor may never have been listed, since an office without PINs asked for no name.
	if admins := pb.auth.PINAdmins(); pb.cfg.IsEditorComputer && admins != "" {
		pb.SmallPrint(phrase.T("signin.not_listed", "Names", admins))
	}
}

func (pb *pageBuilder) addPINField() {
	who, _ := pb.auth.ChosenPerson()
	pb.Heading(phrase.Literal(who.Name))
	onTyped := func(text string) { pb.toSignIn(signin.PINTyped{Digits: text}) }
	field := pb.Field(pinID, pb.auth.Label(), pb.auth.TypedDigits(), onTyped)
	field.Secret = true
	if pb.auth.IsBusy() {
		pb.SmallPrint(phrase.T("pin.checking"))
		return
	}

	pb.addSignInMessages()
	if pb.auth.Step() == signin.PIN && !pb.auth.IsChangingPIN() {
		pb.Add(page.Block{Kind: page.SecondaryText, ID: "forgotten", Text: pb.forgottenPINAdvice()})
	}
}

// forgottenPINAdvice returns the advice for a user who has forgotten their PIN.
func (m Model) forgottenPINAdvice() phrase.Text {
	if names := m.auth.PINAdmins(); names != "" {
		return phrase.T("signin.forgotten", "Names", names)
	}
	if m.acceptsRecoveryKey() {
		return phrase.T("bykey.forgotten_alone")
	}
	return phrase.T("signin.forgotten_alone")
}

// addSignInMessages adds the messages of package signin, such as how many tries are left.
func (pb *pageBuilder) addSignInMessages() {
	messages := pb.auth.Status()
	for i, text := range messages.Texts {
		if i == 0 && messages.Warn {
			pb.Warning(text)
		} else {
			pb.Body(text)
		}
	}
}

// addSignInBack adds Back, labelled by where it leads.
func (pb *pageBuilder) addSignInBack() {
	label, msg := "admin.do_back", signin.Msg(signin.Back{})
	switch step := pb.auth.Step(); {
	case pb.auth.IsChangingPIN():
		label = "desk.do.same_pin"
	case step == signin.PIN:
		label = "desk.do.somebody_else"
	case step == signin.New:
		label, msg = "desk.do.later", signin.Later{}
	}
	pb.addBack(label, func() { pb.toSignIn(msg) })
}

func (pb *pageBuilder) addBack(label string, do func()) {
	pb.FooterButton(pb.Bind(page.Button(builder.BackID, phrase.T(label), "arrow-left"), do), page.BackKey)
}

func (pb *pageBuilder) addNext(do func()) {
	pb.PrimaryButton(pb.Bind(page.Button("next", phrase.T("signin.do_next"), "arrow-right"), do), page.ForwardKey)
}
