package machinefile

import "os"

// Accounts returns the folder through which the accounts of a computer share its desk, or "" if the
// machine file is not one that a program wrote into an account's home.
func Accounts(file string) string {
	if own, err := Default(); err != nil || file != own || os.Getenv(homeVariable) != "" || !exists(accountsFolder) {
		return ""
	}
	return accountsFolder
}
