//go:build js

package sync

import _ "unsafe"

//go:linkname schedulingPoint runtime.schedulingPoint
func schedulingPoint()

//go:linkname noteHeld runtime.noteHeld
//go:noescape
func noteHeld(lock *Mutex, pc uintptr, isShared bool)

//go:linkname noteReleased runtime.noteReleased
//go:noescape
func noteReleased(lock *Mutex, isShared bool)

func noteIfHeld(isHeld bool, lock *Mutex, pc uintptr) bool {
	if isHeld {
		noteHeld(lock, pc, false)
	}
	return isHeld
}
