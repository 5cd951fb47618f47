// Package power keeps a computer from falling asleep, and reports whether it uses Windows'
// Fast Startup.
package power

// KeepAwake stops the computer from falling asleep by itself, until release is called or the program ends. Its screens
// may still go off. On a computer that cannot sleep it does nothing, and succeeds.
func KeepAwake(why string) (release func(), err error) { return keepAwake(why) }

// FastStartup reports whether Windows' "Shut down" hibernates the services instead of stopping
// them, so that they cannot hand over their work first. It returns false on other systems.
func FastStartup() bool { return fastStartup() }
