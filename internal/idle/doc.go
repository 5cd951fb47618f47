// Package idle lets the toolkit's thread sleep while a window is still. Fyne by itself looks for input
// and changes sixty times a second, which costs a percent of a core and delays both by up to 16 ms.
package idle
