// Command store is a key-value store on hashicorp/raft and raft-boltdb. It knows nothing of the simulation.
//
// Usage: store [-fast-path=false] SELF NODE...
//
// The first three nodes bootstrap the cluster. The others wait until an operator adds them.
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
	"slices"
	"time"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"
)

const (
	raftPort      = ":7000"
	initialVoters = 3
)

func main() {
	fastPath := flag.Bool("fast-path", true, "handle heartbeats outside the main loop, as the library does by default")
	flag.Parse()
	if flag.NArg() <= initialVoters {
		log.Fatal("usage: store [-fast-path=false] SELF NODE...")
	}
	node, err := startRaft(flag.Arg(0), flag.Args()[1:], *fastPath)
	if err != nil {
		log.Fatal(err)
	}
	log.Fatal(http.ListenAndServe(":8080", handler(node)))
}

func startRaft(self string, nodes []string, fastPath bool) (*raft.Raft, error) {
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
	// By default, a leader that demotes itself shuts down, although it is still a member.
	config.ShutdownOnRemove = false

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
	for _, name := range nodes {
		resolved, err := net.ResolveTCPAddr("tcp", name+raftPort)
		if err != nil {
			return nil, err
		}
		names[resolved.String()] = name
		initial.Servers = append(initial.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name + raftPort)})
	}
	if slices.Contains(nodes[:initialVoters], self) {
		initial.Servers = initial.Servers[:initialVoters]
		err = raft.BootstrapCluster(config, db, db, snapshots, transport, initial)
		if err != nil && !errors.Is(err, raft.ErrCantBootstrap) {
			return nil, err
		}
	}

	logs := &logReporter{LogStore: db}
	logs.reportEnd()
	node, err := raft.NewRaft(config, newStore(), logs, &voteReporter{StableStore: db, names: names}, snapshots, transport)
	if err != nil {
		return nil, err
	}
	if !fastPath {
		transport.SetHeartbeatHandler(nil)
	}
	go reportConfigurations(node)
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

// handler serves GET /KEY and PUT /KEY?value=VALUE. Reads go through the log too. A POST is an operator's command.
func handler(node *raft.Raft) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			operate(node, w, r)
			return
		}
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
