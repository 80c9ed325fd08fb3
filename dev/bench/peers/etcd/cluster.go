package main

import (
	"container/heap"
	"encoding/binary"
	"log"
	"math/rand/v2"

	"go.etcd.io/raft/v3/raftpb"
)

// etcd-io/raft counts time in ticks. This is the length of one, in microseconds.
const tick = 50_000

type eventKind int

const (
	tickEvent eventKind = iota
	messageEvent
	proposalEvent
)

type event struct {
	at      int64
	kind    eventKind
	node    *member
	message *raftpb.Message
}

// An eventQueue is a min-heap of events by time.
type eventQueue []*event

func (q eventQueue) Len() int           { return len(q) }
func (q eventQueue) Less(i, j int) bool { return q[i].at < q[j].at }
func (q eventQueue) Swap(i, j int)      { q[i], q[j] = q[j], q[i] }
func (q *eventQueue) Push(e any)        { *q = append(*q, e.(*event)) }
func (q *eventQueue) Pop() any {
	last := (*q)[len(*q)-1]
	*q = (*q)[:len(*q)-1]
	return last
}

// A cluster runs its members on a virtual clock. Its network delays each message, and loses none.
type cluster struct {
	settings  load
	random    *rand.Rand
	queue     eventQueue
	members   []*member
	now       int64
	delivered int64
	proposed  int64
}

func newCluster(settings load, seed uint64) *cluster {
	c := &cluster{settings: settings, random: rand.New(rand.NewPCG(seed, 0))}
	for id := 1; id <= settings.Nodes; id++ {
		m := newMember(uint64(id), settings)
		c.members = append(c.members, m)
		heap.Push(&c.queue, &event{at: c.random.Int64N(tick), kind: tickEvent, node: m})
	}
	if settings.ProposeEvery > 0 {
		heap.Push(&c.queue, &event{at: settings.WarmUp, kind: proposalEvent})
	}
	return c
}

func (c *cluster) runUntil(end int64) {
	for c.queue[0].at < end {
		e := c.queue[0]
		c.now = e.at
		switch e.kind {
		case tickEvent:
			e.node.raft.Tick()
			c.repeatFirst(tick)
		case proposalEvent:
			e.node = c.leader()
			c.proposed++
			must(e.node.raft.Propose(binary.BigEndian.AppendUint64(nil, uint64(c.proposed))))
			c.repeatFirst(c.settings.ProposeEvery)
		case messageEvent:
			heap.Pop(&c.queue)
			c.delivered++
			must(e.node.raft.Step(*e.message))
		}
		e.node.handleReady(c.send)
	}
}

// repeatFirst schedules the earliest event again.
func (c *cluster) repeatFirst(after int64) {
	c.queue[0].at += after
	heap.Fix(&c.queue, 0)
}

func (c *cluster) send(message *raftpb.Message) {
	low, high := c.settings.Latency[0], c.settings.Latency[1]
	at := c.now + low + c.random.Int64N(high-low+1)
	heap.Push(&c.queue, &event{at: at, kind: messageEvent, node: c.members[message.To-1], message: message})
}

func (c *cluster) leader() *member {
	for _, m := range c.members {
		if m.isLeader {
			return m
		}
	}
	log.Fatal("the cluster has no leader")
	return nil
}
