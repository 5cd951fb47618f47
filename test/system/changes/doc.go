// Package changes contains only tests, which change something in the manager's window, and then read kiosk, paper,
// hall, web and mail. None may give the old fact unless the review has said so.
package changes
