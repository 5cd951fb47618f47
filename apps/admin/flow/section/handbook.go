package section

// OpenHandbook asks to show a page of the handbook in a browser.
type OpenHandbook struct{ Lang, Page string }
