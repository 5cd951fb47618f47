// Package forms describes the forms in which an office's configuration, its plan, is edited. It has
// no state, and draws nothing.
//
// A [Part] of the plan is shown as a tab. It has a [List] of items, such as the services, and each
// item has a form with a [Field] for each value. Items and fields are addressed by their path in the
// plan, such as "services[2].minutes".
//
// A field knows its path, and how to read its value from any plan. So one description serves to draw
// the control, to lead from a problem that plan.Check reports to the right field, to compare two
// plans, and to search. To make a new value editable, add a field to the form of its list, and add
// the label "setup.field.NAME" to the catalogue of texts.
//
// parts.go names every list. Each list has a file, such as desks.go, and builder.go has the methods
// that add fields to a form.
package forms
