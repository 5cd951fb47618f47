// Package packages tests the Linux packages as IT staff use them: on bare Debian machines that boot
// with systemd, on a network of their own. The tests take root and a quarter of an hour, so only
// "make test-packages" runs them.
package packages
