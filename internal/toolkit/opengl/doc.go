// Package opengl checks that a window can be drawn before the toolkit tries, and otherwise tells
// the user what to do. The toolkit would end without a word, or run on without a window.
package opengl
