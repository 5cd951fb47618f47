//go:build cgo

package opengl

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"strings"

	"github.com/go-gl/glfw/v3.4/glfw"

	"okienko/internal/text/i18n"
)

// Require returns if the system offers OpenGL 2.1, by a graphics card or in software. Otherwise it
// shows a message and exits. Call it on the main thread.
func Require() {
	err := probe()
	if err == nil {
		return
	}

	fmt.Fprintf(os.Stderr, "%v\n", err)
	if !errors.Is(err, errNoScreen) {
		trySoftware()
		fmt.Fprintln(os.Stderr, message())
		alert(message())
	}
	os.Exit(1)
}

var errNoScreen = errors.New("cannot open a window, because no display was found: start the program on a desktop with X11 or Xwayland")

// probe opens a hidden window as the toolkit would, and returns why that fails. It sets err before
// each step, so that a panic in that step returns the right error.
func probe() (err error) {
	err = errNoScreen
	defer func() { _ = recover() }() // the binding panics after some failures of Init, and of drivers
	if glfw.Init() != nil {
		return err
	}

	// The toolkit's windows inherit the hints. It uses neither buffer, and software would clear them in every frame.
	glfw.WindowHint(glfw.DepthBits, 0)
	glfw.WindowHint(glfw.StencilBits, 0)
	glfw.WindowHint(glfw.Visible, glfw.False)

	err = errors.New("the graphics driver has failed")
	if runtime.GOARCH == "arm64" {
		glfw.WindowHint(glfw.ClientAPI, glfw.OpenGLESAPI)
	} else {
		glfw.WindowHint(glfw.ContextVersionMinor, 1)
	}
	glfw.WindowHint(glfw.ContextVersionMajor, 2)

	w, createErr := glfw.CreateWindow(1, 1, "", nil, nil)
	if createErr != nil {
		return fmt.Errorf("no OpenGL 2.1: %w", createErr)
	}
	w.Destroy()
	return nil
}

// message returns the advice in all languages, since none has been chosen yet.
func message() string {
	remedy := "opengl.remedy_linux"
	if runtime.GOOS == "windows" {
		remedy = "opengl.remedy_windows"
	}

	var all []string
	for _, lang := range i18n.Codes() {
		all = append(all, i18n.Translate(lang, "opengl.missing", 0, nil)+" "+i18n.Translate(lang, remedy, 0, nil))
	}
	return strings.Join(all, "\n\n")
}
