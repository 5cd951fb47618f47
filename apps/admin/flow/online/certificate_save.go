package online

import (
	"net"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"okienko/internal/status/remote"
	"okienko/internal/text/phrase"
)

// Each method of providing HTTPS has its own form (see certificate_form.go), and here its own
// function that saves it. That function validates the form, and either marks the first wrong field
// or sends the settings to the web computer.

// saveAutomatic has the web computer order a certificate for the pages' address.
func (m *Model) saveAutomatic() {
	listen := parseListen(m.value(portID, m.savedHTTPSPort()), everyHost)
	name := remote.CertificateName(m.siteURL().Hostname())

	switch {
	case listen == "":
		m.reject(portID, "online.want_port")
	case name == "" || m.siteURL().Scheme != "https":
		m.nav.Warn(phrase.T("acme.want_name"))
	case !m.hasConsent():
		m.nav.Warn(phrase.T("acme.want_consent"))
	default:
		host, _, _ := net.SplitHostPort(listen)
		order := remote.AutoCert{Name: name, HTTP: net.JoinHostPort(host, "80")}
		m.sendServing(ChangeSettings{Serving: &remote.ListenSettings{HTTPS: true, Listen: listen, Automatic: order}})
	}
}

// The arguments of saveOwnCertificate: whether to accept a certificate that browsers may not trust.
const (
	onlyTrusted   = false
	evenUntrusted = true
)

// saveOwnCertificate installs the certificate in the typed files. Without files, it keeps the own
// certificate that is in use.
func (m *Model) saveOwnCertificate(allowUntrusted bool) {
	listen := parseListen(m.value(portID, m.savedHTTPSPort()), everyHost)
	files := m.certificateFiles()
	report, _ := m.report()
	inUse, _ := methodInUse(report, m.isReachable())

	switch {
	case files == nil && inUse != ownCertificate:
		m.reject(certificateID, "online.want_file")
	case listen == "":
		m.reject(portID, "online.want_port")
	default:
		m.sendServing(ChangeSettings{
			Serving:        &remote.ListenSettings{HTTPS: true, Listen: listen},
			Files:          files,
			Password:       m.typed[keyPasswordID],
			Host:           m.siteURL().Hostname(),
			AllowUntrusted: allowUntrusted,
		})
	}
}

// saveProxy has the web computer serve plain HTTP to the typed proxies. Switching HTTPS off takes a
// second press.
func (m *Model) saveProxy() {
	proxies := parseProxies(m.value(proxiesID, m.savedProxies()))
	listen := parseListen(m.value(proxyPortID, m.savedProxyPort()), defaultHost(proxies))
	report, _ := m.report()

	switch {
	case proxies == nil:
		m.reject(proxiesID, "online.want_proxies")
	case listen == "":
		m.reject(proxyPortID, "online.want_port")
	case report.Serving.HTTPS && !m.isSecondPress():
		m.askForSecondPress("online.proxy_again")
	default:
		m.sendServing(ChangeSettings{Serving: &remote.ListenSettings{Listen: listen, Proxies: proxies}})
	}
}

// sendServing sends a change. Its success clears the edits of all three forms.
func (m *Model) sendServing(change ChangeSettings) {
	m.sendChange(change, methodID, certificateID, keyID, chainID, keyPasswordID, portID, proxiesID, proxyPortID, consentID)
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

// loopback is the list of trusted proxies for a proxy on the web computer itself.
var loopback = []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8"), netip.MustParsePrefix("::1/128")}

// everyHost is the host that listens on every network card.
const everyHost = ""

// defaultHost returns the host to listen on. If the proxy runs on the web computer itself, plain
// HTTP is kept off the network.
func defaultHost(proxies []netip.Prefix) string {
	if slices.Equal(proxies, loopback) {
		return "127.0.0.1"
	}
	return everyHost
}

// parseListen parses a port or an address with a port, such as "443" or "10.0.0.5:443", into an
// address to listen on. host is used if only a port is typed. It returns "" for anything else.
func parseListen(typed, host string) string {
	typed = strings.TrimSpace(typed)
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
