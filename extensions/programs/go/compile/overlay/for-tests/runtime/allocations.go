//go:build js

// Go's runtime allocates these values whenever the process waits for the host, as in a stall. On Linux, waiting allocates
// nothing, and tests count allocations. One of each is enough, because the host's calls never nest.

package runtime

var (
	onlyEvent   event
	eventStack  [1]*event
	onlyTimeout timeoutEvent
)
