// Package accounts makes an installed computer one machine of the office under all its accounts.
//
// A system service holds the machine, in a folder that no ordinary account can read. In a second folder,
// which all can read and only the service can write, it offers what a window needs: for a member, keys that
// are only a window's. Each account copies the offer into its own data folder. What would change the
// machine, such as joining an office, a window orders from the service.
package accounts
