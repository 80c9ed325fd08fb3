//go:build js

// This file passes the system calls of Linux to the host, whose half is linux/system-calls.ts.

package runtime

import (
	"internal/runtime/sys"
	"unsafe"
)

// hostSystemCall starts a call. A frame holds its number and six arguments, and the host replaces the number with
// the result or a negated errno. If the call has not ended, the host returns true, and later sends callEvent.
//
//go:wasmimport linux call
//go:noescape
func hostSystemCall(frame, goroutine unsafe.Pointer) bool

// systemCall takes pointers as numbers, and they may point into the stack. So the stack must not move until the call
// has ended: nothing here may grow it, and the collector must not shrink it.
//
//go:linkname systemCall
//go:nosplit
func systemCall(number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2, errno uintptr) {
	frame := [...]uintptr{number, a1, a2, a3, a4, a5, a6}
	gp := getg()
	if hostWantsCallers(number) {
		pc, sp := sys.GetCallerPC(), sys.GetCallerSP()
		systemstack(func() { reportCallers(pc, sp, gp) })
	}
	if hostSystemCall(unsafe.Pointer(&frame), unsafe.Pointer(gp)) {
		// This flag is what keeps the collector from shrinking the stack of a parked goroutine.
		gp.parkingOnChan.Store(true)
		gp.waitreason = waitReasonIOWait
		gp.m.waitunlockf = nil
		mcall(park_m)
		gp.parkingOnChan.Store(false)
	}
	if int64(frame[0]) < 0 {
		return ^uintptr(0), 0, -frame[0]
	}
	return frame[0], 0, 0
}

// noSystemCallTransition replaces entersyscall and exitsyscall: there is no other thread to take the processor.
//
//go:linkname noSystemCallTransition
//go:nosplit
func noSystemCallTransition() {}

// Linux has the remaining functions in assembly, or in files of the runtime that are not compiled.

//go:linkname rawSyscallNoError syscall.rawSyscallNoError
//go:nosplit
func rawSyscallNoError(number, a1, a2, a3 uintptr) (r1, r2 uintptr) {
	r1, r2, _ = systemCall(number, a1, a2, a3, 0, 0, 0)
	return r1, r2
}

//go:linkname rawVforkSyscall syscall.rawVforkSyscall
//go:nosplit
func rawVforkSyscall(number, a1, a2, a3 uintptr) (r1, errno uintptr) {
	r1, _, errno = systemCall(number, a1, a2, a3, 0, 0, 0)
	return r1, errno
}

//go:linkname doAllThreadsSyscall syscall.runtime_doAllThreadsSyscall
//go:nosplit
func doAllThreadsSyscall(number, a1, a2, a3, a4, a5, a6 uintptr) (r1, r2, errno uintptr) {
	r1, r2, errno = systemCall(number, a1, a2, a3, a4, a5, a6)
	return r1, r2, errno
}

//go:linkname fcntl
func fcntl(fd, command, argument int32) (result, errno int32) {
	const number = 25
	r1, _, e := systemCall(number, uintptr(fd), uintptr(command), uintptr(argument), 0, 0, 0)
	return int32(r1), int32(e)
}

//go:linkname ignoreSIGSYS os.ignoreSIGSYS
func ignoreSIGSYS() {}

//go:linkname restoreSIGSYS os.restoreSIGSYS
func restoreSIGSYS() {}
