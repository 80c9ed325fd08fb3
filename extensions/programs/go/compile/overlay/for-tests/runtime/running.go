//go:build js

// This file shows the host where a goroutine is that never stops. Its other half is process/go-process.ts.

package runtime

import "internal/abi"

// printsRunning continues the constants of hostListing.
const printsRunning = printsStop + 1

// firstFunction is the upper half of the program counters of a module's first function, as the linker numbers them.
const firstFunction = 0x1000

// interrupted has the arguments of printRunning, which must not allocate or grow the stack.
var interrupted struct {
	entry, sp uintptr
	gp        *g
}

// printRunning prints the stack of the running goroutine. The host calls it on top of the code that it has interrupted, and
// gives the index of that function, without the imports, and the stack pointer.
//
//go:wasmexport printRunning
//go:nosplit
func printRunning(function, sp uint32) {
	interrupted.entry, interrupted.sp, interrupted.gp = uintptr(firstFunction+function)<<16, uintptr(sp), getg()
	systemstack(printInterrupted)
}

func printInterrupted() {
	gp := getg().m.curg
	if gp == nil {
		return
	}
	beginInspection()
	hostListing(printsRunning)
	if gp != interrupted.gp {
		// The runtime is working for the goroutine, and has saved its position.
		traceback(^uintptr(0), ^uintptr(0), 0, gp)
	} else if pc := interruptedPC(gp); pc != 0 {
		traceback(pc, interrupted.sp, 0, gp)
	}
	endInspection()
}

// interruptedPC returns a program counter at the start of the interrupted function from which the stack can be unwound, or 0.
// WebAssembly does not show the real one. The function has usually allocated its frame, but it may be about to.
func interruptedPC(gp *g) uintptr {
	entry := interrupted.entry
	f := findfunc(entry)
	if !f.valid() {
		return 0
	}
	if size := funcMaxSPDelta(f); size > 0 {
		pc := entry
		for funcspdelta(f, pc) != size {
			pc++
		}
		if unwindsFully(pc, gp) {
			return pc
		}
	}
	if unwindsFully(entry, gp) {
		return entry
	}
	return 0
}

func unwindsFully(pc uintptr, gp *g) bool {
	var u unwinder
	for u.initAt(pc, interrupted.sp, 0, gp, unwindSilentErrors); u.valid() && u.frame.sp < gp.stack.hi; u.next() {
		if u.frame.fn.funcID == abi.FuncID_goexit {
			return true
		}
	}
	return false
}
