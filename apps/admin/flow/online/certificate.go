package online

import (
	"cmp"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
	"okienko/internal/ui/builder"
)

// This step sets up HTTPS on the web computer, by one of three methods: an automatic certificate
// (see certificate_automatic.go), the office's own certificate, or plain HTTP behind a reverse
// proxy.
//
// The web computer's report has its present settings in Serving, and Chosen says that they are not
// just the defaults. Ordering is the progress of an automatic certificate. m.tests.Probe is the
// result of a test request to the pages, and is not nil if isReachable is true.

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

// The methods of providing HTTPS, which are the options of methodID.
const (
	automatic = iota
	ownCertificate
	behindProxy
)

// loopback is the list of trusted proxies for a proxy on the web computer itself.
var loopback = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}

func (m Model) expiresSoon(t time.Time) bool {
	return !t.IsZero() && t.Sub(m.env.Now.Time()) < remote.RenewBy
}

// certificateVerdict judges HTTPS by the web computer's own report, and then by the test request to
// its pages.
func (m Model) certificateVerdict() verdict {
	report, _ := m.report()
	order, isOrdering := m.orderVerdict(report)

	switch v, unreported := m.verdictWithoutReport(); {
	case unreported:
		return v
	case m.plan.WebAddress() == "":
		return m.waitingFor(addressStep)
	case !m.isReachable() && !report.Chosen: // nobody has chosen a method yet
		return toDo.because("online.certificate_none")
	case report.Problem.IsSet():
		return failure(report.Problem)
	case isOrdering:
		return order
	case !m.isReachable():
		return waiting.because("online.certificate_waits")
	case m.tests.Probe.HTTPS.IsSet():
		return failure(m.tests.Probe.HTTPS)
	}

	cert := m.tests.Probe.Certificate
	if report.Ordering.HasCertificate { // the certificate is an automatic one
		return working.because("acme.works", "Date", m.date(cert.Ends))
	}
	if report.Serving.HTTPS && m.expiresSoon(cert.Ends) { // no warning behind a proxy, which may renew its certificate late
		return failing.because("online.certificate_ends", "Date", m.date(cert.Ends))
	}
	return working.because("online.certificate_works", "Issuer", cert.Issuer, "Date", m.date(cert.Ends))
}

// httpsMethod returns the method that the user has chosen, or else the one in use, or else the one
// to propose.
func (m Model) httpsMethod() int {
	if method, err := strconv.Atoi(m.typed[methodID]); err == nil {
		return method
	}
	switch report, _ := m.report(); {
	case !report.Serving.HTTPS && (report.Chosen || m.isReachable()): // plain HTTP that was chosen, or that works, means a proxy
		return behindProxy
	case report.Serving.Automatic.Name != "": // in use
		return automatic
	case !report.Serving.HTTPS && remote.CertificateName(m.siteURL().Hostname()) != "": // proposed
		return automatic
	}
	return ownCertificate
}

func (pb *pageBuilder) certificateForm() {
	switch r, known := pb.report(); {
	case !known || pb.plan.WebAddress() == "": // no form until the earlier steps are done
	case r.ServingInFile:
		pb.orderNotes(r)
		pb.setInFile(r.File, "listen, certificate, key, acme, proxies")
	case pb.httpsMethod() == automatic:
		pb.automaticForm(r)
	case pb.httpsMethod() == behindProxy:
		pb.proxyForm()
	default:
		pb.ownCertificateForm()
	}
}

func (pb *pageBuilder) methodChoice() {
	names := []string{automatic: "acme.way", ownCertificate: "online.way_own", behindProxy: "online.way_proxy"}
	name := func(method int) phrase.Text { return phrase.T(names[method]) }
	choose := func(method int) { pb.setField(methodID, strconv.Itoa(method)) }
	pb.Choice(methodID, "online.field.way", builder.OneOf(pb.httpsMethod(), choose, name, automatic, ownCertificate, behindProxy))
}

func (pb *pageBuilder) proxyForm() {
	pb.methodChoice()
	proxies := pb.field(proxiesID, pb.savedProxies())
	proxies.Empty = phrase.T("online.proxy_here")
	proxies.HalfWidth = true
	pb.field(pb.savedPort()).HalfWidth = true
	pb.SmallPrint(phrase.T("online.proxy_hint"))
	pb.restrictedNext("online.do_save_test", func() { pb.saveServing(onlyTrusted) })
}

func (pb *pageBuilder) ownCertificateForm() {
	pb.methodChoice()
	pb.asFileField(pb.field(certificateID, ""), phrase.T("online.file_formats"))
	pb.asFileField(pb.field(keyID, ""), phrase.T("online.file_apart"))
	pb.asFileField(pb.field(chainID, ""), phrase.T("online.file_apart"))

	password := pb.field(keyPasswordID, "")
	password.Secret = true
	password.HalfWidth = true
	pb.field(pb.savedPort()).HalfWidth = true
	pb.SmallPrint(phrase.T("online.key_hint", "Name", pb.chosenComputer().Name))

	if pb.mayOverrule() {
		pb.restrictedButton("anyway", "online.do_anyway", func() { pb.saveServing(evenUntrusted) })
	}
	pb.restrictedNext("online.do_save_test", func() { pb.saveServing(onlyTrusted) })
}

// mayOverrule reports whether the files on the form were refused because no known authority has
// signed them. The user may then install them anyway.
func (m Model) mayOverrule() bool {
	return m.failedChange.Problem.Key == remote.Untrusted && slices.Equal(m.failedChange.Change.Files, m.certificateFiles())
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

// savedPort returns the ID and the initial text of the port's field. A proxy has a field of its
// own, so that a port typed for plain HTTP does not become the port for HTTPS.
func (m Model) savedPort() (id, port string) {
	id = portID
	port = cmp.Or(m.siteURL().Port(), "443")
	if m.httpsMethod() == behindProxy {
		id = proxyPortID
		port = "8411" // the port to which the handbook says a proxy should send the traffic
	}

	isForHTTPS := id == portID
	if r, _ := m.report(); r.Serving.HTTPS == isForHTTPS { // the saved port is of the same kind
		port = strings.TrimPrefix(r.Serving.Listen, defaultHost(r.Serving)+":")
	}
	return id, port
}

// defaultHost returns the host to listen on, where "" is every network card. If the proxy runs on the same computer,
// plain HTTP is kept off the network.
func defaultHost(s remote.ListenSettings) string {
	if slices.Equal(s.Proxies, loopback) {
		return "127.0.0.1"
	}
	return ""
}

// certificateFiles returns the paths that are typed into the form's file fields.
func (m Model) certificateFiles() (paths []string) {
	for _, id := range []string{certificateID, keyID, chainID} {
		if path := strings.Trim(m.typed[id], "\" \t"); path != "" { // Windows copies a path in quotes
			paths = append(paths, path)
		}
	}
	return paths
}

// The arguments of saveServing: whether to accept a certificate that browsers may not trust.
const (
	onlyTrusted   = false
	evenUntrusted = true
)

// saveServing validates the form and sends it to the web computer.
func (m *Model) saveServing(allowUntrusted bool) {
	report, _ := m.report()
	method := m.httpsMethod()
	settings := &remote.ListenSettings{HTTPS: method != behindProxy}
	change := ChangeSettings{Serving: settings, AllowUntrusted: allowUntrusted}

	switch method {
	case ownCertificate:
		change.Files = m.certificateFiles()
		change.Password = m.typed[keyPasswordID]
		change.Host = m.siteURL().Hostname()
	case behindProxy:
		settings.Proxies = parseProxies(m.value(proxiesID, m.savedProxies()))
		if settings.Proxies == nil {
			m.reject(proxiesID, "online.want_proxies")
			return
		}
	}

	portField, saved := m.savedPort()
	settings.Listen = parseListen(strings.TrimSpace(m.value(portField, saved)), defaultHost(*settings))
	hasOwnCertificate := report.Serving.HTTPS && report.Serving.Automatic.Name == ""
	if method == ownCertificate && change.Files == nil && !hasOwnCertificate {
		m.reject(certificateID, "online.want_file")
		return
	}
	if settings.Listen == "" {
		m.reject(portField, "online.want_port")
		return
	}

	if method == automatic {
		isPrepared := m.prepareOrder(settings)
		if !isPrepared {
			return
		}
	}

	if report.Serving.HTTPS && !settings.HTTPS {
		isConfirmed := m.confirm("online.proxy_again")
		if !isConfirmed {
			return
		}
	}

	m.sendChange(change, methodID, certificateID, keyID, chainID, keyPasswordID, portID, proxiesID, proxyPortID, consentID)
}

// parseListen parses a port or an address with a port, such as "443" or "10.0.0.5:443", into an
// address to listen on. host is used if only a port is typed. It returns "" for anything else.
func parseListen(typed, host string) string {
	if port, err := strconv.ParseUint(typed, 10, 16); err == nil && port > 0 {
		return host + ":" + strconv.FormatUint(port, 10)
	}
	if at, err := netip.ParseAddrPort(typed); err == nil && at.Port() > 0 {
		return at.String()
	}
	return ""
}

// parseProxies parses a list of addresses and networks, such as "10.0.0.5, 10.1.0.0/16". It returns
// nil for anything else, and for a network that contains every address.
func parseProxies(typed string) (all []netip.Prefix) {
	for word := range strings.FieldsSeq(strings.NewReplacer(",", " ", ";", " ").Replace(typed)) {
		network, err := netip.ParsePrefix(word)
		if addr, addrErr := netip.ParseAddr(word); addrErr == nil { // a single address is a network of one
			network, err = addr.Unmap().Prefix(addr.Unmap().BitLen())
		}
		if err != nil || network.Bits() == 0 {
			return nil
		}
		all = append(all, network.Masked())
	}
	if all == nil { // an empty field means a proxy on the web computer itself
		return loopback
	}
	return all
}
