package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
	"golang.org/x/sys/windows/svc/mgr"

	"okienko/cluster/joining"
	"okienko/internal/machine/config"
	"okienko/internal/machine/machinefile"
	"okienko/internal/sys/durable"
	"okienko/internal/sys/service"
	"okienko/internal/sys/subprocess"
)

// Each Windows product (kiosk, desk and so on) has its own installer and installs its own system
// service. The installer runs the hidden subcommands in this file to set up or remove what the
// service needs: folders with their access rights, firewall rules, and restarts after a failure.

// installerSteps returns the subcommands that the Windows installer runs. Their argument is the
// name of the product's service instead of a machine file.
func installerSteps() []subcommand {
	return []subcommand{
		{"after-install", "", afterInstall},
		{"before-removal", "", withoutFlags(beforeRemoval)},
		{"purge-folder", "", withoutFlags(purgeFolder)},
	}
}

// afterInstall prepares the computer for the named service, after an installation, upgrade or
// repair.
func afterInstall(flags *flag.FlagSet) func(context.Context, string) error {
	answers := flags.String("answers", "", "an answer file to copy")
	return func(ctx context.Context, name string) error {
		folder := folderOf(name)
		if err := prepareFolder(name); err != nil {
			return fmt.Errorf("prepare %s: %w", folder, err)
		}
		if err := copyAnswers(*answers, name); err != nil {
			return err
		}
		// An office whose firewall or services are ruled by policy still gets its programs.
		if err := errors.Join(restartOnFailure(name), openFirewall(ctx, name)); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		return nil
	}
}

// webService is the service of the web program. It has a folder and an account of its own.
const webService = service.Name + "-web"

// memberService is the service of the product that has no window.
const memberService = service.Name + "-member"

// folderOf returns the folder that has the machine file of the named service's product.
func folderOf(name string) string {
	if name == webService {
		return filepath.Dir(machinefile.Web())
	}
	return machinefile.SystemFolder()
}

// hasWindowProduct reports whether a product with a window is installed. It also returns true if
// the services cannot be listed.
func hasWindowProduct() bool {
	names, err := installedServices()
	return err != nil || slices.ContainsFunc(names, func(name string) bool { return name != memberService && name != webService })
}

// installedServices returns the services of Okienko's products.
func installedServices() ([]string, error) {
	manager, err := mgr.Connect()
	if err != nil {
		return nil, err
	}
	defer manager.Disconnect()
	names, err := manager.ListServices()
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, service.Name+"-") }), err
}

// prepareFolder creates a service's folders with their access rights. For the web program it also
// writes a machine file, unless there is one.
func prepareFolder(name string) error {
	folder := folderOf(name)
	switch {
	case name == memberService && !hasWindowProduct():
		return createFolderWithAccess(folder, memberAccess)
	case name != webService:
		return errors.Join(createFolderWithAccess(folder, sharedAccess), prepareServiceFolders())
	}

	if err := setAsideIfUserOwned(folderOf(name)); err != nil {
		return err
	}
	if err := createFolderWithAccess(folderOf(name), webAccess); err != nil {
		return err
	}
	if _, err := os.Stat(machinefile.Web()); err == nil {
		return nil
	}
	return durable.WriteFile(machinefile.Web(), []byte("web:\r\n"), 0o600)
}

// setAsideIfUserOwned renames a folder unless the administrators or the installer's own account own
// it. Any user can create a folder in ProgramData, and their files in it would decide which office
// the computer joins and where its keys are stored. The owner is the only evidence, because
// released installers left no registry key for the web program's folder.
func setAsideIfUserOwned(dir string) error {
	descriptor, err := windows.GetNamedSecurityInfo(dir, windows.SE_FILE_OBJECT, windows.OWNER_SECURITY_INFORMATION)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}

	owner, _, err := descriptor.Owner()
	if err != nil {
		return err
	}
	self, err := windows.GetCurrentProcessToken().GetTokenUser()
	if err != nil || owner.IsWellKnown(windows.WinBuiltinAdministratorsSid) || owner.Equals(self.User.Sid) {
		return err
	}

	_, err = joining.SetAside(dir, time.Now())
	return err
}

// foldersCreatedKey exists in the registry once an installer has made the service's folders.
const foldersCreatedKey = `Software\Okienko-service`

// prepareServiceFolders creates the folder in which the service stores the machine, and then the
// folder in which it publishes the machine to all accounts. Folders that no installer has created
// are set aside: any user can create one in ProgramData, and would still own the files that they
// have put there.
func prepareServiceFolders() error {
	key, err := registry.OpenKey(registry.LOCAL_MACHINE, foldersCreatedKey, registry.READ)
	made := err == nil
	if made {
		key.Close()
	} else if !errors.Is(err, registry.ErrNotExist) {
		return err
	}

	folders := []struct{ path, access string }{
		{machinefile.ServiceFolder(), memberAccess},
		{machinefile.AccountsFolder(), accountsAccess},
	}
	for _, folder := range folders {
		if _, err := os.Lstat(folder.path); err == nil && !made {
			if _, err := joining.SetAside(folder.path, time.Now()); err != nil {
				return err
			}
		}
		if err := createFolderWithAccess(folder.path, folder.access); err != nil {
			return fmt.Errorf("%s: %w", folder.path, err)
		}
	}

	key, _, err = registry.CreateKey(registry.LOCAL_MACHINE, foldersCreatedKey, registry.READ)
	if err != nil {
		return err
	}
	return key.Close()
}

// beforeRemoval runs when the product is removed for good, not when another version replaces it.
// The service still runs: once it stops, an open window would start a member of its own.
func beforeRemoval(ctx context.Context, name string) error {
	return errors.Join(endInstalledPrograms(), closeFirewall(ctx, name))
}

// purgeFolder deletes the folder of a service, unless another product's service uses it.
func purgeFolder(_ context.Context, own string) error {
	names, err := installedServices()
	if err != nil {
		return err
	}
	for _, name := range names {
		if name != own && folderOf(name) == folderOf(own) {
			return fmt.Errorf("%s was not deleted, because %s uses it: remove that product with PURGE=1, too", folderOf(own), name)
		}
	}

	if err := os.RemoveAll(folderOf(own)); err != nil || own == webService {
		return err
	}
	if err := errors.Join(os.RemoveAll(machinefile.AccountsFolder()), os.RemoveAll(machinefile.ServiceFolder())); err != nil {
		return err
	}
	if err := registry.DeleteKey(registry.LOCAL_MACHINE, foldersCreatedKey); !errors.Is(err, registry.ErrNotExist) {
		return err
	}
	return nil
}

// The access rights below are in Windows' Security Descriptor Definition Language:
//
//	O:BA                administrators own the folder
//	D:P                 the entries that follow replace those inherited from the parent
//	(A;FLAGS;RIGHTS;;;WHO)  one entry that allows access
//
// FLAGS is empty for the folder alone, OICIIO for its contents alone, and OICI for both.
// RIGHTS is FA (everything), 0x1200a9 (read), 0x1201bf (read and write) or 0x1301bf (delete too).
// WHO is SY (the system), BA (administrators), NS (Network Service, which runs the member),
// LS (Local Service, which runs the web program) or IU (users who are signed in at the computer).

// sharedAccess gives full access to the system and administrators. The service and local users can
// change the folder's contents, but not remove the folder. Users who connect over the network get
// nothing. Administrators own the folder, whoever created it, because an owner can change the rights.
const sharedAccess = "O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)" +
	"(A;;0x1201bf;;;NS)(A;OICIIO;0x1301bf;;;NS)(A;;0x1201bf;;;IU)(A;OICIIO;0x1301bf;;;IU)"

// memberAccess is like sharedAccess, for a folder that no window uses: no user can read the member's secrets.
const memberAccess = "O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;;0x1201bf;;;NS)(A;OICIIO;0x1301bf;;;NS)"

// accountsAccess is like memberAccess, and lets whoever sits at the computer read.
const accountsAccess = memberAccess + "(A;OICI;0x1200a9;;;IU)"

// webAccess is like sharedAccess, for the web program's service and no user.
const webAccess = "O:BAD:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;;0x1201bf;;;LS)(A;OICIIO;0x1301bf;;;LS)"

// createFolderWithAccess creates dir if it is missing, and sets its owner and rights to access,
// which is one of the descriptors above.
func createFolderWithAccess(dir, access string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}

	descriptor, err := windows.SecurityDescriptorFromString(access)
	if err != nil {
		return err
	}
	owner, _, err := descriptor.Owner()
	if err != nil {
		return err
	}
	list, _, err := descriptor.DACL()
	if err != nil {
		return err
	}

	folder, err := openRealFolder(dir)
	if err != nil {
		return err
	}
	defer windows.CloseHandle(folder)
	const parts = windows.OWNER_SECURITY_INFORMATION | windows.DACL_SECURITY_INFORMATION | windows.PROTECTED_DACL_SECURITY_INFORMATION
	return windows.SetSecurityInfo(folder, windows.SE_FILE_OBJECT, parts, owner, nil, list, nil)
}

// openRealFolder opens a folder for changing its rights. It refuses a link: any user can make one in
// ProgramData, and would be given whatever it leads to.
func openRealFolder(dir string) (windows.Handle, error) {
	folder, err := windows.CreateFile(windows.StringToUTF16Ptr(dir), windows.GENERIC_READ|windows.WRITE_DAC|windows.WRITE_OWNER,
		windows.FILE_SHARE_READ|windows.FILE_SHARE_WRITE, nil, windows.OPEN_EXISTING,
		windows.FILE_FLAG_BACKUP_SEMANTICS|windows.FILE_FLAG_OPEN_REPARSE_POINT, 0)
	if err != nil {
		return 0, err
	}

	var info windows.ByHandleFileInformation
	err = windows.GetFileInformationByHandle(folder, &info)
	if err == nil && info.FileAttributes&windows.FILE_ATTRIBUTE_REPARSE_POINT != 0 {
		err = errors.New("it is a link: remove it, and name another folder under \"data\" in the machine file")
	}
	if err != nil {
		return 0, errors.Join(err, windows.CloseHandle(folder))
	}
	return folder, nil
}

// copyAnswers copies the answer file from, if one is named, to where the named service looks for
// it. It checks the file first, so that a mistake fails the installation instead of leaving a
// machine that never joins.
func copyAnswers(from, name string) error {
	if from == "" {
		return nil
	}

	folder := folderOf(name)
	mistakes := filepath.Join(folder, "answers-mistakes.txt") // the installer's log takes no output
	_ = os.Remove(mistakes)
	if _, err := config.ReadAnswerFile(from); err != nil {
		return errors.Join(err, durable.WriteFile(mistakes, []byte(err.Error()), 0o600))
	}

	text, err := durable.ReadFile(from)
	if err != nil {
		return err
	}
	if name != webService && machinefile.InstalledAccounts() != "" {
		folder = machinefile.ServiceFolder()
	}
	return durable.WriteFile(machinefile.AnswerFileIn(folder), text, 0o600)
}

// restartOnFailure tells Windows to restart the named service whenever it fails.
func restartOnFailure(name string) error {
	manager, err := mgr.Connect()
	if err != nil {
		return err
	}
	defer manager.Disconnect()
	installed, err := manager.OpenService(name)
	if err != nil {
		return err
	}
	defer installed.Close()

	const forgetAfter = 60 // seconds
	return errors.Join(
		installed.SetRecoveryActions([]mgr.RecoveryAction{{Type: mgr.ServiceRestart, Delay: 2 * time.Second}}, forgetAfter),
		installed.SetRecoveryActionsOnNonCrashFailures(true),
	)
}

// openFirewall adds inbound rules, all with the name rule, for the programs in this program's
// folder. The service and the hall display, from which other displays fetch films, accept any
// protocol. The other programs accept only UDP, for the beacons with which they find the office.
func openFirewall(ctx context.Context, rule string) error {
	_ = closeFirewall(ctx, rule) // a repair would add the rules twice

	self, err := os.Executable()
	if err != nil {
		return err
	}
	serving := self
	if rule == webService {
		serving = filepath.Join(filepath.Dir(self), "okienko-web.exe")
	}

	names, err := fs.Glob(os.DirFS(filepath.Dir(self)), "okienko-*.exe")
	for _, name := range names {
		program := filepath.Join(filepath.Dir(self), name)
		args := []string{"add", "rule", "name=" + rule, "dir=in", "action=allow", "program=" + program}
		if program != serving && name != "okienko-hall.exe" {
			args = append(args, "protocol=UDP")
		}
		err = errors.Join(err, firewall(ctx, args...))
	}
	return err
}

func closeFirewall(ctx context.Context, rule string) error {
	return firewall(ctx, "delete", "rule", "name="+rule)
}

// firewall runs "netsh advfirewall firewall" with args.
func firewall(ctx context.Context, args ...string) error {
	system, err := windows.GetSystemDirectory()
	if err != nil {
		return err
	}
	out, err := subprocess.Command(ctx, filepath.Join(system, "netsh.exe"), append([]string{"advfirewall", "firewall"}, args...)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("change the firewall: %w: %s", err, out)
	}
	return nil
}
