//go:build js

package js

// WakeSocket resumes the goroutines that wait for a socket. Package net sets it.
var WakeSocket func(handle int32)

// FinishFileCall resumes the goroutine that waits for a file call. Package syscall sets it.
var FinishFileCall func(handle int32)

// hostEvent says why the host has resumed the program, and hostHandle for which socket or file call. The frequent
// events thus need no JavaScript values, which are slow to create and to collect.
//
//go:wasmimport events kind
func hostEvent() int32

//go:wasmimport events handle
func hostHandle() int32

// The kinds of event, in the order of start.ts.
const (
	timerEvent = iota
	callbackEvent
	socketEvent
	fileEvent
)

// handleEvent is called by the runtime at each resumption. It returns false for a timer.
func handleEvent() bool {
	switch hostEvent() {
	case timerEvent:
		return false
	case callbackEvent:
		return handleCallback()
	case socketEvent:
		WakeSocket(hostHandle())
	case fileEvent:
		FinishFileCall(hostHandle())
	}
	return true
}
