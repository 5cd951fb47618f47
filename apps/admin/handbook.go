package main

import (
	"os"
	"path/filepath"
)

// handbookPage returns the first page of the handbook that packages put beside the program, in the
// language if it has one. It returns "" if there is no handbook.
func handbookPage(lang string) string {
	self, err := os.Executable()
	if err != nil {
		return ""
	}
	for _, folder := range []string{lang, ""} {
		page := filepath.Join(filepath.Dir(self), "handbook", folder, "index.html")
		if _, err := os.Stat(page); err == nil {
			return page
		}
	}
	return ""
}
