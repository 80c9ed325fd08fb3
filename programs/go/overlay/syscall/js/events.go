//go:build js

package js

// WakeSocket resumes the goroutines that wait for a socket. Package net sets it.
var WakeSocket func(handle int32)

// hostEvent says why the host has resumed the program: for the socket with this handle, or for one of the
// reasons below. The frequent events thus need no JavaScript values, which are slow to create and to collect.
//
//go:wasmimport events current
func hostEvent() int32

const (
	timerEvent    = 0
	callbackEvent = -1
)

// handleEvent is called by the runtime at each resumption. It returns false for a timer.
func handleEvent() bool {
	switch event := hostEvent(); event {
	case timerEvent:
		return false
	case callbackEvent:
		return handleCallback()
	default:
		WakeSocket(event)
		return true
	}
}
