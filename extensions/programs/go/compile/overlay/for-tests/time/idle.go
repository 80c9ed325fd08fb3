//go:build js

package time

// The runtime allocates a goroutine when the process first waits for the host. That must not happen in a test.
func init() { Sleep(Millisecond) }
