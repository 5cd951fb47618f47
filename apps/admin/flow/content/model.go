// Package content implements the tab in which people write for the information screens.
package content

import (
	"okienko/internal/page"
	"okienko/internal/phrase"
)

// Model is the state of the pages. It is a value type.
type Model struct{}

// Page describes what the tab shows.
func (m Model) Page() page.Page { return page.Page{Name: "content", Title: phrase.T("editor.title")} }
