// Package backupcontent counts the information screens' content in a backup, so that all programs
// that test a backup report the same number.
package backupcontent

import "okienko/office/signage"

// Items counts the notices and other items, published or not. Deleted ones are kept only for undo, and do not count.
func Items(s *signage.State) (n int) {
	for _, item := range s.Items {
		if item.Phase != signage.Deleted {
			n++
		}
	}
	return n
}
