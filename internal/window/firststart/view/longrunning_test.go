package view_test

import (
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
)

func TestLongRunningWindow(t *testing.T) {
	all := scenes()
	var pages []page.Page
	for _, name := range []string{"start", "join", "digits", "restore", "found", "key", "check", "founded"} {
		pages = append(pages, all[name].Page())
	}
	pagetest.CheckAfterIdle(t, pages)
}
