package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/svc/mgr"

	"okienko/internal/background"
	"okienko/internal/config"
	"okienko/internal/durable"
	"okienko/internal/machinefile"
)

// installerSteps are the subcommands that the Windows installer runs, with the name of its service.
func installerSteps() []subcommand {
	return []subcommand{{"after-install", "", afterInstall}, {"before-removal", "", plain(closeFirewall)}}
}

func afterInstall(flags *flag.FlagSet) func(context.Context, string) error {
	answers := flags.String("answers", "", "an answer file to copy")
	return func(ctx context.Context, service string) error {
		if err := shareFolder(machinefile.SystemFolder()); err != nil {
			return fmt.Errorf("prepare %s: %w", machinefile.SystemFolder(), err)
		}
		if err := copyAnswers(*answers); err != nil {
			return err
		}
		// An office whose firewall or services are ruled by policy still gets its programs.
		if err := errors.Join(restartOnFailure(service), openFirewall(ctx, service)); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
		return nil
	}
}

// sharedAccess lets the system and administrators do anything, and the service and whoever sits at
// the computer change files. Users who come over the network get nothing.
const sharedAccess = "D:P(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)(A;OICI;0x1301bf;;;NS)(A;OICI;0x1301bf;;;IU)"

func shareFolder(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	descriptor, err := windows.SecurityDescriptorFromString(sharedAccess)
	if err != nil {
		return err
	}
	list, _, err := descriptor.DACL()
	if err != nil {
		return err
	}
	return windows.SetNamedSecurityInfo(dir, windows.SE_FILE_OBJECT, windows.DACL_SECURITY_INFORMATION|windows.PROTECTED_DACL_SECURITY_INFORMATION, nil, nil, list, nil)
}

// copyAnswers checks the answer file first, so that a mistake fails the installation instead of
// leaving a machine that never joins.
func copyAnswers(from string) error {
	if from == "" {
		return nil
	}
	if _, err := config.ReadAnswers(from); err != nil {
		_ = os.WriteFile(filepath.Join(machinefile.SystemFolder(), "answers-mistakes.txt"), []byte(err.Error()), 0o600)
		return err
	}
	text, err := durable.ReadFile(from)
	if err != nil {
		return err
	}
	return durable.WriteFile(machinefile.Answers(), text, 0o600)
}

func restartOnFailure(name string) error {
	manager, err := mgr.Connect()
	if err != nil {
		return err
	}
	defer manager.Disconnect()
	service, err := manager.OpenService(name)
	if err != nil {
		return err
	}
	defer service.Close()
	const forgetAfter = 60 // seconds
	return errors.Join(
		service.SetRecoveryActions([]mgr.RecoveryAction{{Type: mgr.ServiceRestart, Delay: 2 * time.Second}}, forgetAfter),
		service.SetRecoveryActionsOnNonCrashFailures(true),
	)
}

// openFirewall lets the programs of this folder be reached: the member by the others, and windows by
// the beacons with which they find the office.
func openFirewall(ctx context.Context, rule string) error {
	_ = closeFirewall(ctx, rule) // a repair would add the rules twice
	self, err := os.Executable()
	if err != nil {
		return err
	}
	programs, err := filepath.Glob(filepath.Join(filepath.Dir(self), "okienko-*.exe"))
	for _, program := range programs {
		args := []string{"add", "rule", "name=" + rule, "dir=in", "action=allow", "program=" + program}
		if program != self {
			args = append(args, "protocol=UDP")
		}
		err = errors.Join(err, firewall(ctx, args...))
	}
	return err
}

func closeFirewall(ctx context.Context, rule string) error {
	return firewall(ctx, "delete", "rule", "name="+rule)
}

func firewall(ctx context.Context, args ...string) error {
	system, err := windows.GetSystemDirectory()
	if err != nil {
		return err
	}
	out, err := background.Command(ctx, filepath.Join(system, "netsh.exe"), append([]string{"advfirewall", "firewall"}, args...)...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("change the firewall: %w: %s", err, out)
	}
	return nil
}
