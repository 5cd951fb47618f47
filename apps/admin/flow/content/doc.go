// Package content implements the section of Management in which people write for the information
// screens: the list of items, the editor with its preview, approval, and each screen's playlist.
//
// # Terms
//
// An item is one piece of content, such as a notice or a gallery. It belongs to a unit, such as a
// library. Each version of an item is a [signage.Edition], and a published edition stays on
// the screens while a newer one awaits approval. A variant is a language, or easy-to-read wording.
// The item that is open in the editor is held in an [EditBuffer].
//
// # Structure
//
// [Update] and [Model.Page] are pure. Both work on a private copy of the model, on which a page is
// built with package builder. Slices and maps that other copies share are replaced, never modified.
//
// Model only holds the state of the section's parts, such as the editor, the importer and the
// previewer. For each call, parts.go gives every part its own state and the parts that it uses, and
// pages.go does the same for the builders of pages. No part knows Model, and no two use each other.
// New state belongs to one part.
//
// # Files
//
//   - list_*.go show the list of items, and item_*.go the selected item and its actions.
//   - editor*.go hold the item that is being edited, and store unsaved drafts. The buffer has only
//     what the user has written or chosen, and derived in editor.go computes the rest.
//   - form*.go add the editor's fields. rows*.go, table*.go and picture_*.go edit an item's lists,
//     tables and pictures, and source*.go choose its outside source.
//   - time_*.go set when an event takes place and when an item is shown.
//   - import*.go bring in files, and paste*.go interpret the clipboard.
//   - check*.go compare an item's text with its dates and translations before it is published,
//     and look for PESEL numbers.
//   - publish*.go and approval*.go save, publish and approve items.
//   - cancel*.go mark events as cancelled, and closure_*.go enter an announced closure in the
//     calendar.
//   - preview*.go request previews and thumbnails.
//   - playlist*.go show what one screen plays, and screen_*.go report how an item fares on the
//     screens.
//   - web_*.go put items on the web pages and the kiosk.
//   - stale*.go find published items that may no longer be true.
package content
