// Command store is a key-value store on hashicorp/raft and raft-boltdb. It knows nothing of the simulation.
//
// Usage: store [-fast-path=false] SELF MEMBER...
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"log"
	"net"
	"net/http"
	"os"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

const raftPort = ":7000"

func main() {
	fastPath := flag.Bool("fast-path", true, "handle heartbeats outside the main loop, as the library does by default")
	flag.Parse()
	if flag.NArg() < 2 {
		log.Fatal("usage: store [-fast-path=false] SELF MEMBER...")
	}
	node, err := startRaft(flag.Arg(0), flag.Args()[1:], *fastPath)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(":8080", handler(node)))
}

// report prints fields as one line of JSON. The test's option `consensus` reads them.
func report(fields map[string]any) {
	if err := json.NewEncoder(os.Stdout).Encode(fields); err != nil {
		log.Fatal(err)
	}
}

func startRaft(self string, members []string, fastPath bool) (*raft.Raft, error) {
	config := raft.DefaultConfig()
	config.LocalID = raft.ServerID(self)
	config.LogLevel = "INFO"
	// These are the timeouts of an OpenZiti controller.
	config.HeartbeatTimeout = 3 * time.Second
	config.ElectionTimeout = 5 * time.Second
	config.LeaderLeaseTimeout = 3 * time.Second
	// By default, an idle leader repeats its commit index every 50 ms, which would be most of a run's cost.
	config.CommitTimeout = 500 * time.Millisecond
	// Snapshots come early, so that a short run has some.
	config.SnapshotInterval = 5 * time.Second
	config.SnapshotThreshold = 8
	config.TrailingLogs = 8

	// The snapshot store creates the folder.
	snapshots, err := raft.NewFileSnapshotStore("data", 2, os.Stderr)
	if err != nil {
		return nil, err
	}
	db, err := raftboltdb.NewBoltStore("data/raft.db")
	if err != nil {
		return nil, err
	}
	// Bolt syncs its file but not the folders above it, so a loss of power could take a new file with all its votes.
	if err := errors.Join(syncFolder("data"), syncFolder(".")); err != nil {
		return nil, err
	}
	address, err := net.ResolveTCPAddr("tcp", self+raftPort)
	if err != nil {
		return nil, err
	}
	transport, err := raft.NewTCPTransport(raftPort, address, 3, 10*time.Second, os.Stderr)
	if err != nil {
		return nil, err
	}

	var initial raft.Configuration
	names := map[string]string{}
	for _, name := range members {
		resolved, err := net.ResolveTCPAddr("tcp", name+raftPort)
		if err != nil {
			return nil, err
		}
		names[resolved.String()] = name
		initial.Servers = append(initial.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name + raftPort)})
	}
	err = raft.BootstrapCluster(config, db, db, snapshots, transport, initial)
	if err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
		return nil, err
	}

	node, err := raft.NewRaft(config, newStore(), db, &voteReporter{StableStore: db, names: names}, snapshots, transport)
	if err != nil {
		return nil, err
	}
	if !fastPath {
		transport.SetHeartbeatHandler(nil)
	}
	report(map[string]any{"role": node.State().String()})
	// The filter of an observer runs at the moment of the change, while a channel would be read later.
	node.RegisterObserver(raft.NewObserver(nil, false, func(observation *raft.Observation) bool {
		if role, ok := observation.Data.(raft.RaftState); ok {
			report(map[string]any{"role": role.String()})
		}
		return false
	}))
	return node, nil
}

func syncFolder(path string) error {
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	defer folder.Close()
	return folder.Sync()
}

// voteReporter reports each term and each vote once it is durable, in the order of the writes.
type voteReporter struct {
	raft.StableStore
	writing  sync.Mutex
	voteTerm uint64
	// names has the members by their addresses, by which the library stores a vote.
	names map[string]string
}

func (r *voteReporter) SetUint64(key []byte, value uint64) error {
	r.writing.Lock()
	defer r.writing.Unlock()
	err := r.StableStore.SetUint64(key, value)
	if err == nil && string(key) == "CurrentTerm" {
		report(map[string]any{"term": value})
	} else if string(key) == "LastVoteTerm" {
		r.voteTerm = value
	}
	return err
}

func (r *voteReporter) Set(key, value []byte) error {
	err := r.StableStore.Set(key, value)
	if err == nil && string(key) == "LastVoteCand" {
		report(map[string]any{"vote": map[string]any{"term": r.voteTerm, "candidate": r.names[string(value)]}})
	}
	return err
}

// handler serves GET /KEY and PUT /KEY?value=VALUE. Reads go through the log too.
func handler(node *raft.Raft) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		data, err := json.Marshal(command{r.Method, r.URL.Path, r.URL.Query().Get("value")})
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		if node.State() != raft.Leader {
			http.Error(w, raft.ErrNotLeader.Error(), http.StatusMisdirectedRequest)
			return
		}
		future := node.Apply(data, 5*time.Second)
		if err := future.Error(); err != nil {
			// The command may still be committed.
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		fmt.Fprint(w, future.Response())
	}
}
