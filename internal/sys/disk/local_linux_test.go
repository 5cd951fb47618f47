package disk

import "testing"

func TestSharesAndSticksAreNotLocal(t *testing.T) {
	const mounts = `/dev/sda1 / ext4 rw 0 0
/dev/sdb1 /srv xfs rw 0 0
//server/kopie /mnt/kopie\040urzędu cifs rw 0 0
server:/okienko /srv/nas nfs4 rw 0 0
/dev/sda3 /srv/nas/cache ext4 rw 0 0
backup@server: /mnt/ssh fuse.sshfs rw 0 0
/dev/sdc1 /media/zofia/STICK vfat rw 0 0
/dev/sdd1 /mnt/usb ext4 rw 0 0
`
	usbDiskOf := func(device string) string { // the system runs from one
		return map[string]string{"/dev/sda1": "first", "/dev/sda3": "first", "/dev/sdd1": "second"}[device]
	}
	for folder, local := range map[string]bool{
		"/var/lib/okienko/backups": true, "/srv/nas2": true, "/srv/nas/cache/x": true, "/media/zofia/UNPLUGGED": true,
		"/mnt/kopie urzędu/okienko": false, "/srv/nas": false, "/mnt/ssh/a": false, "/media/zofia/STICK/kopie": false, "/mnt/usb/kopie": false,
	} {
		if got := isLocalAmong(mounts, folder, usbDiskOf); got != local {
			t.Errorf("%s is local: got %v, want %v", folder, got, local)
		}
	}
}

func TestOnlyLastingSharesAndDisksAreProposedForBackups(t *testing.T) {
	const (
		system = "/dev/sda1 / ext4 rw 0 0\n/dev/sda3 /srv ext4 rw 0 0\n"
		disk   = "/dev/sdd1 /mnt/usb ext4 rw 0 0\n"
	)
	usbDiskOf := func(device string) string {
		return map[string]string{"/dev/sdc1": "stick", "/dev/sdd1": "disk"}[device]
	}
	for mounts, want := range map[string]string{
		"":   "",
		disk: "/mnt/usb",
		disk + `//server/kopie /mnt/kopie\040urzędu cifs rw 0 0`: "/mnt/kopie urzędu",
		"/dev/sdc1 /media/zofia/KEY vfat rw 0 0":                 "",
		"/dev/sr0 /media/cdrom iso9660 ro,nosuid 0 0":            "",
		"server:/home /home nfs4 rw 0 0":                         "",
	} {
		if got := elsewhereAmong(system+mounts, usbDiskOf); got != want {
			t.Errorf("with %q got %q, want %q", mounts, got, want)
		}
	}
}
