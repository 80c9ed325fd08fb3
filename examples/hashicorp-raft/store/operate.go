package main

import (
	"net/http"
	"time"

	"github.com/hashicorp/raft"
)

// The time for which a change of the configuration may wait for its turn.
const enqueueTimeout = 5 * time.Second

// operate serves POST /COMMAND?member=NAME. Each command is one call of the library.
func operate(node *raft.Raft, w http.ResponseWriter, r *http.Request) {
	member := r.URL.Query().Get("member")
	id, address := raft.ServerID(member), raft.ServerAddress(member+raftPort)
	commands := map[string]func() raft.Future{
		"/add-voter":    func() raft.Future { return node.AddVoter(id, address, 0, enqueueTimeout) },
		"/add-nonvoter": func() raft.Future { return node.AddNonvoter(id, address, 0, enqueueTimeout) },
		"/demote":       func() raft.Future { return node.DemoteVoter(id, 0, enqueueTimeout) },
		"/remove":       func() raft.Future { return node.RemoveServer(id, 0, enqueueTimeout) },
		"/transfer":     func() raft.Future { return node.LeadershipTransferToServer(id, address) },
		"/step-down":    node.LeadershipTransfer,
		"/snapshot":     func() raft.Future { return node.Snapshot() },
	}
	if start, ok := commands[r.URL.Path]; !ok {
		http.NotFound(w, r)
	} else if err := start().Error(); err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	}
}
