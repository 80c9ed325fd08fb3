// Command member is a key-value store on seaweedfs/raft. It knows nothing of the simulation.
//
// Usage: member SELF VOTER...
//
// The first voter bootstraps the cluster. A node that is no initial voter waits until an operator adds it.
package main

import (
	"errors"
	"fmt"
	"log"
	"net/http"
	"os"
	"time"

	"github.com/seaweedfs/raft"
)

const (
	port            = ":8080"
	electionTimeout = 2 * time.Second
)

func urlOf(name string) string { return "http://" + name + port }

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: member SELF VOTER...")
	}
	self, voters := os.Args[1], os.Args[2:]
	raft.RegisterCommand(&command{})
	transporter := raft.NewHTTPTransporter("/raft", electionTimeout)
	server, err := start(self, voters, transporter)
	if err != nil {
		log.Fatal(err)
	}
	mux := http.NewServeMux()
	transporter.Install(server, mux)
	handle := func(pattern string, commandOf func(*http.Request) raft.Command) {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) { submit(server, commandOf(r), w) })
	}
	// Reads go through the log too.
	handle("/keys/{key}", func(r *http.Request) raft.Command {
		return &command{r.Method, r.PathValue("key"), r.URL.Query().Get("value")}
	})
	handle("PUT /members/{name}", func(r *http.Request) raft.Command { return join(r.PathValue("name")) })
	handle("DELETE /members/{name}", func(r *http.Request) raft.Command {
		return &raft.DefaultLeaveCommand{Name: r.PathValue("name")}
	})
	log.Fatal(http.ListenAndServe(port, mux))
}

func start(self string, voters []string, transporter raft.Transporter) (raft.Server, error) {
	state := newStore(voters)
	// Without a state machine, the library takes no snapshots.
	server, err := raft.NewServer(self, ".", transporter, nil, state, urlOf(self))
	if err != nil {
		return nil, err
	}
	server.SetElectionTimeout(electionTimeout)
	server.SetHeartbeatInterval(electionTimeout / 4)
	server.AddEventListener(raft.CommitEventType, func(event raft.Event) { state.record(event.Value().(*raft.LogEntry)) })
	// This replays the log, which has the changes of the members, but not the initial voters.
	if err := server.Init(); err != nil {
		return nil, err
	}
	for _, name := range voters {
		if state.hasVoter(name) {
			if err := server.AddPeer(name, urlOf(name)); err != nil {
				return nil, err
			}
		}
	}
	if err := server.Start(); err != nil {
		return nil, err
	}
	if self == voters[0] && server.IsLogEmpty() && server.Term() == 0 {
		go server.Do(join(self))
	}
	go reportChanges(server, state)
	return server, nil
}

func join(name string) raft.Command {
	return &raft.DefaultJoinCommand{Name: name, ConnectionString: urlOf(name)}
}

func submit(server raft.Server, c raft.Command, w http.ResponseWriter) {
	result, err := server.Do(c)
	if errors.Is(err, raft.NotLeaderError) {
		http.Error(w, err.Error(), http.StatusMisdirectedRequest)
	} else if err != nil {
		// The command may still be committed.
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
	} else {
		fmt.Fprintf(w, "%s", result)
	}
}
