package hostport

import (
	"strings"
	"testing"
)

func TestAddressesThatCanBeDialled(t *testing.T) {
	for typed, want := range map[string]string{
		" 203.0.113.5 ":          "203.0.113.5:7411",
		"203.0.113.5:17411":      "203.0.113.5:17411",
		"urzad.example.pl:17411": "urzad.example.pl:17411",
		"POKÓJ_7":                "POKÓJ_7:7411",
		"2001:db8::5":            "[2001:db8::5]:7411",
		"[2001:db8::5]":          "[2001:db8::5]:7411",
		"[2001:db8::5]:17411":    "[2001:db8::5]:17411",
	} {
		if got, problem := ParseRemote(typed); got != want || !problem.Empty() {
			t.Errorf("%q: got %q and the problem %q, want %q", typed, got, problem.Key, want)
		}
	}
}

func TestAProblemNamesItsCause(t *testing.T) {
	for typed, want := range map[string]string{
		"":                         "address.missing",
		":17411":                   "address.missing",
		"https://urzad.example.pl": "address.link",
		"urzad.example.pl:":        "address.bad_port",
		"urzad.example.pl:0":       "address.bad_port",
		"urzad.example.pl:74110":   "address.bad_port",
		"203.0.113.5 17411":        "address.characters",
		"203,0,113,5":              "address.characters",
		"203.0.113.5:7411:1":       "address.characters",
		"urzad..example.pl":        "address.characters",
		"203.0.113":                "address.bad_ip",
		"203.0.113.256":            "address.bad_ip",
		"17411":                    "address.bad_ip",
		"0.0.0.0":                  "address.no_computer",
		"127.0.0.1:7411":           "address.itself",
		"Localhost":                "address.itself",
		strings.Repeat("a", 96):    "address.too_long",
	} {
		if got, problem := ParseRemote(typed); got != "" || problem.Key != want {
			t.Errorf("%q: got %q and the problem %q, want %q", typed, got, problem.Key, want)
		}
	}
}

func TestAComputerMayDialItself(t *testing.T) {
	if got, problem := Parse("127.0.0.1"); got != "127.0.0.1:7411" {
		t.Errorf("got %q and the problem %q, want the address", got, problem.Key)
	}
}
