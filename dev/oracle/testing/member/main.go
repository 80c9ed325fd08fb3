// Command member is one member of a hashicorp/raft cluster, with its log in memory. Its transport and its default
// timeouts are those of an OpenZiti controller. It prints each change of its role or its leader as a line of JSON.
//
// Usage: member [FLAG...] SELF MEMBER...
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"net"
	"time"

	"github.com/hashicorp/raft"
)

const port = ":7000"

func main() {
	config := raft.DefaultConfig()
	flag.DurationVar(&config.HeartbeatTimeout, "heartbeatTimeout", 3*time.Second, "")
	flag.DurationVar(&config.ElectionTimeout, "electionTimeout", 5*time.Second, "")
	flag.DurationVar(&config.LeaderLeaseTimeout, "leaderLeaseTimeout", 3*time.Second, "")
	flag.DurationVar(&config.CommitTimeout, "commitTimeout", 50*time.Millisecond, "")
	flag.IntVar(&config.MaxAppendEntries, "maxAppendEntries", 64, "")
	hangAfter := flag.Duration("hangAfter", 0, "after this time, a leader starts a write that its disk never finishes")
	flag.Parse()
	config.LocalID = raft.ServerID(flag.Arg(0))
	config.LogOutput = io.Discard
	config.LogLevel = "OFF"

	if err := raft.ValidateConfig(config); err != nil {
		fmt.Printf("{\"refused\":%q}\n", err)
		select {}
	}
	node, err := start(config, flag.Args()[1:])
	if err != nil {
		log.Fatal(err)
	}
	if *hangAfter > 0 {
		time.Sleep(*hangAfter)
		node.Apply(nil, 0)
	}
	select {}
}

func start(config *raft.Config, members []string) (*raft.Raft, error) {
	address, err := net.ResolveTCPAddr("tcp", string(config.LocalID)+port)
	if err != nil {
		return nil, err
	}
	transport, err := raft.NewTCPTransport(port, address, 3, 10*time.Second, io.Discard)
	if err != nil {
		return nil, err
	}
	var initial raft.Configuration
	for _, name := range members {
		initial.Servers = append(initial.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name + port)})
	}
	store, snapshots := hangingStore{raft.NewInmemStore()}, raft.NewInmemSnapshotStore()
	if err := raft.BootstrapCluster(config, store, store, snapshots, transport, initial); err != nil {
		return nil, err
	}
	node, err := raft.NewRaft(config, &raft.MockFSM{}, store, store, snapshots, transport)
	if err != nil {
		return nil, err
	}
	// The filter of an observer runs at the moment of the change, while a channel would be read later.
	node.RegisterObserver(raft.NewObserver(nil, false, func(observation *raft.Observation) bool {
		switch change := observation.Data.(type) {
		case raft.RaftState:
			fmt.Printf("{\"leads\":%t}\n", change == raft.Leader)
		case raft.LeaderObservation:
			fmt.Printf("{\"knowsLeader\":%t}\n", change.LeaderID != "")
		}
		return false
	}))
	return node, nil
}

// hangingStore stores Raft's own entries at once, and blocks forever on a command.
type hangingStore struct{ *raft.InmemStore }

func (s hangingStore) StoreLogs(entries []*raft.Log) error {
	if entries[0].Type == raft.LogCommand {
		fmt.Println(`{"hung":true}`)
		select {}
	}
	return s.InmemStore.StoreLogs(entries)
}
