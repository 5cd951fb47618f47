package power

import (
	"fmt"
	"unsafe"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
)

var (
	kernel32           = windows.NewLazySystemDLL("kernel32.dll")
	powerCreateRequest = kernel32.NewProc("PowerCreateRequest")
	powerSetRequest    = kernel32.NewProc("PowerSetRequest")
)

// reasonContext is Windows' REASON_CONTEXT. text is the start of a union, and the padding fills the
// rest.
type reasonContext struct {
	version, flags uint32
	text           *uint16
	_              [2]uintptr
}

const (
	simpleString   = 1 // POWER_REQUEST_CONTEXT_SIMPLE_STRING
	systemRequired = 1 // PowerRequestSystemRequired
)

// keepAwake holds a power request, which "powercfg /requests" lists with its reason.
func keepAwake(why string) (release func(), err error) {
	reason := reasonContext{flags: simpleString}
	reason.text, err = windows.UTF16PtrFromString(why)
	if err != nil {
		return nil, err
	}

	request, _, err := powerCreateRequest.Call(uintptr(unsafe.Pointer(&reason)))
	if windows.Handle(request) == windows.InvalidHandle {
		return nil, fmt.Errorf("create a power request: %w", err)
	}

	release = func() { _ = windows.CloseHandle(windows.Handle(request)) }
	isSet, _, err := powerSetRequest.Call(request, systemRequired)
	if isSet == 0 {
		release()
		return nil, fmt.Errorf("ask Windows to keep the computer awake: %w", err)
	}
	return release, nil
}

// fastStartup reads the registry. Fast Startup needs hibernation, and a policy can only force it
// on.
func fastStartup() bool {
	const control = `SYSTEM\CurrentControlSet\Control\`
	hibernates, isChosen := registryFlag(control+"Power", "HibernateEnabled")
	if !isChosen {
		hibernates, _ = registryFlag(control+"Power", "HibernateEnabledDefault")
	}

	isOn, _ := registryFlag(control+`Session Manager\Power`, "HiberbootEnabled")
	isForced, _ := registryFlag(`SOFTWARE\Policies\Microsoft\Windows\System`, "HiberbootEnabled")
	return hibernates && (isOn || isForced)
}

// registryFlag reports whether a number under HKEY_LOCAL_MACHINE is nonzero, and whether it exists.
func registryFlag(path, name string) (isOn, found bool) {
	key, err := registry.OpenKey(registry.LOCAL_MACHINE, path, registry.QUERY_VALUE)
	if err != nil {
		return false, false
	}
	defer key.Close()
	value, _, err := key.GetIntegerValue(name)
	return value != 0, err == nil
}
