package browser_test

import (
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"

	"okienko/fyne-cross/handbook"
	"okienko/test/system/browser"
)

// swapPage shows another page of the same folder. Going there would load axe-core again for each page. The long
// menu is the same on all pages of a language, so only the index keeps it.
const swapPage = `fetch(%q).then(answer => answer.text()).then(text => {
	const page = new DOMParser().parseFromString(text, "text/html");
	if (page.body.className !== "index") page.querySelector("nav ul")?.remove();
	document.title = page.title;
	document.documentElement.lang = page.documentElement.lang;
	document.body = page.body;
})`

// R67: every page of the built handbook passes axe-core, and works when zoomed, in forced colours and
// with the keyboard alone.
func TestTheHandbookIsAccessible(t *testing.T) {
	t.Parallel()
	tab, dir := browser.Open(t), t.TempDir()
	if err := handbook.WriteFrom(os.DirFS("../../.."), dir, "1.2.3"); err != nil {
		t.Fatal(err)
	}
	server := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(server.Close)
	open := func(page string) {
		if status := tab.Navigate(server.URL + "/" + page); status != http.StatusOK {
			t.Fatalf("%s has the status %d", page, status)
		}
	}

	open("pl/hours.html")
	tab.Audit("handbook")
	for _, pattern := range []string{"*.html", "pl/*.html", "en/*.html"} {
		pages, _ := fs.Glob(os.DirFS(dir), pattern)
		if len(pages) == 0 {
			t.Fatalf("the handbook has no %s", pattern)
		}
		open(pages[0])
		for _, page := range pages {
			tab.Eval(fmt.Sprintf(swapPage, "/"+page), nil)
			for _, fault := range tab.DocumentViolations() {
				t.Errorf("%s: %s", page, fault)
			}
		}
	}
}
