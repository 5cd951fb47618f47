// Package devicesetup asks, on the screen of a kiosk or hall display, for settings that the
// machine file omits, such as the printer or the hall. The program shows its own screen once all
// are known. The questions return if the chosen item is removed from the plan, or if staff press
// F10 on an attached keyboard.
//
//	asks := devicesetup.New(devicesetup.Window{...}, shell, machines.Hall, use)
//	link := shell.Connect("hall", asks.News, asks.Contact) // alongside the program's own
//	asks.Run(ctx)
package devicesetup
