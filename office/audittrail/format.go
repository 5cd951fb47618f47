package audittrail

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"okienko/office/queue"
)

// This file formats the values of facts. An empty value means that the item is absent or off.

// shortHash returns eight hexadecimal digits of the hash of b, or "" if b is empty.
func shortHash(b []byte) string {
	if len(b) == 0 {
		return ""
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:4])
}

// formatNumber formats n in decimal, or returns "" for zero.
func formatNumber(n int) string {
	if n == 0 {
		return ""
	}
	return strconv.Itoa(n)
}

func formatFlag(on bool) string {
	if on {
		return "yes"
	}
	return ""
}

func joinWords(list ...string) string { return strings.TrimSpace(strings.Join(list, " ")) }

// formatMoment formats m in UTC. Windows convert it to the office's zone for display.
func formatMoment(m queue.Moment) string { return m.Time().UTC().Format(time.RFC3339) }

// formatUntil formats an end time, or returns "" if there is none.
func formatUntil(m queue.Moment) string {
	if m == 0 {
		return ""
	}
	return formatMoment(m)
}

// digest returns a short hash of a value, which shows that it changed.
func digest(v any) string {
	text, _ := json.Marshal(v) // plain data: it cannot fail
	return shortHash(text)
}
