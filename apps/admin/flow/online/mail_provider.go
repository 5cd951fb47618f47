package online

import (
	"strings"

	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
	"okienko/office/booking"
)

// Besides a mail server with a password, the office can send through a provider that uses OAuth:
// Microsoft 365 or Google. An empty provider means the office's own server.

// The fields for mail through Microsoft or Google.
const (
	tenantID      = "tenant"
	applicationID = "application"
	keyFileID     = "key_file"
)

// mailFormOf returns the form for a saved server, without its secret.
func mailFormOf(server booking.MailServer) mailForm {
	form := mailForm{provider: server.OAuth.Provider, from: server.From}
	switch form.provider {
	case "":
		form.address = server.Address
		form.user = server.User
		form.trust = server.Trust
	case booking.Microsoft, booking.MicrosoftSMTP:
		form.tenant = server.OAuth.Tenant
		form.application = server.OAuth.Client
		form.trust = server.Trust
	}
	return form
}

// chooseProvider switches the form to p, and forgets the password or key typed for the previous provider.
func (m *Model) chooseProvider(p booking.MailProvider) {
	m.editMail()
	if f := &m.mail.form; p != f.company() {
		f.provider = p
		f.failed = MailChecked{}
		f.password = ""
		f.keyFile = ""
		m.mail.resetTrust()
	}
}

// company returns the provider as the choice shows it, with one option for both of Microsoft's ways
// of sending.
func (f mailForm) company() booking.MailProvider {
	if f.provider == booking.MicrosoftSMTP {
		return booking.Microsoft
	}
	return f.provider
}

// setSMTP switches between Microsoft's two ways of sending. Like editMail, it stops waiting for a running check.
func (m *Model) setSMTP(on bool) {
	m.cancelSecondPress()
	f := &m.mail.form
	f.checkTag = 0
	f.trust = ""
	f.provider = booking.Microsoft
	if on {
		f.provider = booking.MicrosoftSMTP
	}
}

// keyPath returns the typed path of the key file, without the quotes that Windows adds to a copied
// path.
func (f mailForm) keyPath() string { return strings.Trim(f.keyFile, "\" \t") }

// typedProviderServer returns the settings typed for Microsoft or Google. The member knows each provider's address.
func (s mailState) typedProviderServer() booking.MailServer {
	form := s.form
	saved := s.server
	server := booking.MailServer{
		From:  strings.TrimSpace(form.from),
		Trust: form.trust,
		OAuth: booking.OAuth{Provider: form.provider},
	}
	switch {
	case form.provider != booking.Google:
		server.OAuth.Tenant = strings.TrimSpace(form.tenant)
		server.OAuth.Client = strings.TrimSpace(form.application)
	case form.keyPath() == "": // Google without a new key file keeps the saved client
		server.OAuth.Client = saved.OAuth.Client
	}

	if server.OAuth == saved.OAuth && server.From == saved.From { // the same account, so its secret need not be typed again
		server.Address = saved.Address
		server.User = saved.User
		server.Password = saved.Password
	}
	return server
}

// validateProvider returns the first invalid field of a provider's form, and why. The form needs a test recipient,
// because only sending a message shows whether a provider's API works.
func (s mailState) validateProvider() (id, why string) {
	form := s.form
	server := s.typedProviderServer()
	isGoogle := form.provider == booking.Google

	switch {
	case isGoogle && server.Password.IsZero() && form.keyPath() == "":
		return keyFileID, "online.want_key_file"
	case !isGoogle && server.OAuth.Tenant == "":
		return tenantID, "online.want_entra"
	case !isGoogle && server.OAuth.Client == "":
		return applicationID, "online.want_entra"
	case !isGoogle && server.Password.IsZero() && form.password == "":
		return passwordID, "online.want_secret"
	case strings.TrimSpace(form.testTo) == "":
		return testToID, "online.want_mailbox"
	}
	return "", ""
}

// providerChoice offers the providers. Without one, mail goes to a server with a password.
func (pb *pageBuilder) providerChoice() {
	names := map[booking.MailProvider]phrase.Text{
		"":                phrase.T("online.provider_own"),
		booking.Microsoft: phrase.Literal("Microsoft 365"),
		booking.Google:    phrase.Literal("Google"),
	}
	name := func(p booking.MailProvider) phrase.Text { return names[p] }
	pb.Choice("provider", "online.field.provider", builder.OneOf(pb.mail.form.company(), pb.chooseProvider, name, "", booking.Microsoft, booking.Google))
}

func (pb *pageBuilder) googleFields() {
	f := &pb.mail.form
	pb.senderField().HalfWidth = false
	file := pb.mailField(keyFileID, f.keyFile, builder.Setter(&f.keyFile))
	file.HalfWidth = false
	pb.asFileField(file, pb.mail.secretPlaceholder())
	pb.testToField()
	pb.SmallPrint(phrase.T("online.google_how"))
}

func (pb *pageBuilder) microsoftFields() {
	f := &pb.mail.form
	pb.mailField(tenantID, f.tenant, builder.Setter(&f.tenant))
	pb.mailField(applicationID, f.application, builder.Setter(&f.application))
	pb.senderField()
	pb.passwordField().Text = phrase.T("online.field.secret")
	pb.testToField()
	pb.Checkbox("by_smtp", "online.by_smtp", f.provider == booking.MicrosoftSMTP, pb.setSMTP)
	pb.SmallPrint(phrase.T("online.microsoft_how"))
}
