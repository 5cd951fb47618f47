package device

import (
	"runtime"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"

	"okienko/internal/status/systemvolume"
)

var createInstance = windows.NewLazySystemDLL("ole32.dll").NewProc("CoCreateInstance")

// The COM class and interface IDs of the audio device enumerator, and that of IAudioEndpointVolume.
var (
	enumeratorClass     = windows.GUID{Data1: 0xbcde0395, Data2: 0xe52f, Data3: 0x467c, Data4: [8]byte{0x8e, 0x3d, 0xc4, 0x57, 0x92, 0x91, 0x69, 0x2e}}
	enumeratorInterface = windows.GUID{Data1: 0xa95664d2, Data2: 0x9614, Data3: 0x4f35, Data4: [8]byte{0xa7, 0x46, 0xde, 0x8d, 0xb6, 0x36, 0x17, 0xe6}}
	volumeInterface     = windows.GUID{Data1: 0x5cdf2c82, Data2: 0x841e, Data3: 0x4546, Data4: [8]byte{0x97, 0x22, 0x0c, 0xf7, 0x40, 0x78, 0x22, 0x9a}}
)

// object is a COM object. The third entry in its method table is Release.
type object struct{ methods *[16]uintptr }

const (
	// Positions in the method tables.
	methodRelease         = 2
	methodDefaultEndpoint = 4 // of the enumerator
	methodActivate        = 3 // of an output
	methodVolumeScalar    = 9 // of its volume
	methodMute            = 15

	anyServer = 0x17 // CLSCTX_ALL
	render    = 0    // eRender: an output, and not a microphone
	console   = 0    // eConsole: the default device for ordinary sounds
)

func (o *object) release() { syscall.SyscallN(o.methods[methodRelease], uintptr(unsafe.Pointer(o))) }

// findLoudspeaker asks Windows for its default output.
func findLoudspeaker() error {
	var level systemvolume.Level
	defer func() { systemvolume.Record(level) }() // also after a failure, so that no old level stays
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	// S_FALSE means that this thread had COM already. Such a call must be undone too.
	if err := windows.CoInitializeEx(0, windows.COINIT_MULTITHREADED); err == nil || err == syscall.Errno(windows.S_FALSE) {
		defer windows.CoUninitialize()
	}
	var list, output *object
	result, _, _ := createInstance.Call(uintptr(unsafe.Pointer(&enumeratorClass)), 0, anyServer,
		uintptr(unsafe.Pointer(&enumeratorInterface)), uintptr(unsafe.Pointer(&list)))
	if uint32(result) != resultOK {
		return fromWindows(uint32(result))
	}
	defer list.release()
	result, _, _ = syscall.SyscallN(list.methods[methodDefaultEndpoint], uintptr(unsafe.Pointer(list)),
		render, console, uintptr(unsafe.Pointer(&output)))
	if uint32(result) != resultOK {
		return fromWindows(uint32(result))
	}
	defer output.release()
	level = levelOf(output)
	if level.Muted {
		return errMuted
	}
	return nil
}

// levelOf is zero if Windows does not tell.
func levelOf(output *object) systemvolume.Level {
	var volume *object
	result, _, _ := syscall.SyscallN(output.methods[methodActivate], uintptr(unsafe.Pointer(output)),
		uintptr(unsafe.Pointer(&volumeInterface)), anyServer, 0, uintptr(unsafe.Pointer(&volume)))
	if uint32(result) != resultOK {
		return systemvolume.Level{}
	}
	defer volume.release()
	muted, level := int32(0), float32(1)
	muteResult, _, _ := syscall.SyscallN(volume.methods[methodMute], uintptr(unsafe.Pointer(volume)), uintptr(unsafe.Pointer(&muted)))
	levelResult, _, _ := syscall.SyscallN(volume.methods[methodVolumeScalar], uintptr(unsafe.Pointer(volume)), uintptr(unsafe.Pointer(&level)))
	isMuted := uint32(muteResult) == resultOK && muted != 0
	if uint32(levelResult) != resultOK {
		return systemvolume.Level{Muted: isMuted}
	}
	return systemvolume.Of(isMuted, float64(level))
}
