// Package setup is the section of Management that edits an office's configuration, its plan: Services,
// Departments, Hours, People and Settings, and the guide for a new office. It does no I/O. [Update]
// takes a message and returns the next [Model] with the side effects to perform, and [Model.Page]
// describes what to draw.
//
// The user edits a draft, a plan that is not yet in force. The review lists what the draft changes, and
// applying the draft makes it the office's next plan. Undo adopts the previous plan under a new revision.
//
// This package only connects the draft with the pages, and talks to the office. The work is done in its
// subpackages:
//
//   - draft owns the changes, and validates, rebases and stores them.
//   - planeditor, newdepartment, guide, sheetimport and holidayfile have the pages. Each page owns only
//     its own state, and reports a change to the draft.
//   - listform is the table and the form from which the pages of planeditor are composed.
//   - forms describes every list and field of the plan. A new field is added there.
//   - review, changes, omission and inconsistency are pure functions of plans.
//   - live is the office's state, preview shows a plan as residents will see it, and controls has what
//     the pages share.
package setup
