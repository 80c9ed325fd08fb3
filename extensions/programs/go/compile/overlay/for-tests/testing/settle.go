//go:build js

package testing

import (
	"runtime"
	"time"
)

// settleTime is longer than a few stalls.
const settleTime = 30 * time.Millisecond

// settle is deferred by M.Run. It lets goroutines that are about to end do so before a TestMain looks for leaks.
// Natively they have the time of the later tests, but here any test can be the last.
func settle() {
	if caller, _, _, _ := runtime.Caller(2); runtime.FuncForPC(caller).Name() != "main.main" {
		time.Sleep(settleTime)
	}
}
