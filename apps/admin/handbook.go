//go:build cgo

package main

import (
	"os"
	"path/filepath"
)

// handbookPage returns a page of the handbook that packages put beside the program, in the
// language or else in Polish. It returns "" if there is no handbook.
func handbookPage(lang, name string) string {
	self, err := os.Executable()
	if err != nil {
		return ""
	}
	for _, file := range []string{lang + "/" + name, "pl/" + name, lang + "/index", "index"} {
		page := filepath.Join(filepath.Dir(self), "handbook", file+".html")
		if _, err := os.Stat(page); err == nil {
			return page
		}
	}
	return ""
}
