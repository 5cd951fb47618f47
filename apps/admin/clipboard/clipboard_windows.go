package clipboard

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"runtime"
	"slices"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

var (
	user   = windows.NewLazySystemDLL("user32.dll")
	kernel = windows.NewLazySystemDLL("kernel32.dll")

	openClipboard  = user.NewProc("OpenClipboard")
	closeClipboard = user.NewProc("CloseClipboard")
	clipboardData  = user.NewProc("GetClipboardData")
	registerFormat = user.NewProc("RegisterClipboardFormatW")
	globalSize     = kernel.NewProc("GlobalSize")
	globalLock     = kernel.NewProc("GlobalLock")
	globalUnlock   = kernel.NewProc("GlobalUnlock")
	moveMemory     = kernel.NewProc("RtlMoveMemory")
	dragQueryFile  = windows.NewLazySystemDLL("shell32.dll").NewProc("DragQueryFileW")
)

// Formats of the clipboard.
const (
	bitmapFormat = 8  // CF_DIB
	filesFormat  = 15 // CF_HDROP
)

// read prefers files, then a PNG, which keeps transparency, and then a bitmap.
func read(ctx context.Context) (Contents, error) {
	runtime.LockOSThread() // the thread that opens it must close it
	defer runtime.UnlockOSThread()
	if err := open(ctx); err != nil {
		return Contents{}, err
	}
	defer closeClipboard.Call()

	if files, _, _ := clipboardData.Call(filesFormat); files != 0 {
		return Contents{Paths: pathsIn(files)}, nil
	}

	png, _, _ := registerFormat.Call(uintptr(unsafe.Pointer(windows.StringToUTF16Ptr("PNG"))))
	if data, err := get(png); err != nil || data != nil {
		return Contents{Picture: data}, err
	}
	bitmap, err := get(bitmapFormat)
	return Contents{Picture: bitmapFile(bitmap)}, err
}

// open opens the clipboard. It retries while another program has it open, until ctx is done.
func open(ctx context.Context) error {
	for {
		opened, _, err := openClipboard.Call(0)
		if opened != 0 {
			return nil
		}
		if ctx.Err() != nil {
			return fmt.Errorf("open the clipboard: %w", err)
		}
		time.Sleep(20 * time.Millisecond)
	}
}

// get returns a copy of the clipboard's data in a format, or nil if it is not available in that
// format.
func get(format uintptr) ([]byte, error) {
	handle, _, _ := clipboardData.Call(format)
	if handle == 0 {
		return nil, nil
	}
	size, _, _ := globalSize.Call(handle)
	if size > maxBytes {
		return nil, ErrTooLarge
	}

	memory, _, err := globalLock.Call(handle)
	if memory == 0 {
		return nil, fmt.Errorf("read the clipboard: %w", err)
	}
	defer globalUnlock.Call(handle)
	data := make([]byte, size)
	moveMemory.Call(uintptr(unsafe.Pointer(unsafe.SliceData(data))), memory, size)
	return data, nil
}

// pathsIn returns the paths behind a CF_HDROP handle.
func pathsIn(files uintptr) (paths []string) {
	const howMany = 0xFFFFFFFF // the index that asks for the number of files
	count, _, _ := dragQueryFile.Call(files, howMany, 0, 0)

	path := make([]uint16, windows.MAX_LONG_PATH)
	for i := range count {
		dragQueryFile.Call(files, i, uintptr(unsafe.Pointer(&path[0])), uintptr(len(path)))
		paths = append(paths, windows.UTF16ToString(path))
	}
	return paths
}

// bitmapFile turns a packed bitmap into a BMP file, or returns nil if it is too short. It drops the
// default colour masks, which screenshots have and the decoder refuses. The file is (sizes in
// bytes):
//
//	"BM" | file size (4) | 0 (4) | offset of the pixels (4) | packed bitmap
//
// and the packed bitmap is an info header, any masks, a palette of four bytes a colour, and the
// pixels.
func bitmapFile(bitmap []byte) []byte {
	const fileHeader, infoHeader = 14, 40                // sizes in bytes
	const depthAt, compressionAt, coloursAt = 14, 16, 32 // offsets in the info header
	const masked = 3                                     // the compression BI_BITFIELDS
	const defaultMasks = "\x00\x00\xff\x00\x00\xff\x00\x00\xff\x00\x00\x00"
	if len(bitmap) < infoHeader {
		return nil
	}

	order := binary.LittleEndian
	header := order.Uint32(bitmap)
	depth := order.Uint16(bitmap[depthAt:])
	colours := order.Uint32(bitmap[coloursAt:])
	hasMasks := header == infoHeader && order.Uint32(bitmap[compressionAt:]) == masked
	if hasMasks && bytes.HasPrefix(bitmap[infoHeader:], []byte(defaultMasks)) {
		order.PutUint32(bitmap[compressionAt:], 0)
		bitmap = slices.Delete(bitmap, infoHeader, infoHeader+len(defaultMasks))
	}
	if colours == 0 && depth <= 8 { // a full palette
		colours = 1 << depth
	}

	fileSize := fileHeader + uint32(len(bitmap))
	pixelsAt := fileHeader + header + 4*colours
	file := []byte("BM")
	for _, n := range []uint32{fileSize, 0, pixelsAt} {
		file = order.AppendUint32(file, n)
	}
	return append(file, bitmap...)
}
