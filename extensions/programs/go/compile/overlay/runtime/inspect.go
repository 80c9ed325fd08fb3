//go:build js

// This file lets the host see what a program does and waits for. Its other half is process/inspection.ts.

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

// hostListing says what the runtime prints from now on: one of the constants below.
//
//go:wasmimport process listing
func hostListing(subject int32)

const (
	printsOutput = iota
	printsGoroutines
	printsCallers
)

// hostWantsCallers reports whether the trace needs the stack of a system call.
//
//go:wasmimport process wantsCallers
func hostWantsCallers(number uintptr) bool

// hostCallers takes the program counters of that stack. It returns true if it has yet to learn their names.
//
//go:wasmimport process callers
//go:noescape
func hostCallers(counters unsafe.Pointer, count int32) bool

func init() {
	var t timer
	timers := unsafe.Pointer(&allp[0].timers.heap)
	hostLayout(unsafe.Pointer(&bloc), timers, unsafe.Offsetof(t.when), unsafe.Offsetof(t.period), unsafe.Offsetof(t.state), uint32(timerZombie))
	resumedAt = nanotime()
}

// beginInspection and endInspection enclose code on the system stack, after which the program continues as if it had
// not run. That code must not allocate. The cache of program counters is bypassed, because it draws random numbers.
func beginInspection() { getg().m.pcvalueCache.inUse++ }
func endInspection()   { getg().m.pcvalueCache.inUse--; hostListing(printsOutput) }

// listGoroutines prints the number of pending timers, and each goroutine that does not run.
func listGoroutines() {
	beginInspection()
	hostListing(printsGoroutines)
	print("timers ", pendingTimers(), "\n")
	now := nanotime()
	forEachGRace(func(gp *g) {
		status := readgstatus(gp) &^ _Gscan
		switch {
		case isSystemGoroutine(gp, false):
			return
		case status == _Grunnable:
			print("\ngoroutine ", gp.goid, " alive 0 runnable\n")
		case status == _Gwaiting && gp.waitreason != waitReasonZero:
			print("\ngoroutine ", gp.goid, " alive ", now-gp.waitsince, " ", gp.waitreason.String(), "\n")
		case status == _Gleaked:
			print("\ngoroutine ", gp.goid, " leaked ", now-gp.waitsince, " ", gp.waitreason.String(), "\n")
		default:
			return
		}
		traceback(^uintptr(0), ^uintptr(0), 0, gp)
		if status != _Grunnable {
			printHolders(gp)
		}
	})
	endInspection()
}

func pendingTimers() (count int) {
	for _, each := range allp[0].timers.heap {
		if t := each.timer; t.state&timerZombie == 0 && t.when > 0 && t != scavenger.timer {
			count++
		}
	}
	return count
}

var callerCounters [48]uintptr

// reportCallers gives the host the stack of the running goroutine.
func reportCallers(pc, sp uintptr, gp *g) {
	beginInspection()
	var u unwinder
	u.initAt(pc, sp, 0, gp, unwindSilentErrors)
	count := tracebackPCs(&u, 0, callerCounters[:])
	if hostCallers(unsafe.Pointer(&callerCounters), int32(count)) {
		hostListing(printsCallers)
		traceback(pc, sp, 0, gp)
	}
	endInspection()
}
