package online

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
)

// The step for HTTPS has a form for each method of providing it. This file decides which method is
// shown, and draws its form. certificate_save.go reads the form when it is saved.
//
// The web computer's report has its present settings in Serving, and Chosen says that they are not
// just the defaults.

// The fields of the step.
const (
	methodID      = "way"
	certificateID = "certificate"
	keyID         = "key"
	chainID       = "chain"
	keyPasswordID = "key_password"
	portID        = "port"
	proxiesID     = "proxies"
	proxyPortID   = "proxy_port"
)

// httpsMethod is a way of providing HTTPS. The methods are the options of methodID.
type httpsMethod int

const (
	automatic      httpsMethod = iota // the web computer orders a certificate; see certificate_automatic.go
	ownCertificate                    // the office has a certificate in files
	behindProxy                       // a reverse proxy provides HTTPS, and the web computer serves plain HTTP
)

// methodInUse returns the method that a web computer is set up for, or false if nobody has set one
// up. Default settings that already work can only mean a proxy.
func methodInUse(report remote.WebReport, isReachable bool) (httpsMethod, bool) {
	switch {
	case !report.Serving.HTTPS:
		return behindProxy, report.Chosen || isReachable
	case report.Serving.Automatic.Name != "":
		return automatic, true
	}
	return ownCertificate, true
}

// httpsMethod returns the method that the user has chosen, or else the one in use, or else the one
// to propose.
func (m Model) httpsMethod() httpsMethod {
	if chosen, err := strconv.Atoi(m.typed[methodID]); err == nil {
		return httpsMethod(chosen)
	}

	report, _ := m.report()
	if method, isSetUp := methodInUse(report, m.isReachable()); isSetUp {
		return method
	}
	if remote.CertificateName(m.siteURL().Hostname()) != "" { // a certificate can be ordered for this address
		return automatic
	}
	return ownCertificate
}

// certificateForm adds the step's form, once the steps before it are done.
func (pb *pageBuilder) certificateForm() {
	report, isKnown := pb.report()
	if !isKnown || pb.plan.WebAddress() == "" {
		return
	}
	if report.ServingInFile {
		pb.orderNotes(report)
		pb.setInFile(report.File, "listen, certificate, key, acme, proxies")
		return
	}

	switch pb.httpsMethod() {
	case automatic:
		pb.automaticForm(report)
	case ownCertificate:
		pb.ownCertificateForm()
	case behindProxy:
		pb.proxyForm()
	}
}

func (pb *pageBuilder) methodChoice() {
	names := []string{automatic: "acme.way", ownCertificate: "online.way_own", behindProxy: "online.way_proxy"}
	name := func(method httpsMethod) phrase.Text { return phrase.T(names[method]) }
	choose := func(method httpsMethod) { pb.setField(methodID, strconv.Itoa(int(method))) }
	pb.Choice(methodID, "online.field.way", builder.OneOf(pb.httpsMethod(), choose, name, automatic, ownCertificate, behindProxy))
}

func (pb *pageBuilder) proxyForm() {
	pb.methodChoice()
	proxies := pb.field(proxiesID, pb.savedProxies())
	proxies.Empty = phrase.T("online.proxy_here")
	proxies.HalfWidth = true
	pb.field(proxyPortID, pb.savedProxyPort()).HalfWidth = true
	pb.SmallPrint(phrase.T("online.proxy_hint"))
	pb.restrictedNext("online.do_save_test", pb.saveProxy)
}

func (pb *pageBuilder) ownCertificateForm() {
	pb.methodChoice()
	pb.asFileField(pb.field(certificateID, ""), phrase.T("online.file_formats"))
	pb.asFileField(pb.field(keyID, ""), phrase.T("online.file_apart"))
	pb.asFileField(pb.field(chainID, ""), phrase.T("online.file_apart"))

	password := pb.field(keyPasswordID, "")
	password.Secret = true
	password.HalfWidth = true
	pb.field(portID, pb.savedHTTPSPort()).HalfWidth = true
	pb.SmallPrint(phrase.T("online.key_hint", "Name", pb.chosenComputer().Name))

	if pb.mayOverrule() {
		pb.restrictedButton("anyway", "online.do_anyway", func() { pb.saveOwnCertificate(evenUntrusted) })
	}
	pb.restrictedNext("online.do_save_test", func() { pb.saveOwnCertificate(onlyTrusted) })
}

// mayOverrule reports whether the files on the form were refused because no known authority has
// signed them. The user may then install them anyway.
func (m Model) mayOverrule() bool {
	return m.failedChange.Problem.Kind == remote.UntrustedCertificate && slices.Equal(m.failedChange.Change.Files, m.certificateFiles())
}

// savedProxies returns the initial text of the proxies' field. It is empty for a proxy on the web
// computer itself. A single address is written without its "/32" or "/128".
func (m Model) savedProxies() string {
	var saved []string
	if r, _ := m.report(); !slices.Equal(r.Serving.Proxies, loopback) {
		for _, p := range r.Serving.Proxies {
			saved = append(saved, strings.TrimSuffix(p.String(), "/"+strconv.Itoa(p.Addr().BitLen())))
		}
	}
	return strings.Join(saved, ", ")
}

// savedHTTPSPort returns the initial text of the field portID: the port in use for HTTPS, or else
// the port of the pages' address.
func (m Model) savedHTTPSPort() string {
	if report, _ := m.report(); report.Serving.HTTPS {
		return listenText(report.Serving)
	}
	return cmp.Or(m.siteURL().Port(), "443")
}

// savedProxyPort returns the initial text of the field proxyPortID. A proxy has a field of its own,
// so that a port typed for plain HTTP does not become the port for HTTPS.
func (m Model) savedProxyPort() string {
	if report, _ := m.report(); !report.Serving.HTTPS {
		return listenText(report.Serving)
	}
	return "8411" // the port to which the handbook says a proxy should send the traffic
}

// listenText returns a listening address as it is typed: only the port, unless the host is unusual.
func listenText(s remote.ListenSettings) string {
	return strings.TrimPrefix(s.Listen, defaultHost(s.Proxies)+":")
}
