// Package days tests that whatever tells people of hours or rooms reads plan.Day, and works nothing out for itself.
package days
