package main

import (
	"log"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/seaweedfs/raft"
)

const electionTimeout = 300 * time.Millisecond

var names = []string{"a", "b", "c"}

// cluster has three servers, and is their transport. It can cut one of them off.
type cluster struct {
	// Servers without a state machine send no snapshots, so those methods are left out.
	raft.Transporter
	servers map[string]raft.Server
	mutex   sync.Mutex
	cutOff  string
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func startCluster(folder string) *cluster {
	c := &cluster{servers: map[string]raft.Server{}}
	for _, name := range names {
		path := filepath.Join(folder, name)
		must(os.Mkdir(path, 0o700))
		server, err := raft.NewServer(name, path, c, nil, nil, name)
		must(err)
		server.SetElectionTimeout(electionTimeout)
		for _, peer := range names {
			must(server.AddPeer(peer, peer))
		}
		must(server.Start())
		c.servers[name] = server
	}
	_, err := c.servers["a"].Do(&raft.DefaultJoinCommand{Name: "a"})
	must(err)
	return c
}

// isolate cuts a server off, and reconnects the one that was cut off before.
func (c *cluster) isolate(name string) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.cutOff = name
}

func (c *cluster) connects(from raft.Server, to *raft.Peer) bool {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	return c.cutOff != from.Name() && c.cutOff != to.Name
}

func (c *cluster) SendVoteRequest(from raft.Server, to *raft.Peer, request *raft.RequestVoteRequest) *raft.RequestVoteResponse {
	if !c.connects(from, to) {
		return nil
	}
	return c.servers[to.Name].RequestVote(request)
}

func (c *cluster) SendAppendEntriesRequest(from raft.Server, to *raft.Peer, request *raft.AppendEntriesRequest) *raft.AppendEntriesResponse {
	if !c.connects(from, to) {
		return nil
	}
	return c.servers[to.Name].AppendEntries(request)
}

// awaitLeader waits up to 40 election timeouts for a leader other than the excluded server, or returns nil.
func (c *cluster) awaitLeader(excluded raft.Server) raft.Server {
	for end := time.Now().Add(40 * electionTimeout); time.Now().Before(end); time.Sleep(10 * time.Millisecond) {
		for _, server := range c.servers {
			if server != excluded && server.State() == raft.Leader {
				return server
			}
		}
	}
	return nil
}

// commit returns the leader, other than the excluded server, that has committed a command.
func (c *cluster) commit(excluded raft.Server, commandFor func(leader raft.Server) raft.Command) raft.Server {
	for {
		leader := c.awaitLeader(excluded)
		if leader == nil {
			log.Fatal("the set-up has failed: there is no leader")
		}
		if _, err := leader.Do(commandFor(leader)); err == nil {
			return leader
		}
	}
}
