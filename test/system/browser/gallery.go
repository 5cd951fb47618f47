package browser

import (
	"context"
	"flag"
	"os"
	"path/filepath"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// Picture saves the whole page as NAME.phone.png and NAME.desk.png, and on the phone in dark and in forced
// colours, if the flag -gallery is given.
func (tab *Tab) Picture(name string) {
	tab.t.Helper()
	for _, s := range []screen{desk, phone} {
		var png []byte
		tab.save(name+"."+s.name+".png", &png, s.set(), chromedp.FullScreenshot(&png, 100))
	}
	for look, colours := range map[string]chromedp.Action{"dark": media("prefers-color-scheme", "dark"), "forced": media("forced-colors", "active")} {
		var png []byte
		tab.save(name+"."+look+".png", &png, colours, chromedp.FullScreenshot(&png, 100), media())
	}
}

// Printout saves the page as it prints on A4 as NAME.pdf, if the flag -gallery is given.
func (tab *Tab) Printout(name string) {
	tab.t.Helper()
	var pdf []byte
	tab.save(name+".pdf", &pdf, chromedp.ActionFunc(func(ctx context.Context) (err error) {
		pdf, _, err = page.PrintToPDF().WithPaperWidth(8.27).WithPaperHeight(11.69).Do(ctx)
		return err
	}))
}

// save runs the actions that fill in content, and puts that into the gallery, if there is one.
func (tab *Tab) save(file string, content *[]byte, actions ...chromedp.Action) {
	tab.t.Helper()
	folder := flag.Lookup("gallery").Value.String()
	if folder == "" {
		return
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		tab.t.Fatal(err)
	}
	tab.Run(actions...)
	if err := os.WriteFile(filepath.Join(folder, file), *content, 0o644); err != nil {
		tab.t.Fatal(err)
	}
}
