// Package media reads the pictures and films that screens show, in pure Go. Package convert makes
// them from the files that people have. docs/screen-media.md describes formats and limits.
package media
