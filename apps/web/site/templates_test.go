package site

import "testing"

// A page is parsed only when it is shown, so a mistake in a rare one would not stop the program at its start.
func TestEveryTemplateParses(t *testing.T) {
	all := (&Site{}).listTemplates()
	if len(all) == 0 {
		t.Fatal("got no templates, want one for each page and language")
	}
	for key, parsed := range all {
		if file := key[1] + ".html"; parsed().Lookup(file) == nil {
			t.Errorf("the templates of %v lack %s", key, file)
		}
	}
}
