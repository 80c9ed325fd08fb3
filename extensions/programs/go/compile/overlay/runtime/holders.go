//go:build js

// This file records which goroutines hold the locks of package sync, for reports of deadlocks.

package runtime

import "unsafe"

// A hold names its lock by a number, because a pointer would keep the collector from proving a leak.
type hold struct {
	lock      uintptr
	pc        uintptr
	goroutine uint64
	isShared  bool
}

// The first holdCount of holds are the locks that are held, the oldest first. Beyond the limit, it is forgotten.
var (
	holds     [128]hold
	holdCount int
)

//go:linkname noteHeld
func noteHeld(lock unsafe.Pointer, pc uintptr, isShared bool) {
	if holdCount == len(holds) {
		forgetHold(0)
	}
	holds[holdCount] = hold{uintptr(lock), pc, getg().goid, isShared}
	holdCount++
}

// noteReleased forgets the caller's own hold, or else another's: any goroutine may release a lock.
//
//go:linkname noteReleased
func noteReleased(lock unsafe.Pointer, isShared bool) {
	found := -1
	for at := holdCount - 1; at >= 0; at-- {
		if h := &holds[at]; h.lock == uintptr(lock) && h.isShared == isShared {
			found = at
			if !isShared || h.goroutine == getg().goid {
				break
			}
		}
	}
	if found >= 0 {
		forgetHold(found)
	}
}

func forgetHold(at int) {
	for holdCount--; at < holdCount; at++ {
		holds[at] = holds[at+1]
	}
}

// printHolders prints where the lock has been taken for which a goroutine waits, if it waits for one.
func printHolders(gp *g) {
	// A goroutine waits on one of the semaphores inside the lock.
	var offset uintptr
	switch gp.waitreason {
	case waitReasonSyncMutexLock:
		offset = 4
	case waitReasonSyncRWMutexLock:
		offset = 8
	case waitReasonSyncRWMutexRLock:
		offset = 12
	}
	if offset == 0 || gp.waiting == nil {
		return
	}
	for _, h := range holds[:holdCount] {
		// A writer that waits for readers already excludes the other writers.
		isOwn := gp.waitreason == waitReasonSyncRWMutexLock && !h.isShared
		if h.lock == gp.waiting.elem.uintptr()-offset && !isOwn {
			print("held by ", h.goroutine, "\n")
			printAncestorTracebackFuncInfo(findfunc(h.pc), h.pc-1)
		}
	}
}
