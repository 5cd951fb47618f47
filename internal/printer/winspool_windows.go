package printer

import (
	"context"
	"errors"
	"fmt"
	"unsafe"

	"golang.org/x/sys/windows"

	"okienko/internal/printer/printerstate"
)

var (
	winspoolDLL  = windows.NewLazySystemDLL("winspool.drv")
	openPrinter  = winspoolDLL.NewProc("OpenPrinterW")
	closePrinter = winspoolDLL.NewProc("ClosePrinter")
	getPrinter   = winspoolDLL.NewProc("GetPrinterW")
	startDoc     = winspoolDLL.NewProc("StartDocPrinterW")
	writePrinter = winspoolDLL.NewProc("WritePrinter")
	endDoc       = winspoolDLL.NewProc("EndDocPrinter")
	abortPrinter = winspoolDLL.NewProc("AbortPrinter")
	getJob       = winspoolDLL.NewProc("GetJobW")
	setJob       = winspoolDLL.NewProc("SetJobW")
)

// winspool is a printer of the Windows spooler, which is also the way to USB printers there.
type winspool struct{ name *uint16 }

func newWinspool(name string) (spooler, error) {
	wide, err := windows.UTF16PtrFromString(name)
	return winspool{wide}, err
}

// with opens the printer for the duration of use.
func (w winspool) with(use func(handle uintptr) error) error {
	var handle uintptr
	if ok, _, err := openPrinter.Call(uintptr(unsafe.Pointer(w.name)), uintptr(unsafe.Pointer(&handle)), 0); ok == 0 {
		return err
	}
	defer closePrinter.Call(handle)
	return use(handle)
}

// statusBits maps PRINTER_STATUS flags to conditions, worst first.
var statusBits = []struct {
	bits uint32
	is   Condition
}{
	{0x400000, printerstate.CoverOpen},     // DOOR_OPEN
	{0x10 | 0x40, printerstate.PaperOut},   // PAPER_OUT, PAPER_PROBLEM
	{0x2 | 0x8, printerstate.Fault},        // ERROR, PAPER_JAM
	{0x80 | 0x1000, printerstate.NoAnswer}, // OFFLINE, NOT_AVAILABLE
	{0x1, printerstate.Offline},            // PAUSED
}

func (w winspool) condition(context.Context) (Condition, error) {
	var status, needed uint32 // status is a PRINTER_INFO_6
	err := w.with(func(handle uintptr) error {
		if ok, _, err := getPrinter.Call(handle, 6, uintptr(unsafe.Pointer(&status)), 4, uintptr(unsafe.Pointer(&needed))); ok == 0 {
			return err
		}
		return nil
	})
	if err != nil {
		return printerstate.NoAnswer, err
	}
	for _, known := range statusBits {
		if status&known.bits != 0 {
			return known.is, nil
		}
	}
	return printerstate.Unknown, nil // most drivers ask a printer only while it prints
}

func (w winspool) submit(_ context.Context, name string, data []byte) (job int, err error) {
	title, _ := windows.UTF16PtrFromString(name)
	document := struct{ name, file, format *uint16 }{name: title, format: windows.StringToUTF16Ptr("RAW")} // DOC_INFO_1
	err = w.with(func(handle uintptr) error {
		id, _, err := startDoc.Call(handle, 1, uintptr(unsafe.Pointer(&document)))
		if job = int(uint32(id)); job == 0 {
			return err
		}
		for written := uint32(0); len(data) > 0; data = data[written:] {
			ok, _, err := writePrinter.Call(handle, uintptr(unsafe.Pointer(&data[0])), uintptr(len(data)), uintptr(unsafe.Pointer(&written)))
			if ok == 0 || written == 0 {
				abortPrinter.Call(handle)
				return err
			}
		}
		if ok, _, err := endDoc.Call(handle); ok == 0 {
			return err
		}
		return nil
	})
	return job, err
}

// JOB_STATUS flags.
const (
	jobFailed = 0x2 | 0x40    // ERROR, PAPEROUT
	jobDone   = 0x80 | 0x1000 // PRINTED, COMPLETE
)

func (w winspool) finished(_ context.Context, job int) (done bool, err error) {
	var info struct { // JOB_INFO_1, with room for its strings
		id     uint32
		texts  [6]uintptr
		status uint32
		rest   [8 << 10]byte
	}
	var needed uint32
	err = w.with(func(handle uintptr) error {
		ok, _, err := getJob.Call(handle, uintptr(job), 1, uintptr(unsafe.Pointer(&info)), unsafe.Sizeof(info), uintptr(unsafe.Pointer(&needed)))
		switch {
		case ok == 0 && errors.Is(err, windows.ERROR_INVALID_PARAMETER): // it has left the queue
			info.status = jobDone
		case ok == 0:
			return err
		case info.status&jobFailed != 0:
			return fmt.Errorf("job %d has the status %#x", job, info.status)
		}
		return nil
	})
	return err == nil && info.status&jobDone != 0, err
}

func (w winspool) cancel(_ context.Context, job int) {
	const remove = 5 // JOB_CONTROL_DELETE
	_ = w.with(func(handle uintptr) error {
		_, _, _ = setJob.Call(handle, uintptr(job), 0, 0, remove) // it may have ended meanwhile
		return nil
	})
}
