// Package setup implements Services, Departments, Hours, People and Settings, and the guide for a new
// office, as a pure function.
//
// The user edits a draft, a plan that is not yet in force. Each part of a plan is a list of items,
// and each item has a form of fields. Both are declared as tables, one file per part, from which
// the pages, the field errors and the list of changes are derived. An applied draft becomes the
// office's next plan. Undo adopts the previous plan under a new revision.
package setup
