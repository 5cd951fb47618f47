// Package staff implements the pages that manage PINs, as a pure function: showing their status,
// and issuing, unlocking and removing them. It shares the page People with package setup, which
// edits names and roles.
package staff
