package pageprinter

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"unsafe"

	"golang.org/x/sys/windows"
)

var winspool = windows.NewLazySystemDLL("winspool.drv")

// call calls a function that returns a positive number for success.
//
//go:uintptrescapes
func call(dll *windows.LazyDLL, function string, args ...uintptr) error {
	if result, _, err := dll.NewProc(function).Call(args...); int32(result) <= 0 {
		return fmt.Errorf("%s: %w", function, err)
	}
	return nil
}

func defaultPrinter(context.Context) (string, error) {
	var name [1024]uint16
	size := uint32(len(name))
	if err := call(winspool, "GetDefaultPrinterW", uintptr(unsafe.Pointer(&name)), uintptr(unsafe.Pointer(&size))); err != nil {
		return "", errors.Join(errNoPrinter, err)
	}
	return windows.UTF16ToString(name[:]), nil
}

// printerInfo is the beginning of a PRINTER_INFO_2.
type printerInfo struct {
	_            [3]uintptr
	port, driver *uint16
	_            [8]uintptr
	attributes   uint32
	_            [4]uint32
	status       uint32
}

// Flags of a printerInfo.
const (
	attributeKeepsJobs = 0x100
	attributeOffline   = 0x400
	statusPaused       = 0x1
)

// filePort matches the ports of printers that make no paper. Drivers' names would not do: real printers have "PDF" and "XPS" too.
var filePort = regexp.MustCompile(`(?i)^(file:|portprompt:|nul:?$|xpsport:|shrfax:|cpw\d:|[a-z]:\\)|pdf|onenote|foxit|bullzip`)

func checkQueue(name *uint16) error {
	var handle uintptr
	if err := call(winspool, "OpenPrinterW", uintptr(unsafe.Pointer(name)), uintptr(unsafe.Pointer(&handle)), 0); err != nil {
		return err
	}
	defer func() { _ = call(winspool, "ClosePrinter", handle) }()
	const infoLevel = 2 // asks for a PRINTER_INFO_2
	var size uint32
	// Without a buffer the call fails, but tells the size that it needs.
	sizeErr := call(winspool, "GetPrinterW", handle, infoLevel, 0, 0, uintptr(unsafe.Pointer(&size)))
	if size == 0 {
		return sizeErr
	}
	// Windows writes the structure and its strings into one buffer. That is made of plain numbers, so that the garbage collector
	// does not take the strings' bytes for pointers.
	memory := make([]uint64, size/8+1)
	info := (*printerInfo)(unsafe.Pointer(&memory[0]))
	if err := call(winspool, "GetPrinterW", handle, infoLevel, uintptr(unsafe.Pointer(info)), uintptr(size), uintptr(unsafe.Pointer(&size))); err != nil {
		return err
	}
	return info.check()
}

func (info *printerInfo) check() error {
	switch {
	case filePort.MatchString(windows.UTF16PtrToString(info.port)):
		return errWritesFile
	case windows.UTF16PtrToString(info.driver) == "Generic / Text Only":
		return errNarrow
	case info.attributes&attributeKeepsJobs != 0:
		return errKeepsCopies
	case info.attributes&attributeOffline != 0 || info.status&statusPaused != 0:
		return errStopped
	}
	return nil
}
