//go:build js

// This file lets the host see what a program waits for. Its other half is process/inspection.ts.

package runtime

import "unsafe"

// hostLayout says where the host finds the end of the heap, the timers, and the fields of a timer.
//
//go:wasmimport process layout
//go:noescape
func hostLayout(heapEnd, timers unsafe.Pointer, when, period, state uintptr, stoppedBit uint32)

// hostTimerSet reports the delay of a timer, so that faults can be tuned to the program's timeouts.
//
//go:wasmimport process timerSet
func hostTimerSet(nanoseconds float64)

// hostIsInspecting reports whether the host has resumed the program only for a list of its goroutines.
//
//go:wasmimport process isInspecting
func hostIsInspecting() bool

// hostListing is called with true before the list of goroutines is printed, and with false after it.
//
//go:wasmimport process listing
func hostListing(isBeginning bool)

func init() {
	var t timer
	timers := unsafe.Pointer(&allp[0].timers.heap)
	hostLayout(unsafe.Pointer(&bloc), timers, unsafe.Offsetof(t.when), unsafe.Offsetof(t.period), unsafe.Offsetof(t.state), uint32(timerZombie))
	resumedAt = nanotime()
}

// listGoroutines prints each waiting goroutine, and the nanoseconds for which it has waited. It must run on the
// system stack. It allocates nothing and draws no random number, so the program can continue as if it had not run.
func listGoroutines() {
	hostListing(true)
	now := nanotime()
	forEachGRace(func(gp *g) {
		if readgstatus(gp)&^_Gscan != _Gwaiting || isSystemGoroutine(gp, false) || gp.waitreason == waitReasonZero {
			return
		}
		print("\nwaiting ", now-gp.waitsince, " ", gp.waitreason.String(), "\n")
		traceback(^uintptr(0), ^uintptr(0), 0, gp)
	})
	hostListing(false)
}
