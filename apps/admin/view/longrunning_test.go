package view_test

import (
	"testing"

	"okienko/internal/ui/page"
	"okienko/internal/window/pagetest"
)

func TestLongRunningWindow(t *testing.T) {
	all := allScenes()
	var pages []page.Page
	for _, name := range []string{
		"door-pin", "now", "now-send-desk", "figures", "figures-fair", "trace-found", "machines", "code", "key",
		"staff-give", "guide-begin", "setup-services", "setup-departments", "setup-halls", "setup-week",
	} {
		pages = append(pages, all[name].Page())
	}
	pagetest.CheckAfterIdle(t, pages)
}
