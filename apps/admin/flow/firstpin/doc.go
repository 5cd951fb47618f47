// Package firstpin implements the page on which an office without PINs gets its first one.
//
// Until a manager has a PIN, anybody at any window may read residents' data and manage the office.
// The first PIN ends that at once, for everybody. So the page also asks who else needs a PIN, adds
// these colleagues to the plan if necessary, and then shows their PINs for the manager to hand out.
// It begins with the recovery key if the office has none, since only that key can replace the only
// manager's forgotten PIN.
//
// The window's frame decides when the page is opened.
package firstpin
