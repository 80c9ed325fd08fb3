//go:build js

// This file switches goroutines, in place of the preemption that WebAssembly lacks. The host decides how: its half is
// process/scheduler.ts. The runtime's random numbers come from the seed.

package runtime

import "unsafe"

const never = 1 << 62

// steering is shared with the host, which relies on the order of its fields.
var steering = struct {
	untilDecision int64 // the points that remain until hostDecide is called
	switchPeriod  int64 // the mean number of points between two switches, or 0 to switch by priorities
	demotes       int64 // 1 if the last decision has given its goroutine the lowest priority
	untilSwitch   int64
	redraws       int64 // 1 if a random switch gives its goroutine a new priority, and lets the priorities decide
	skipsGosched  int64 // 1 if half of the calls of Gosched return at once
}{untilDecision: never, switchPeriod: never, untilSwitch: never}

// lowestPriority is below that of every other goroutine. Drawn priorities are positive.
var lowestPriority int32

// hostDecide fills in steering. If it returns true, the goroutine must pause until the host sends callEvent.
//
//go:wasmimport process decide
//go:noescape
func hostDecide(steering, goroutine unsafe.Pointer) bool

// hostAwaitsPause returns true if another goroutine pauses. The caller must then wait until the host sends callEvent.
//
//go:wasmimport process awaitsPause
//go:noescape
func hostAwaitsPause(goroutine unsafe.Pointer) bool

func init() { steering.untilDecision, steering.untilSwitch = 0, 0 }

// schedulingPoint is called at each operation with which goroutines synchronize.
//
//go:linkname schedulingPoint
func schedulingPoint() {
	steering.untilDecision--
	steering.untilSwitch--
	if steering.untilDecision <= 0 || steering.untilSwitch <= 0 {
		actAtPoint()
	}
}

// pointOfGosched waits for another goroutine's pause, or else counts as many points, because a switch takes that much
// longer than an atomic operation. It returns true if the caller continues, as it would with an idle processor.
//
//go:yeswritebarrierrec
func pointOfGosched() bool {
	if gp := getg(); canSwitch(gp) && hostAwaitsPause(unsafe.Pointer(gp)) {
		gopark(nil, nil, waitReasonPreempted, traceBlockPreempted, 1)
		return false
	}
	steering.untilDecision -= 31
	schedulingPoint()
	return steering.skipsGosched != 0 && cheaprandn(2) == 0
}

func canSwitch(gp *g) bool { return gp == gp.m.curg && canPreemptM(gp.m) && panicking.Load() == 0 }

//go:yeswritebarrierrec
func actAtPoint() {
	gp := getg()
	if !canSwitch(gp) {
		return
	}
	if steering.untilDecision <= 0 {
		pauses := hostDecide(unsafe.Pointer(&steering), unsafe.Pointer(gp))
		if steering.demotes != 0 {
			lowestPriority--
			gp.priority, steering.untilSwitch = lowestPriority, 0
		}
		if pauses {
			gopark(nil, nil, waitReasonPreempted, traceBlockPreempted, 1)
			return
		}
	}
	if steering.untilSwitch > 0 {
		return
	}
	steering.untilSwitch = never
	if steering.switchPeriod != 0 {
		steering.untilSwitch = 1 + int64(cheaprandn(uint32(2*steering.switchPeriod-1)))
		gp.priority = 0
	}
	pp := gp.m.p.ptr()
	if pp.runqhead == pp.runqtail {
		return
	}
	if !usesPriorities() || priorityOf(pp.runq[mostUrgent(pp)].ptr()) > priorityOf(gp) {
		mcall(goyield_m)
	}
}

func usesPriorities() bool { return steering.switchPeriod == 0 || steering.redraws != 0 }

// becameRunnable makes the next point compare the priorities again.
func becameRunnable() {
	if steering.switchPeriod == 0 {
		steering.untilSwitch = 0
	}
}

// priorityOf draws a goroutine's priority at its first use.
func priorityOf(gp *g) int32 {
	if gp.priority == 0 {
		gp.priority = 1 + int32(cheaprandn(1<<30))
	}
	return gp.priority
}

// mostUrgent returns the position of the goroutine with the highest priority in a queue that is not empty.
func mostUrgent(pp *p) uint32 {
	size := uint32(len(pp.runq))
	best := pp.runqhead % size
	for at := pp.runqhead + 1; at != pp.runqtail; at++ {
		if priorityOf(pp.runq[at%size].ptr()) > priorityOf(pp.runq[best].ptr()) {
			best = at % size
		}
	}
	return best
}

// runqget takes a random runnable goroutine or the most urgent one, where Go would take the oldest.
func runqget(pp *p) (gp *g, inheritTime bool) {
	if count := pp.runqtail - pp.runqhead; count > 1 {
		size := uint32(len(pp.runq))
		first, chosen := pp.runqhead%size, (pp.runqhead+cheaprandn(count))%size
		if usesPriorities() {
			chosen = mostUrgent(pp)
		}
		pp.runq[first], pp.runq[chosen] = pp.runq[chosen], pp.runq[first]
	}
	return runqgetInOrder(pp)
}
