package discovery

import (
	"path/filepath"
	"strings"

	"okienko/internal/devices/printer"
)

// Printer is a discovered printer.
type Printer struct {
	Config       string // for printer.Open
	Name         string // its make and model, or its address
	AccessDenied bool   // this program may not use it
}

// Attached lists the printers attached to this machine. root is the file system's root.
func Attached(root string) []Printer {
	var all []Printer
	devices, _ := filepath.Glob(filepath.Join(root, "dev/usb/lp*"))
	for _, path := range devices {
		name := nameOf(printer.DeviceID(root, path))
		if name == "" {
			name = filepath.Base(path)
		}
		all = append(all, Printer{
			Config:       "usb:" + path,
			Name:         name,
			AccessDenied: !printer.CanAccess(path),
		})
	}

	for _, name := range printer.WindowsLocalPrinters() {
		all = append(all, Printer{Config: "windows:" + name, Name: name})
	}
	return all
}

// nameOf returns the make and model in a device ID such as "MFG:EPSON;MDL:TM-T20III;CLS:PRINTER;".
// The keys may also be spelt out.
func nameOf(id string) string {
	var maker, model string
	for part := range strings.SplitSeq(id, ";") {
		key, value, _ := strings.Cut(part, ":")
		switch strings.ToUpper(strings.TrimSpace(key)) {
		case "MFG", "MANUFACTURER":
			maker = strings.TrimSpace(value)
		case "MDL", "MODEL":
			model = strings.TrimSpace(value)
		}
	}

	if strings.HasPrefix(strings.ToLower(model), strings.ToLower(maker)) {
		return model
	}
	return strings.TrimSpace(maker + " " + model)
}
