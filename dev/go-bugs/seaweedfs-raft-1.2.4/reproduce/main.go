// Command reproduce shows a bug of seaweedfs/raft in real time, without the simulation.
//
// Usage: reproduce conflicting-logs|removed-leader
package main

import (
	"fmt"
	"log"
	"os"
	"time"

	"github.com/seaweedfs/raft"
)

var bugs = map[string]func(*cluster){"conflicting-logs": conflictingLogs, "removed-leader": removedLeader}

func main() {
	if len(os.Args) != 2 || bugs[os.Args[1]] == nil {
		log.Fatal("usage: reproduce conflicting-logs|removed-leader")
	}
	folder, err := os.MkdirTemp("", "reproduce")
	must(err)
	defer os.RemoveAll(folder)
	c := startCluster(folder)
	bugs[os.Args[1]](c)
	for _, name := range names {
		server := c.servers[name]
		entries := server.LogEntries()
		last := entries[len(entries)-1]
		fmt.Printf("%s: %s with %d peers, log ends at %d of term %d\n", name, server.State(), len(server.Peers()), last.Index(), last.Term())
	}
}

func noOp(raft.Server) raft.Command { return raft.NOPCommand{} }

// conflictingLogs leaves two of three servers connected. One has the longer log, and the other the later term.
func conflictingLogs(c *cluster) {
	deposed := c.commit(nil, noOp)
	c.isolate(deposed.Name())
	for range 10 {
		go deposed.Do(raft.NOPCommand{})
	}
	successor := c.commit(deposed, noOp)
	for deposed.State() == raft.Leader {
		time.Sleep(electionTimeout)
	}
	c.isolate(successor.Name())
	if leader := c.awaitLeader(successor); leader != nil {
		fmt.Println(leader.Name(), "is elected")
	} else {
		fmt.Println("two connected servers have no leader after 40 election timeouts")
	}
}

// removedLeader lets the leader remove itself.
func removedLeader(c *cluster) {
	removed := c.commit(nil, func(leader raft.Server) raft.Command { return &raft.DefaultLeaveCommand{Name: leader.Name()} })
	if leader := c.awaitLeader(removed); leader != nil {
		fmt.Println(leader.Name(), "is elected")
	} else if _, err := removed.Do(raft.NOPCommand{}); err == nil {
		fmt.Println("the removed server still leads and commits after 40 election timeouts")
	}
}
