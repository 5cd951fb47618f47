// Package content implements the section in which people write for the information screens: the list
// of items, the editor with its preview, approval, the calendar and "why is this shown?".
//
// Update and Model.Page are pure. Both work on a private copy of the model, on which a page is built
// with package builder.
// Slices and maps that other copies share are replaced, never modified.
package content
