// Command noleader shows without Lockstep that three connected voters can stay leaderless after two removals that never
// commit. It uses the library's in-memory transport.
package main

import (
	"fmt"
	"io"
	"log"
	"time"

	"github.com/hashicorp/raft"
)

const (
	timeout     = 500 * time.Millisecond
	maxTimeouts = 40
)

var (
	names      = [3]raft.ServerID{"a", "b", "c"}
	nodes      [3]*raft.Raft
	transports [3]*raft.InmemTransport
)

func main() {
	start()
	first := awaitLeader(0, 1, 2)
	if first < 0 {
		log.Fatal("the new cluster has elected no leader")
	}
	second, third := (first+1)%3, (first+2)%3

	// The third member misses an entry, so only the second can succeed the leader.
	cut(first, third)
	check(nodes[first].Barrier(0).Error())
	cut(first, second)
	remove(first, second)
	if awaitLeader(second) < 0 {
		log.Fatal("the majority has elected no leader")
	}
	remove(second, third)

	// A deposed leader still makes the attempt to replicate for which it was backing off.
	time.Sleep(6 * timeout)
	connectAll()
	if leader := awaitLeader(0, 1, 2); leader >= 0 {
		fmt.Println("the cluster has recovered, and its leader is", names[leader])
		return
	}
	fmt.Println("no leader after", maxTimeouts, "election timeouts")
	for i, node := range nodes {
		fmt.Println(names[i], node.State(), node.GetConfiguration().Configuration().Servers)
	}
}

func start() {
	var voters []raft.Server
	for i, name := range names {
		_, transports[i] = raft.NewInmemTransport(raft.ServerAddress(name))
		voters = append(voters, raft.Server{ID: name, Address: raft.ServerAddress(name)})
	}
	connectAll()
	for i, name := range names {
		config := raft.DefaultConfig()
		config.LocalID = name
		config.LogOutput = io.Discard
		config.HeartbeatTimeout = timeout
		config.ElectionTimeout = timeout
		logs, snapshots := raft.NewInmemStore(), raft.NewDiscardSnapshotStore()
		check(raft.BootstrapCluster(config, logs, logs, snapshots, transports[i], raft.Configuration{Servers: voters}))
		var err error
		nodes[i], err = raft.NewRaft(config, &raft.MockFSM{}, logs, logs, snapshots, transports[i])
		check(err)
	}
}

// awaitLeader returns the first of the candidates that commits an entry, or -1.
func awaitLeader(candidates ...int) int {
	for range 2 * maxTimeouts {
		time.Sleep(timeout / 2)
		for _, i := range candidates {
			if nodes[i].Barrier(0).Error() == nil {
				return i
			}
		}
	}
	return -1
}

func remove(leader, member int) {
	err := nodes[leader].RemoveServer(names[member], 0, 0).Error()
	fmt.Printf("%s removes %s: %v\n", names[leader], names[member], err)
}

func cut(i, j int) {
	transports[i].Disconnect(transports[j].LocalAddr())
	transports[j].Disconnect(transports[i].LocalAddr())
}

func connectAll() {
	for i, transport := range transports {
		for _, peer := range transports[:i] {
			transport.Connect(peer.LocalAddr(), peer)
			peer.Connect(transport.LocalAddr(), transport)
		}
	}
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
