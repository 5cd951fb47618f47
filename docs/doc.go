// Package docs is the documentation. There is nothing in it to import: its tests
// hold what the pages say to the sources.
package docs
