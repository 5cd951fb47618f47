package device

import (
	"runtime"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"

	"okienko/internal/status/systemvolume"
)

// This file asks the Core Audio API of Windows whether there is a default output, what it is called
// and how loud it is. The API consists of COM objects, which are called here without cgo:
//
//	IMMDeviceEnumerator
//	  -> IMMDevice                  the default output
//	       -> IPropertyStore        the output's name
//	       -> IAudioEndpointVolume  the output's mute and volume
//	       -> IAudioSessionManager
//	            -> ISimpleAudioVolume  this program's mute and volume in the mixer

var (
	ole32          = windows.NewLazySystemDLL("ole32.dll")
	createInstance = ole32.NewProc("CoCreateInstance")
	clearVariant   = ole32.NewProc("PropVariantClear")
)

// The COM class and interface IDs of the audio device enumerator, and the IDs of
// IAudioEndpointVolume and IAudioSessionManager.
var (
	enumeratorClass     = windows.GUID{Data1: 0xbcde0395, Data2: 0xe52f, Data3: 0x467c, Data4: [8]byte{0x8e, 0x3d, 0xc4, 0x57, 0x92, 0x91, 0x69, 0x2e}}
	enumeratorInterface = windows.GUID{Data1: 0xa95664d2, Data2: 0x9614, Data3: 0x4f35, Data4: [8]byte{0xa7, 0x46, 0xde, 0x8d, 0xb6, 0x36, 0x17, 0xe6}}
	volumeInterface     = windows.GUID{Data1: 0x5cdf2c82, Data2: 0x841e, Data3: 0x4546, Data4: [8]byte{0x97, 0x22, 0x0c, 0xf7, 0x40, 0x78, 0x22, 0x9a}}
	sessionsInterface   = windows.GUID{Data1: 0xbfa971f1, Data2: 0x4d5e, Data3: 0x40bb, Data4: [8]byte{0x93, 0x5e, 0x96, 0x70, 0x39, 0xbf, 0xbe, 0xe4}}
)

// friendlyName is PKEY_Device_FriendlyName, the property that has an output's name.
var friendlyName = struct {
	set windows.GUID
	id  uint32
}{windows.GUID{Data1: 0xa45c254e, Data2: 0xdf1c, Data3: 0x4efd, Data4: [8]byte{0x80, 0x20, 0x67, 0xd1, 0x46, 0xa8, 0x50, 0xe0}}, 14}

// textVariant is the memory layout of a PROPVARIANT that holds a text.
type textVariant struct {
	kind uint16
	_    [3]uint16
	text *uint16
	_    uintptr
}

// comObject is the memory layout of a COM object, which begins with a pointer to its table of
// methods. A method takes the object as its first argument, and most return an HRESULT.
//
//	object -> | methods | -> | 0 QueryInterface | 1 AddRef | 2 Release | 3... the interface's own |
type comObject struct{ methods *[16]uintptr }

const (
	// Positions in the method tables.
	methodRelease         = 2  // IUnknown::Release
	methodDefaultEndpoint = 4  // IMMDeviceEnumerator::GetDefaultAudioEndpoint
	methodActivate        = 3  // IMMDevice::Activate
	methodProperties      = 4  // IMMDevice::OpenPropertyStore
	methodPropertyValue   = 5  // IPropertyStore::GetValue
	methodVolumeScalar    = 9  // IAudioEndpointVolume::GetMasterVolumeLevelScalar
	methodMute            = 15 // IAudioEndpointVolume::GetMute
	methodSessionVolume   = 4  // IAudioSessionManager::GetSimpleAudioVolume
	methodSessionScalar   = 4  // ISimpleAudioVolume::GetMasterVolume
	methodSessionMute     = 6  // ISimpleAudioVolume::GetMute

	anyServer = 0x17 // CLSCTX_ALL
	render    = 0    // eRender: an output, and not a microphone
	console   = 0    // eConsole: the default device for ordinary sounds
	readOnly  = 0    // STGM_READ
	wideText  = 31   // VT_LPWSTR
)

func (o *comObject) release() { syscall.SyscallN(o.methods[methodRelease], uintptr(unsafe.Pointer(o))) }

// findLoudspeaker returns an error if Windows has no default output, or if that output is muted. It
// also records the volume and the output's name in package systemvolume.
func findLoudspeaker() error {
	var level systemvolume.Level
	var name string
	defer func() { // also after a failure, so that nothing old stays
		systemvolume.Record(level)
		systemvolume.RecordOutput(name)
	}()

	return withDefaultOutput(func(output *comObject) error {
		name = nameOf(output)

		// A muted session is only reported. It must still play, or the mixer would not offer to unmute it.
		outputLevel := levelOf(output)
		level = outputLevel.Through(sessionLevelOf(output))
		if outputLevel.Muted {
			return errMuted
		}
		return nil
	})
}

// withDefaultOutput calls use with the default output, on a thread that is ready for COM. If it
// cannot get the output, it returns the result of [fromWindows] without calling use.
func withDefaultOutput(use func(output *comObject) error) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	// S_FALSE means that this thread had initialised COM already. Such a call must be undone too.
	err := windows.CoInitializeEx(0, windows.COINIT_MULTITHREADED)
	if err == nil || err == syscall.Errno(windows.S_FALSE) {
		defer windows.CoUninitialize()
	}

	var enumerator, output *comObject
	result, _, _ := createInstance.Call(uintptr(unsafe.Pointer(&enumeratorClass)), 0, anyServer,
		uintptr(unsafe.Pointer(&enumeratorInterface)), uintptr(unsafe.Pointer(&enumerator)))
	if uint32(result) != resultOK {
		return fromWindows(uint32(result))
	}
	defer enumerator.release()

	result, _, _ = syscall.SyscallN(enumerator.methods[methodDefaultEndpoint], uintptr(unsafe.Pointer(enumerator)),
		render, console, uintptr(unsafe.Pointer(&output)))
	if uint32(result) != resultOK {
		return fromWindows(uint32(result))
	}
	defer output.release()

	return use(output)
}

// activate returns the interface of output that has the given ID, or nil after a failure. The
// caller must release it.
func activate(output *comObject, id *windows.GUID) *comObject {
	var activated *comObject
	result, _, _ := syscall.SyscallN(output.methods[methodActivate], uintptr(unsafe.Pointer(output)),
		uintptr(unsafe.Pointer(id)), anyServer, 0, uintptr(unsafe.Pointer(&activated)))
	if uint32(result) != resultOK {
		return nil
	}
	return activated
}

// nameOf returns an output's name as the settings of Windows show it, or "" if Windows does not
// report it.
func nameOf(output *comObject) string {
	var properties *comObject
	result, _, _ := syscall.SyscallN(output.methods[methodProperties], uintptr(unsafe.Pointer(output)),
		readOnly, uintptr(unsafe.Pointer(&properties)))
	if uint32(result) != resultOK {
		return ""
	}
	defer properties.release()

	var value textVariant
	result, _, _ = syscall.SyscallN(properties.methods[methodPropertyValue], uintptr(unsafe.Pointer(properties)),
		uintptr(unsafe.Pointer(&friendlyName)), uintptr(unsafe.Pointer(&value)))
	if uint32(result) != resultOK || value.kind != wideText {
		return ""
	}

	name := windows.UTF16PtrToString(value.text)
	_, _, _ = clearVariant.Call(uintptr(unsafe.Pointer(&value)))
	return name
}

// levelOf returns the mute and volume of an output, or the zero Level if Windows does not report
// them.
func levelOf(output *comObject) systemvolume.Level {
	volume := activate(output, &volumeInterface)
	if volume == nil {
		return systemvolume.Level{}
	}
	defer volume.release()
	return readLevel(volume, methodMute, methodVolumeScalar)
}

// sessionLevelOf returns this program's own level in the volume mixer, or the zero Level if Windows
// does not report it.
func sessionLevelOf(output *comObject) systemvolume.Level {
	volume := sessionVolume(output)
	if volume == nil {
		return systemvolume.Level{}
	}
	defer volume.release()
	return readLevel(volume, methodSessionMute, methodSessionScalar)
}

// sessionVolume returns the ISimpleAudioVolume of the session in which all sounds of this process play.
// The caller must release it. It is nil after a failure.
func sessionVolume(output *comObject) *comObject {
	sessions := activate(output, &sessionsInterface)
	if sessions == nil {
		return nil
	}
	defer sessions.release()

	const defaultSession, thisProcessOnly = 0, 0
	var volume *comObject
	result, _, _ := syscall.SyscallN(sessions.methods[methodSessionVolume], uintptr(unsafe.Pointer(sessions)),
		defaultSession, thisProcessOnly, uintptr(unsafe.Pointer(&volume)))
	if uint32(result) != resultOK {
		return nil
	}
	return volume
}

// readLevel returns the level of a volume control. getMute and getVolume are the positions of the
// two getters in the control's method table.
func readLevel(control *comObject, getMute, getVolume int) systemvolume.Level {
	var muted int32
	result, _, _ := syscall.SyscallN(control.methods[getMute], uintptr(unsafe.Pointer(control)), uintptr(unsafe.Pointer(&muted)))
	isMuted := uint32(result) == resultOK && muted != 0

	var volume float32
	result, _, _ = syscall.SyscallN(control.methods[getVolume], uintptr(unsafe.Pointer(control)), uintptr(unsafe.Pointer(&volume)))
	if uint32(result) != resultOK {
		return systemvolume.Level{Muted: isMuted}
	}
	return systemvolume.Of(isMuted, float64(volume))
}
