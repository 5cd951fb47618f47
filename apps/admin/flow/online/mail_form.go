package online

import (
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/internal/ui/page"
	"okienko/office/booking"
)

// This is the form for the server through which the office sends e-mail. Saving it has a member
// check the settings first (see mail_check.go), and any edit makes a running check worthless.
// mail_provider.go has the fields for Microsoft and Google.

// mailForm adds the fields for the chosen provider, and the step's buttons.
func (pb *pageBuilder) mailForm() {
	pb.providerChoice()
	switch pb.mail.form.provider {
	case "":
		pb.ownServerFields()
	case booking.Google:
		pb.googleFields()
	default:
		pb.microsoftFields()
	}

	if pb.mail.server.Address != "" {
		pb.restrictedButton("mail_off", "online.do_mail_off", pb.turnMailOff)
	}
	pb.restrictedNext("online.do_mail_save", pb.checkMail)
}

func (pb *pageBuilder) ownServerFields() {
	f := &pb.mail.form
	pb.mailField(addressID, f.address, pb.mail.setAddress).Empty = phrase.Literal("smtp.gmina.pl:587")
	pb.senderField()
	pb.mailField(userID, f.user, builder.Setter(&f.user))
	pb.passwordField()
	pb.testToField()
	pb.SmallPrint(phrase.T("online.mail_how"))
}

// mailField adds a field of half the width.
func (pb *pageBuilder) mailField(id, text string, set func(string)) *page.Block {
	b := pb.fieldWith(id, text, func(text string) {
		pb.editMail()
		set(text)
	})
	b.HalfWidth = true
	return b
}

func (pb *pageBuilder) senderField() *page.Block {
	b := pb.mailField(senderID, pb.mail.form.from, builder.Setter(&pb.mail.form.from))
	b.Empty = phrase.Literal("wizyty@gmina.pl")
	return b
}

func (pb *pageBuilder) passwordField() *page.Block {
	b := pb.mailField(passwordID, pb.mail.form.password, builder.Setter(&pb.mail.form.password))
	b.Empty = pb.mail.secretPlaceholder()
	b.Secret = true
	return b
}

func (pb *pageBuilder) testToField() {
	b := pb.mailField(testToID, pb.mail.form.testTo, builder.Setter(&pb.mail.form.testTo))
	b.HalfWidth = false
	if pb.mail.form.provider != "" {
		b.Text = phrase.T("online.field.test_needed")
	}
}

// secretPlaceholder says that an empty field keeps the stored password or key, if it does.
func (s mailState) secretPlaceholder() phrase.Text {
	if s.typedServer().Password.IsZero() {
		return phrase.Text{}
	}
	return phrase.T("online.mail_password_kept")
}

// editMail is called before each change of the form. It stops waiting for a running check, which
// tests the old settings.
func (m *Model) editMail() {
	m.clearErrors()
	m.mail.form.checkTag = 0
}

func (s *mailState) setAddress(text string) {
	s.form.address = text
	s.resetTrust()
}

// resetTrust drops the accepted fingerprint of a certificate. The saved server gets its saved fingerprint back.
func (s *mailState) resetTrust() {
	s.form.trust = ""
	if s.typedServer().Address == s.server.Address {
		s.form.trust = s.server.Trust
	}
}

// turnMailOff warns at the first press, and turns mail off at the second.
func (m *Model) turnMailOff() {
	switch {
	case m.mail.form.checkTag != 0: // a check is running, so the press is ignored
	case m.isSecondPress():
		m.send(job{notice: phrase.T("online.line_mail_off")}, booking.SetMailServer{})
	default:
		m.askForSecondPress("online.line_mail_off_again")
	}
}
