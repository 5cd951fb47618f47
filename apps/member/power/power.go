// Package power keeps a computer from falling asleep, and tells how it shuts down.
package power

// KeepAwake stops the computer from falling asleep by itself, until release is called or the program ends. Its screens
// may still go off. On a computer that cannot sleep it does nothing, and succeeds.
func KeepAwake(why string) (release func(), err error) { return keepAwake(why) }

// FastStartup reports whether Windows' "Shut down" hibernates the services, so that none of them learns of it.
func FastStartup() bool { return fastStartup() }
