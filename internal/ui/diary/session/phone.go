package session

import (
	"strings"

	"okienko/internal/text/contact"
)

// GroupPhone returns a stored number in the groups in which people read it out. Every Polish number
// is stored as "227 571 122", but a landline is written "22 757 11 22", with its area code apart.
func GroupPhone(stored string) string {
	digits := strings.ReplaceAll(stored, " ", "")
	isPolish := len(digits) == 9 && digits[0] != '+'
	if !isPolish || contact.MobileDigits(stored, "48") != "" || digits[1] == '0' { // 800 and 700 are no area codes
		return stored
	}
	return digits[:2] + " " + digits[2:5] + " " + digits[5:7] + " " + digits[7:]
}
