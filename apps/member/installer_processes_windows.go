package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/sys/windows"

	"okienko/internal/sys/service"
)

// endInstalledPrograms ends the programs that run from this program's folder, except the service.
// The uninstaller needs it because Windows removes the files of a running program but lets the
// program run on.
func endInstalledPrograms() error {
	const rounds = 5 // a window may start a member just before it is ended
	for range rounds {
		running, err := installedPrograms()
		for _, id := range running {
			err = errors.Join(err, endProcess(id))
		}
		if err != nil || len(running) == 0 {
			return err
		}
	}
	return errors.New("the programs keep being restarted: sign the kiosk's user out")
}

// installedPrograms returns the IDs of the other processes that run from this program's folder,
// except the service and its member. Watchdogs come first, because they would restart their
// windows.
func installedPrograms() (ids []uint32, err error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}

	all, err := service.Processes()
	for id, p := range all {
		isOurs := strings.HasPrefix(p.Name, "okienko-") && strings.EqualFold(filepath.Dir(programOf(id)), filepath.Dir(self))
		if int(id) == os.Getpid() || !isOurs {
			continue
		}
		if parent := all[p.Parent]; parent.Name == service.Manager || all[parent.Parent].Name == service.Manager {
			continue // the service or its member, which hands over when Windows stops it
		}
		ids = append(ids, id)

		// After an upgrade the watchdog runs from a file that was moved away, so it is found as the
		// parent of its window.
		if all[p.Parent].Name == "okienko-watchdog.exe" {
			ids = slices.Insert(ids, 0, p.Parent)
		}
	}
	return ids, err
}

// programOf returns the path of a process's program, or "" if it has ended.
func programOf(id uint32) string {
	p, err := windows.OpenProcess(windows.PROCESS_QUERY_LIMITED_INFORMATION, false, id)
	if err != nil {
		return ""
	}
	defer windows.CloseHandle(p)

	path := make([]uint16, windows.MAX_LONG_PATH)
	length := uint32(len(path))
	if windows.QueryFullProcessImageName(p, 0, &path[0], &length) != nil {
		return ""
	}
	return windows.UTF16ToString(path[:length])
}

// endProcess kills a process, and waits until it has released its files.
func endProcess(id uint32) error {
	const timeout = 10_000 // milliseconds
	p, err := windows.OpenProcess(windows.PROCESS_TERMINATE|windows.SYNCHRONIZE, false, id)
	if errors.Is(err, windows.ERROR_INVALID_PARAMETER) { // it has ended
		return nil
	}
	if err != nil {
		return fmt.Errorf("end process %d: %w", id, err)
	}
	defer windows.CloseHandle(p)

	_ = windows.TerminateProcess(p, 1) // refused if it is ending already
	if event, _ := windows.WaitForSingleObject(p, timeout); event != windows.WAIT_OBJECT_0 {
		return fmt.Errorf("process %d could not be stopped: restart the computer", id)
	}
	return nil
}
