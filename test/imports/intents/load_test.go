package intents

import (
	"regexp"
	"testing"

	"okienko/test/kit/typed"
)

// ofWindows matches the packages whose function bodies are read.
var ofWindows = regexp.MustCompile(`^okienko/(apps|internal/(ui|window))/`)

// source is the windows' code with its types.
type source struct{ *typed.Source }

func load(t *testing.T, edit func(path, text string) string) *source {
	t.Helper()
	return &source{typed.Load(t, ofWindows, edit)}
}
