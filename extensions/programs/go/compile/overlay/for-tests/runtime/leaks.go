//go:build js

// This file delays the exit of a test binary while the host watches for leaks. Its other half is tests/leak-watch.ts.

package runtime

// hostLeakWait returns the nanoseconds until the host needs another list of the goroutines, or 0 if it needs none.
//
//go:wasmimport tests leakWait
func hostLeakWait(exitCode int32) float64

// hostWantsWaits reports whether the host needs the goroutines that still wait at the exit.
//
//go:wasmimport tests wantsWaits
func hostWantsWaits() bool

// watchLeaks is called before the exit. Go's collector marks the goroutines that nothing can wake.
func watchLeaks(exitCode int) {
	if hostWantsWaits() {
		systemstack(listGoroutines)
	}
	for wait := hostLeakWait(int32(exitCode)); wait > 0; wait = hostLeakWait(int32(exitCode)) {
		timeSleep(int64(wait))
		goroutineLeakGC()
		systemstack(listGoroutines)
	}
}
