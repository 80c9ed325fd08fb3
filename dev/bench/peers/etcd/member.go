package main

import (
	"encoding/binary"
	"io"
	"log"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// A member is a RawNode with its log in memory, and a key-value store as its state machine.
type member struct {
	settings      load
	raft          *raft.RawNode
	storage       *raft.MemoryStorage
	configuration raftpb.ConfState
	isLeader      bool
	store         []byte // eight bytes for each key
	commands      int64  // the number of applied commands
	snapshotIndex uint64
}

func newMember(id uint64, settings load) *member {
	m := &member{settings: settings, storage: raft.NewMemoryStorage(), store: make([]byte, 8*settings.Keys)}
	for voter := 1; voter <= settings.Nodes; voter++ {
		m.configuration.Voters = append(m.configuration.Voters, uint64(voter))
	}
	metadata := raftpb.SnapshotMetadata{Index: 1, Term: 1, ConfState: m.configuration}
	must(m.storage.ApplySnapshot(raftpb.Snapshot{Metadata: metadata}))
	node, err := raft.NewRawNode(&raft.Config{
		ID:              id,
		HeartbeatTick:   int(settings.HeartbeatInterval / tick),
		ElectionTick:    int(settings.ElectionTimeout / tick),
		Storage:         m.storage,
		MaxSizePerMsg:   1 << 20,
		MaxInflightMsgs: settings.MaxInflight,
		CheckQuorum:     true,
		PreVote:         true,
		Logger:          &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	must(err)
	m.raft = node
	return m
}

// handleReady saves, sends and applies whatever the last input has produced.
func (m *member) handleReady(send func(*raftpb.Message)) {
	for m.raft.HasReady() {
		ready := m.raft.Ready()
		if ready.SoftState != nil {
			m.isLeader = ready.RaftState == raft.StateLeader
		}
		if !raft.IsEmptyHardState(ready.HardState) {
			must(m.storage.SetHardState(ready.HardState))
		}
		if !raft.IsEmptySnap(ready.Snapshot) {
			must(m.storage.ApplySnapshot(ready.Snapshot))
			copy(m.store, ready.Snapshot.Data)
			m.snapshotIndex = ready.Snapshot.Metadata.Index
		}
		must(m.storage.Append(ready.Entries))
		for i := range ready.Messages {
			send(&ready.Messages[i])
		}
		for i := range ready.CommittedEntries {
			m.apply(&ready.CommittedEntries[i])
		}
		m.raft.Advance(ready)
	}
}

func (m *member) apply(entry *raftpb.Entry) {
	if len(entry.Data) > 0 {
		key := binary.BigEndian.Uint64(entry.Data) % uint64(m.settings.Keys)
		copy(m.store[8*key:], entry.Data)
		m.commands++
	}
	if entry.Index < m.snapshotIndex+m.settings.SnapshotThreshold {
		return
	}
	_, err := m.storage.CreateSnapshot(entry.Index, &m.configuration, append([]byte(nil), m.store...))
	must(err)
	must(m.storage.Compact(entry.Index - m.settings.TrailingLogs))
	m.snapshotIndex = entry.Index
}
