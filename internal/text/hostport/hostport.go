// Package hostport reads the network address of an office's computer as a person types it: a host
// name or an IP address, and perhaps a port.
package hostport

import (
	"net"
	"net/netip"
	"strconv"
	"strings"
	"unicode"

	"okienko/internal/text/phrase"
)

const (
	defaultPort = "7411"
	maxLength   = 100 // in bytes, as in the office's register
)

// Parse returns a typed address as "host:port", with the members' usual port if none was typed. If
// the address cannot be dialled, problem names the cause. Otherwise problem is empty.
func Parse(typed string) (address string, problem phrase.Text) {
	typed = strings.TrimSpace(typed)
	host, port, err := net.SplitHostPort(typed)
	if err != nil {
		host = strings.Trim(typed, "[]")
		port = defaultPort
	}
	address = net.JoinHostPort(host, port)

	number, err := strconv.ParseUint(port, 10, 16)
	switch {
	case strings.Contains(typed, "/"):
		return "", phrase.T("address.link")
	case err != nil || number == 0:
		return "", phrase.T("address.bad_port")
	case len(address) > maxLength:
		return "", phrase.T("address.too_long")
	}

	if problem := checkHost(host); !problem.Empty() {
		return "", problem
	}
	return address, phrase.Text{}
}

// ParseRemote is like Parse, for an address that a computer elsewhere will dial. It also refuses the
// addresses by which a computer means itself.
func ParseRemote(typed string) (address string, problem phrase.Text) {
	address, problem = Parse(typed)
	host, _, _ := net.SplitHostPort(address) // empty after a problem
	if net.ParseIP(host).IsLoopback() || strings.EqualFold(host, "localhost") {
		return "", phrase.T("address.itself")
	}
	return address, problem
}

// checkHost returns why host is neither a computer's IP address nor a host name, or an empty text.
func checkHost(host string) phrase.Text {
	if ip, err := netip.ParseAddr(host); err == nil {
		if ip.IsUnspecified() || ip.IsMulticast() {
			return phrase.T("address.no_computer")
		}
		return phrase.Text{}
	}

	isForeign := func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(".-_", r)
	}
	switch {
	case host == "":
		return phrase.T("address.missing")
	case strings.ContainsFunc(host, isForeign) || strings.Contains(host, ".."):
		return phrase.T("address.characters")
	case strings.Trim(host, "0123456789.") == "":
		return phrase.T("address.bad_ip")
	}
	return phrase.Text{}
}
