// Measures etcd's Raft library as coreBench.ts measures our core: three nodes in one thread, storage and network in memory.
// An entry counts when all three nodes have applied it. Prints the entries per second of processor time.
//
// It builds against Debian's golang-etcd-server-dev; `npm run bench -- core` builds and runs it.
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"syscall"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

const (
	clusterSize  = 3
	commandBytes = 64
	// The log is compacted every compactEvery applied entries, keeping a short tail for followers.
	compactEvery = 10000
	keptEntries  = 100
)

type node struct {
	raft    *raft.RawNode
	storage *raft.MemoryStorage
	applied int
}

type cluster struct {
	nodes    []*node
	inFlight []raftpb.Message
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func newCluster() *cluster {
	var peers []raft.Peer
	for id := uint64(1); id <= clusterSize; id++ {
		peers = append(peers, raft.Peer{ID: id})
	}
	c := &cluster{}
	for _, peer := range peers {
		storage := raft.NewMemoryStorage()
		raw, err := raft.NewRawNode(&raft.Config{
			ID: peer.ID, ElectionTick: 10, HeartbeatTick: 1, Storage: storage, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		})
		must(err)
		must(raw.Bootstrap(peers))
		c.nodes = append(c.nodes, &node{raft: raw, storage: storage})
	}
	return c
}

// handleReady stores, sends and applies what a node has produced.
func (c *cluster) handleReady(n *node) {
	ready := n.raft.Ready()
	if !raft.IsEmptyHardState(ready.HardState) {
		must(n.storage.SetHardState(ready.HardState))
	}
	must(n.storage.Append(ready.Entries))
	c.inFlight = append(c.inFlight, ready.Messages...)
	for _, entry := range ready.CommittedEntries {
		if entry.Type == raftpb.EntryConfChange {
			var change raftpb.ConfChange
			must(change.Unmarshal(entry.Data))
			n.raft.ApplyConfChange(change)
		} else if len(entry.Data) > 0 {
			n.applied++
			if n.applied%compactEvery == 0 {
				must(n.storage.Compact(entry.Index - keptEntries))
			}
		}
	}
	n.raft.Advance(ready)
}

// deliverAll runs the cluster until no message is in flight.
func (c *cluster) deliverAll() {
	for {
		for _, n := range c.nodes {
			for n.raft.HasReady() {
				c.handleReady(n)
			}
		}
		if len(c.inFlight) == 0 {
			return
		}
		// Step only queues messages inside the node, so the slice can be reused.
		for _, message := range c.inFlight {
			must(c.nodes[message.To-1].raft.Step(message))
		}
		c.inFlight = c.inFlight[:0]
	}
}

// replicate proposes `window` commands at a time, and waits until all nodes have applied them.
func replicate(window, entries int) {
	c := newCluster()
	c.deliverAll()
	leader := c.nodes[0].raft
	must(leader.Campaign())
	c.deliverAll()
	for done := 0; done < entries; {
		for i := 0; i < window && done < entries; i++ {
			must(leader.Propose(make([]byte, commandBytes)))
			done++
		}
		c.deliverAll()
	}
	for i, n := range c.nodes {
		if n.applied != entries {
			log.Fatalf("node %d applied %d of %d entries", i+1, n.applied, entries)
		}
	}
}

// processorSeconds includes the garbage collector's threads.
func processorSeconds() float64 {
	var usage syscall.Rusage
	must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Nano()+usage.Stime.Nano()) / 1e9
}

func main() {
	entries := flag.Int("entries", 200000, "how many commands to replicate")
	window := flag.Int("window", 1, "how many commands are proposed at a time")
	flag.Parse()
	raft.SetLogger(&raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)})

	replicate(*window, *entries/4) // warms up, as our side does
	before := processorSeconds()
	replicate(*window, *entries)
	fmt.Printf("%.0f committed+applied entries/s\n", float64(*entries)/(processorSeconds()-before))
}
