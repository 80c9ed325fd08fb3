//go:build js

// This file handles the events with which the host resumes a program. Its other half is process/go-process.ts.

package runtime

import "unsafe"

const (
	noEvent = iota
	timerEvent
	callEvent     // the subject is the goroutine whose system call or pause has ended
	readableEvent // the subject is the pollDesc of a descriptor
	writableEvent
	signalEvent // the subject is the number of the signal
)

// hostNextEvent takes the oldest event, stores its subject, and returns its kind.
//
//go:wasmimport process nextEvent
//go:noescape
func hostNextEvent(subject unsafe.Pointer) int32

// hostWatch asks for the events of a descriptor, or for no more of them if pd is nil. It returns an errno or 0.
//
//go:wasmimport linux watch
//go:noescape
func hostWatch(fd int32, pd unsafe.Pointer) int32

// hostSetSignal sets the disposition of a signal: 0 for the default, 1 for a handler, and 2 to ignore it.
//
//go:wasmimport linux setSignal
func hostSetSignal(signal uint32, disposition int32)

// resumedAt is the time at which the host has last resumed the program.
var resumedAt int64

// dispatchEvents wakes the goroutines that wait for the host's events. It returns false if the idle timer has fired.
func dispatchEvents() bool {
	resumedAt = nanotime()
	for hasTimer := true; ; {
		var subject uintptr
		switch hostNextEvent(unsafe.Pointer(&subject)) {
		case noEvent:
			return hasTimer
		case timerEvent:
			hasTimer = false
		case callEvent:
			goready((*g)(unsafe.Pointer(subject)), 0)
		case readableEvent:
			wakePolling(subject, 'r')
		case writableEvent:
			wakePolling(subject, 'w')
		case signalEvent:
			sigsend(uint32(subject))
		}
	}
}

func wakePolling(pd uintptr, mode int32) {
	var waiting gList
	netpollAdjustWaiters(netpollready(&waiting, (*pollDesc)(unsafe.Pointer(pd)), mode))
	for !waiting.empty() {
		goready(waiting.pop(), 0)
	}
}

func netpollopen(fd uintptr, pd *pollDesc) int32 { return hostWatch(int32(fd), unsafe.Pointer(pd)) }
func netpollclose(fd uintptr) int32              { return hostWatch(int32(fd), nil) }

func sigdisable(signal uint32) { hostSetSignal(signal, 0) }
func sigenable(signal uint32)  { hostSetSignal(signal, 1) }
func sigignore(signal uint32)  { hostSetSignal(signal, 2) }
