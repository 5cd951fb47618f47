package contact

import (
	"strings"
	"unicode"
)

// WrongMailCode returns the refusal code for an address that [ParseMail] has refused. The code names
// the mistake if it is a common one, and is [WrongMail] otherwise.
func WrongMailCode(typed string) string {
	local, domain, hasAt := strings.Cut(unwrapAddress(typed), "@")
	local = strings.TrimSpace(local)
	domain = strings.TrimSpace(domain)

	switch {
	case !hasAt:
		return "mail_no_at"
	case strings.Contains(domain, "@"):
		return "mail_several"
	case strings.Contains(local+domain, ","):
		return "mail_comma"
	case strings.Contains(local+domain, " "):
		return "mail_space"
	case strings.ContainsFunc(local, func(r rune) bool { return r > unicode.MaxASCII }):
		return "mail_letters"
	case local == "" || !strings.Contains(domain, "."):
		return "mail_incomplete"
	}
	return WrongMail
}
