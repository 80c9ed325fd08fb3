//go:build js

package runtime

// runqget takes a random runnable goroutine, where Go would take the oldest. The runtime's random numbers
// come from the seed.
func runqget(pp *p) (gp *g, inheritTime bool) {
	if count := pp.runqtail - pp.runqhead; count > 1 {
		size := uint32(len(pp.runq))
		first, chosen := pp.runqhead%size, (pp.runqhead+cheaprandn(count))%size
		pp.runq[first], pp.runq[chosen] = pp.runq[chosen], pp.runq[first]
	}
	return runqgetInOrder(pp)
}
