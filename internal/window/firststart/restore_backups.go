package firststart

import (
	"context"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"okienko/cluster"
	"okienko/cluster/backup"
	"okienko/cluster/joining"
	"okienko/internal/machine/accounts"
	"okienko/internal/status/backupcontent"
	"okienko/internal/window/appshell"
	"okienko/internal/window/firststart/flow"
	"okienko/office"
	"okienko/office/plan"
)

// backupFolders returns the folders to search for backups: this machine's backup folders, the
// user's folders and removable drives.
func (s *wizard) backupFolders() []string {
	folders := []string{s.machine.Backup}

	// WithAsides adds the folders into which the data of earlier offices was moved.
	for _, data := range joining.WithAsides(s.machine.Data) {
		folders = append(folders, filepath.Join(data, "backups"))
	}
	if home, err := os.UserHomeDir(); err == nil {
		folders = append(folders, home)
		for _, name := range []string{"Documents", "Dokumenty", "Документи", "Desktop", "Pulpit", "Downloads", "Pobrane"} {
			folders = append(folders, filepath.Join(home, name))
		}
	}

	// These are the drive letters of Windows. WithDrives drops the folders that do not exist.
	for drive := 'D'; drive <= 'Z'; drive++ {
		folders = append(folders, string(drive)+`:\`)
	}
	return appshell.WithDrives(folders...)
}

// findBackups lists the backups at a typed path, which may be a folder or one file. Without a path it searches
// the default folders.
func (s *wizard) findBackups(ctx context.Context, in string) flow.BackupsFound {
	found := flow.BackupsFound{In: in}
	folders := s.backupFolders()
	if in != "" {
		in = appshell.ResolveTypedPath(in)
		info, err := os.Stat(in)
		switch {
		case err != nil:
			return found
		case !info.IsDir():
			found.File = true
			found.Files = []flow.Backup{{Path: in}}
			return found
		}
		folders = []string{in}
	}

	// A file that is found twice is listed as it was found first.
	seen := make(map[string]bool)
	add := func(backups ...flow.Backup) {
		for _, b := range backups {
			if !seen[b.Path] {
				seen[b.Path] = true
				found.Files = append(found.Files, b)
			}
		}
	}
	for _, folder := range folders {
		list, _ := backup.In(folder) // unreadable folders are skipped
		for _, b := range list {
			add(flow.Backup{Path: b.Path, Name: filepath.Base(b.Path), Folder: folder, CreatedAt: b.Made.Time().Local()})
		}
	}
	for _, folder := range folders {
		add(renamedBackups(folder)...)
	}
	if in == "" {
		add(s.serviceBackups(ctx)...)
	}

	slices.SortStableFunc(found.Files, func(a, b flow.Backup) int { return b.CreatedAt.Compare(a.CreatedAt) })
	found.Files = found.Files[:min(len(found.Files), maxBackups)]
	return found
}

// renamedBackups returns a folder's backups regardless of their names, such as a file manager's "… —
// kopia.backup".
func renamedBackups(folder string) (all []flow.Backup) {
	entries, _ := os.ReadDir(folder)
	for _, e := range entries {
		path := filepath.Join(folder, e.Name())
		info, err := e.Info()
		if err != nil || !e.Type().IsRegular() {
			continue
		}
		isHidden := strings.HasPrefix(e.Name(), ".")
		hasBackupEnding := strings.EqualFold(filepath.Ext(path), ".backup")
		if isHidden || !hasBackupEnding || !hasAgeHeader(path) {
			continue
		}
		all = append(all, flow.Backup{Path: path, Name: e.Name(), Folder: folder, CreatedAt: madeAt(e.Name(), info.ModTime())})
	}
	return all
}

// stampInName matches the time in a backup's name, such as "20270104T193000Z".
var stampInName = regexp.MustCompile(`\d{8}T\d{6}Z`)

// madeAt returns when a backup was made. It prefers the time in the name, since copying may change
// the modification time.
func madeAt(name string, modified time.Time) time.Time {
	if at, err := time.Parse("20060102T150405Z", stampInName.FindString(name)); err == nil {
		return at.Local()
	}
	return modified
}

// hasAgeHeader reports whether a file starts with the header of the encryption format "age", as every backup does.
func hasAgeHeader(path string) bool {
	const magic = "age-encryption.org/"
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer f.Close()
	head := make([]byte, len(magic))
	_, err = io.ReadFull(f, head)
	return err == nil && string(head) == magic
}

// maxBackups is the maximum number of backups listed.
const maxBackups = 50

// openBackup verifies a whole backup, like "okienko-member backup -check", and sends the flow a
// summary.
func (s *wizard) openBackup(ctx context.Context, o flow.OpenBackup) {
	h, state, why := s.readBackup(ctx, o)
	var summary flow.BackupSummary
	if why == "" {
		summary = summarise(o.Path, h, state)
		if s.onlyServiceReads(o.Path) {
			summary.MissingMedia = 0 // they cannot be counted from here
			summary.MediaUnchecked = summary.Media > 0
		}

		// Look for members of the backup's office that still answer, which are called its remains.
		// A restore would replace their data.
		const searchLocalNetwork = true
		found, _ := cluster.FindRemains(ctx, nil /* the real network */, &state.Machines, searchLocalNetwork) // the restore looks again, and reports any error
		summary.Remains = remainsOutweighing(found, h)
		summary.Silent = found.Silent(&state.Machines)
		summary.Remains.Newest = summary.Remains.Newest.In(summary.CreatedAt.Location()) // both times are shown in one zone
	}

	switch {
	case ctx.Err() != nil: // the user has cancelled, and expects no answer
	case why != "":
		s.loop.Send(flow.Failed{Reason: why})
	default:
		s.loop.Send(summary)
	}
}

// remainsOutweighing describes the members that still answer, if their office works or they have
// newer data than the backup. Otherwise it returns the zero value.
func remainsOutweighing(found cluster.Remains, h backup.Header) (r flow.Remains) {
	if !found.Outweigh(h.Made) {
		return r
	}
	for _, one := range found {
		r.Addresses = append(r.Addresses, one.Address)
	}
	r.Works = found.Works()
	if found.Newest() > 0 {
		r.Newest = found.Newest().Time().Local()
	}
	return r
}

// readBackup decrypts and reads a backup, reporting progress. On failure, why is a catalogue key.
func (s *wizard) readBackup(ctx context.Context, o flow.OpenBackup) (h backup.Header, state *office.State, why string) {
	secret, _, err := joining.ParseRecoveryKey(o.Key)
	if err != nil {
		return h, nil, appshell.InvalidRecoveryKeyReason(err)
	}

	in, done, err := s.openFile(ctx, o.Path)
	if err != nil {
		return h, nil, "welcome.backup_unreadable"
	}
	defer done()

	watched := backup.Watched(in, func(percent int) error {
		s.loop.Send(flow.Progress{Percent: percent})
		return ctx.Err()
	})
	h, state, err = backup.Read(watched, secret, nil)
	switch {
	case err == nil:
		return h, state, ""
	case errors.Is(err, backup.ErrKey):
		return h, nil, "welcome.backup_key"
	case errors.Is(err, backup.ErrDamaged), errors.Is(err, backup.ErrUnknown):
		return h, nil, "welcome.backup_damaged"
	}
	return h, nil, "welcome.backup_unreadable"
}

// summarise describes the backup at path for the user, from its header and the state in it.
func summarise(path string, h backup.Header, s *office.State) flow.BackupSummary {
	names := s.Queue.Plan.Name
	if names == (plan.Names{}) {
		names.PL = h.Office
	}
	made := h.Made.Time().Local()
	if zone, err := time.LoadLocation(s.Queue.Plan.Zone); err == nil && s.Queue.Plan.Zone != "" {
		made = made.In(zone)
	}

	return flow.BackupSummary{
		Office:       map[string]string{"pl": names.In("pl"), "en": names.In("en"), "uk": names.In("uk")},
		CreatedAt:    made,
		By:           h.MachineName(s),
		Tickets:      len(s.Queue.Tickets),
		Days:         len(h.Days),
		MissingDays:  h.Lacks,
		MissingMedia: backup.MediaLacking(filepath.Dir(path), h),
		Secrets:      len(s.Bookings.Keys()) > 0,
		Services:     len(s.Queue.Plan.Services),
		People:       len(s.Queue.Plan.People),
		Appointments: h.Appointments(s),
		Items:        backupcontent.Items(&s.Signage),
		Media:        len(h.Media),
		NoPINs:       !s.People.Protected(&s.Queue.Plan),
	}
}

// restore restores the office on this machine, and sends the flow the progress and the result. The
// old data is quarantined, that is moved aside, if the flow asks for that or the pages cover a
// running program.
func (s *wizard) restore(ctx context.Context, r flow.Restore) {
	files := accounts.Files{accounts.BackupFile: r.Path}
	order := accounts.Order{
		Action:     accounts.Restore,
		Key:        r.Key,
		Name:       r.Machine,
		Force:      r.Anyway,
		Quarantine: s.overProgram || r.Quarantine,
	}
	// The system service opens a backup that this account cannot read. Any other is handed to it, along with its media.
	if s.onlyServiceReads(r.Path) {
		order.Backup, files = r.Path, nil
	} else if _, serves := s.service(); serves {
		maps.Copy(files, backup.MediaFor(r.Path, r.Key))
	}

	why := s.runOrder(ctx, order, files, func(line string) {
		if percent, ok := parseProgress(line); ok {
			s.loop.Send(flow.Progress{Percent: percent})
		}
	})

	switch {
	case ctx.Err() != nil: // the user has cancelled, and expects no answer
	case why != "":
		s.loop.Send(flow.Failed{Reason: why})
	default:
		s.placeRestored()
		s.loop.Send(flow.Restored{})
	}
}

// parseProgress parses a progress line of the member program, such as "Read: 40 %".
func parseProgress(line string) (percent int, ok bool) {
	_, figure, found := strings.Cut(line, "Read: ")
	n, err := strconv.Atoi(strings.TrimSuffix(figure, " %"))
	return n, found && err == nil
}
