// The tests of this package leave goroutines behind, or run after tests that do.
package leftovers

import (
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func worker(stop chan bool) { <-stop }

func verifyNoWorker(t *testing.T) {
	t.Helper()
	stacks := make([]byte, 1<<16)
	if strings.Contains(string(stacks[:runtime.Stack(stacks, true)]), "leftovers.worker(") {
		t.Error("a worker is still running")
	}
}

func TestLeakCulprit(t *testing.T) {
	go worker(make(chan bool))
	time.Sleep(time.Second)
	t.Fatal("the worker has not answered")
}

func TestLeakVictim(t *testing.T) { verifyNoWorker(t) }

var isDirty bool

func TestLeakSetter(t *testing.T) { isDirty = true }

func TestLeakOwnFailure(t *testing.T) {
	if isDirty {
		t.Error("a test that has passed has left this")
	}
}

var (
	ticks     atomic.Int64
	startOnce sync.Once
)

// afterTicks uses a clock that counts its ticks, and that all tests share.
func afterTicks(count int64) chan bool {
	startOnce.Do(func() { go countTicks() })
	done := make(chan bool)
	alarms <- alarm{ticks.Load() + count, done}
	return done
}

type alarm struct {
	at   int64
	done chan bool
}

var alarms = make(chan alarm, 1)

func countTicks() {
	var next alarm
	for range time.Tick(time.Millisecond) {
		if len(alarms) > 0 {
			next = <-alarms
		}
		if ticks.Add(1) == next.at {
			close(next.done)
		}
	}
}

func idle(jobs chan bool) { <-jobs }

func TestTickerStarts(t *testing.T) {
	go idle(nil)
	<-afterTicks(10)
}

func TestTickerSleeper(t *testing.T) { time.Sleep(5 * time.Minute) }

func TestTickerCounted(t *testing.T) { <-afterTicks(15_000) }

func TestTickerHangs(t *testing.T) { <-make(chan bool) }

func TestSometimesHangs(t *testing.T) {
	go idle(nil)
	if runtime.NumCPU() > 1 {
		<-make(chan bool)
	}
	time.Sleep(time.Second)
}

func firstAhead(next time.Time) time.Time {
	for next.Before(time.Now()) {
		next = time.Time{}
	}
	return next
}

func TestLoopWithCalls(t *testing.T) { firstAhead(time.Time{}) }

func TestLoopWithoutCalls(t *testing.T) {
	for {
	}
}

var kept []byte

func TestLoopThatAllocates(t *testing.T) {
	for {
		kept = make([]byte, 1<<12)
	}
}
