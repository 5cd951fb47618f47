package site

import (
	"net/url"
	"slices"
)

// fieldLengths has the maximum length in bytes of every field that a page reads from a form or a
// URL. Each limit is several times what anybody types, so that an ordinary mistake still gets its
// own message. Add any new field here.
var fieldLengths = map[string]int{
	"at": 20, "do": 20, "from": 20, "lang": 40, "need": 40, "note": 40, "people": 20, "seen": 100, "service": 200,
	"code": 200, "day": 200, "q": 800, "contact": 1000, "mail": 1000, "phone": 400, "homepage": 1000,
	"also": 400, "surname": 4000,
	"challenge": 200, "proof": 200, "token": 200, "next": 200,
	"auth": 200, "p256dh": 200, "key": 200, "endpoint": 4000,
}

// fieldsFit reports whether every known field is within its length. Nothing reads the others.
func fieldsFit(form url.Values) bool {
	for name, limit := range fieldLengths {
		if slices.ContainsFunc(form[name], func(value string) bool { return len(value) > limit }) {
			return false
		}
	}
	return true
}
