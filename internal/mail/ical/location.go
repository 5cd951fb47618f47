package ical

import "strings"

// Location returns a building's name and address as an entry's place. An address that has the name already stands alone.
func Location(name, address string) string {
	if strings.Contains(strings.ToLower(address), strings.ToLower(name)+",") || name == "" {
		return address
	}
	return name + ", " + address
}
