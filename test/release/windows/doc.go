// Package windows tries the Windows installers and programs under Wine, each computer in a prefix
// of its own. "make test-windows" builds them and runs it. CHECKLIST.md lists what Wine cannot show.
package windows
