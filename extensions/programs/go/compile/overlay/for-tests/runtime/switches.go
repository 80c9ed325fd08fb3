//go:build js

// This file tells the host which goroutine runs, and where it stops. Its other half is tests/test-process.ts.

package runtime

// printsStop continues the constants of hostListing.
const printsStop = printsCallers + 1

// hostGoroutineCreated reports that the running goroutine, or else a timer, has created another.
//
//go:wasmimport tests created
func hostGoroutineCreated(id float64)

//go:wasmimport tests runs
func hostGoroutineRuns(id float64)

// hostGoroutineStops returns true if the host needs the stack of the goroutine that has been running.
//
//go:wasmimport tests stops
func hostGoroutineStops(hasEnded bool) bool

var runningGoroutine guintptr

func noteRun(gp *g) {
	runningGoroutine.set(gp)
	hostGoroutineRuns(float64(gp.goid))
}

// noteStop is called before the scheduler looks for the next goroutine. It prints an entry like those of listGoroutines.
//
//go:yeswritebarrierrec
func noteStop() {
	gp := runningGoroutine.ptr()
	if gp == nil {
		return
	}
	runningGoroutine = 0
	status := readgstatus(gp) &^ _Gscan
	if !hostGoroutineStops(status == _Gdead) || isSystemGoroutine(gp, false) {
		return
	}
	beginInspection()
	hostListing(printsStop)
	print("goroutine ", gp.goid, " alive 0 ")
	if status == _Gdead {
		print("ended\n")
		if creator := findfunc(gp.gopc); creator.valid() {
			printAncestorTracebackFuncInfo(creator, gp.gopc-1)
		}
	} else {
		if status == _Gwaiting {
			print(gp.waitreason.String(), "\n")
		} else {
			print("runnable\n")
		}
		traceback(^uintptr(0), ^uintptr(0), 0, gp)
	}
	endInspection()
}
