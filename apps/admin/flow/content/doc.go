// Package content implements the tab in which people write for the information screens: the list
// of items, the editor with its preview, approval, the calendar and "why is this shown?".
//
// Update and Model.Page are pure. Both work on a private copy of the model, on which a page is built
// as a sheet: each control is added together with what it does, so only what is offered can happen.
// Slices and maps that other copies share are replaced, never modified.
package content
