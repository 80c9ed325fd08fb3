// This program measures etcd-io/raft under a load of proposals on a simulated network, and checks nothing.
// Its only argument is the load as JSON, and it prints the totals of its runs as JSON.
package main

import (
	"encoding/json"
	"log"
	"os"
	"runtime"
	"syscall"
	"time"
)

// A load describes the cluster, its network and its proposals. All times are in microseconds.
type load struct {
	Nodes             int
	ProposeEvery      int64 // 0 means that there are no proposals
	Keys              int
	WarmUp            int64
	Duration          int64
	Latency           [2]int64
	HeartbeatInterval int64
	ElectionTimeout   int64
	SnapshotThreshold uint64
	TrailingLogs      uint64
	MaxInflight       int
	CPUMicros         int64 // the CPU time after which no further run starts
}

// totals covers the runs after their warm-up.
type totals struct {
	Messages      int64 `json:"messages"`
	VirtualMicros int64 `json:"virtualMicros"`
	CPUMicros     int64 `json:"cpuMicros"`
}

func main() {
	// Lockstep's simulator also runs on one thread.
	runtime.GOMAXPROCS(1)
	var settings load
	if len(os.Args) != 2 {
		log.Fatal("expected the load as the only argument")
	}
	must(json.Unmarshal([]byte(os.Args[1]), &settings))
	var sum totals
	for seed := uint64(1); sum.CPUMicros < settings.CPUMicros; seed++ {
		c := newCluster(settings, seed)
		c.runUntil(settings.WarmUp)
		messages, start := c.delivered, cpuMicros()
		c.runUntil(settings.Duration)
		sum.CPUMicros += cpuMicros() - start
		sum.Messages += c.delivered - messages
		sum.VirtualMicros += settings.Duration - settings.WarmUp
		if applied := c.leader().commands; applied*100 < c.proposed*99 {
			log.Fatalf("the cluster applied %d of %d proposals", applied, c.proposed)
		}
	}
	must(json.NewEncoder(os.Stdout).Encode(sum))
}

func cpuMicros() int64 {
	var usage syscall.Rusage
	must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano()).Microseconds()
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
