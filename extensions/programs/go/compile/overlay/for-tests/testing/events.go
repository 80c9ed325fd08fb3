//go:build js

// This file tells the host which tests there are and what they do, because a test can print anything. Its other half is
// tests/test-process.ts.

package testing

import (
	"os"
	"strings"
	"time"
)

const (
	testBegins = iota
	testPauses
	testContinues
	testFails // the message printed last is that of the failure
	testPassed
	testFailed
	testSkipped
	testExcluded // the patterns have selected none of its subtests
)

// hostTestExists names a test of the binary, and says whether -test.list selects it.
//
//go:wasmimport tests exists
//go:noescape
func hostTestExists(name string, isListed bool)

// hostTestEvent reports one of the constants above. It returns false if the binary has no such test.
//
//go:wasmimport tests event
//go:noescape
func hostTestEvent(name string, event int32) bool

// hostTestsEnd reports that M.Run has run all selected tests.
//
//go:wasmimport tests end
func hostTestsEnd()

// hostCountsAllocations reports that AllocsPerRun begins or ends.
//
//go:wasmimport tests countsAllocations
func hostCountsAllocations(begins bool)

var (
	hasAnnounced bool
	runningMain  *M
)

// announceTests is called before TestMain, which may never run them.
func announceTests(deps testDeps, tests []InternalTest, fuzzTargets []InternalFuzzTarget, examples []InternalExample) {
	if hasAnnounced {
		return
	}
	hasAnnounced = true
	announce := func(name string) {
		isListed := false
		if pattern, isListing := strings.CutPrefix(firstArgument, "-test.list="); isListing {
			isListed, _ = deps.MatchString(pattern, name)
		}
		hostTestExists(name, isListed)
	}
	for _, each := range tests {
		announce(each.Name)
	}
	for _, each := range fuzzTargets {
		announce(each.Name)
	}
	for _, each := range examples {
		announce(each.Name)
	}
}

// firstArgument selects the tests. It is read before the package under test can change os.Args.
var firstArgument = os.Args[1]

// notify reports an event of a test, unless that is a subtest.
func notify(c *common, event int32) bool {
	return c.level == 1 && !c.isSynctest && hostTestEvent(c.name, event)
}

// notifyRunning reports that a test begins or continues, and gives it the whole timeout.
func notifyRunning(c *common, state *testState, event int32) {
	if notify(c, event) && restartAlarm() {
		state.deadline = time.Now().Add(*timeout)
	}
}

func restartAlarm() bool {
	if runningMain == nil || runningMain.timer == nil {
		return false
	}
	runningMain.timer.Reset(*timeout)
	return true
}

func notifyEnd(c *common) {
	switch {
	case c.failed:
		notify(c, testFailed)
	case c.skipped:
		notify(c, testSkipped)
	case c.level == 1 && c.hasSub.Load() && !c.ran:
		notify(c, testExcluded)
	default:
		notify(c, testPassed)
	}
}

// notifyExampleEnd leaves an example that panics running, like a test.
func notifyExampleEnd(name string, hasPassed, hasFinished bool) {
	if hasPassed {
		hostTestEvent(name, testPassed)
	} else if hasFinished {
		hostTestEvent(name, testFailed)
	}
}
