// The tests of this package have the same results here as with go test on several processors.
package together

import (
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

func TestWorkers(t *testing.T) {
	var inside, most atomic.Int32
	var group sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		group.Go(func() {
			if inside.Add(1) > 1 {
				most.Add(1)
			}
			time.Sleep(100 * time.Millisecond)
			inside.Add(-1)
		})
	}
	group.Wait()
	if most.Load() > 0 {
		t.Errorf("%d workers have met", runtime.GOMAXPROCS(0))
	}
}

func TestSetProcessors(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(5))
	if count := runtime.GOMAXPROCS(0); count != 5 {
		t.Errorf("there are %d processors", count)
	}
}

var region atomic.Value

func TestSetRegion(t *testing.T) { region.Store("north") }

func TestNoRegion(t *testing.T) {
	if left := region.Load(); left != nil {
		t.Errorf("the region is %v", left)
	}
}

var users atomic.Int32

func use() (isShared bool) {
	users.Add(1)
	time.Sleep(100 * time.Millisecond)
	return users.Load() > 1
}

func TestTolerantUser(t *testing.T) {
	t.Parallel()
	use()
}

func TestExclusiveUser(t *testing.T) {
	t.Parallel()
	if use() {
		t.Error("another test is using it")
	}
}

// TestMain is an ordinary test if it takes a T.
func TestMain(t *testing.T) { t.Error("this is a test") }

func FuzzSeeds(f *testing.F) {
	f.Add(1)
	f.Fuzz(func(t *testing.T, number int) { t.Error("the seed is", number) })
}

func Example() {
	// Output: missing
}
