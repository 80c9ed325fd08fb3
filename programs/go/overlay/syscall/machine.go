//go:build js

package syscall

import (
	"syscall/js"
	"unsafe"
)

// Programs that name these signals compile, although no signal reaches a handler. The numbers follow those
// that Go defines for js/wasm.
const (
	SIGHUP Signal = SIGTERM + 1 + iota
	SIGABRT
	SIGPIPE
	SIGUSR1
	SIGUSR2
)

//go:wasmimport output write
func hostOutput(fd int32, buffer unsafe.Pointer, size int32)

// Write passes standard output and standard error to the host at once, so that logging lets no time pass.
func Write(fd int, b []byte) (int, error) {
	if fd != Stdout && fd != Stderr {
		return writeFile(fd, b)
	}
	hostOutput(int32(fd), unsafe.Pointer(unsafe.SliceData(b)), int32(len(b)))
	return len(b), nil
}

// Sysctl is where os.Hostname looks.
func Sysctl(key string) (string, error) {
	if key != "kern.hostname" {
		return "", ENOSYS
	}
	return js.Global().Get("machine").Get("name").String(), nil
}
