package raft

// This file is a stand-in for the lab's tester.

import (
	"log"
	"testing"

	"standin/labrpc"
)

type Persister struct {
	term, vote int
	entries    []Entry
	base       int
}

const servers = 3

type cluster struct {
	t        *testing.T
	net      *labrpc.Network
	rafts    [servers]*Raft
	disks    [servers]Persister
	channels [servers]chan ApplyMsg
	applied  [servers]int
	starts   [servers]int
}

func newCluster(t *testing.T) *cluster {
	c := &cluster{t: t, net: labrpc.MakeNetwork()}
	for i := range c.rafts {
		c.disks[i] = Persister{vote: -1, entries: []Entry{{}}}
		c.restart(i)
	}
	c.isolate(-1)
	return c
}

func (c *cluster) end(from, to int) [3]int { return [3]int{from, to, c.starts[from]} }

// restart leaves the server's own links disabled until the next call of isolate.
func (c *cluster) restart(i int) {
	c.net.DeleteServer(i)
	c.starts[i]++
	var ends []*labrpc.ClientEnd
	for to := range c.rafts {
		ends = append(ends, c.net.MakeEnd(c.end(i, to)))
		c.net.Connect(c.end(i, to), to)
	}
	applyCh := make(chan ApplyMsg)
	c.rafts[i], c.channels[i], c.applied[i] = Make(ends, i, &c.disks[i], applyCh), applyCh, c.disks[i].base
	c.net.AddServer(i, labrpc.MakeService(c.rafts[i]))
	go func() {
		for m := range applyCh {
			if m.SnapshotValid {
				c.applied[i] = m.SnapshotIndex
			} else if m.CommandValid && m.CommandIndex != c.applied[i]+1 {
				log.Fatalf("apply error: server %d apply out of order %d", i, m.CommandIndex)
			} else if m.CommandValid {
				c.applied[i]++
			}
		}
	}()
}

// isolate connects all servers but one, or all for -1.
func (c *cluster) isolate(server int) {
	c.drain()
	for from := range c.rafts {
		for to := range c.rafts {
			c.net.Enable(c.end(from, to), from != server && to != server)
		}
	}
}

// drain returns when every message on applyCh has been handled.
func (c *cluster) drain() {
	for _, applyCh := range c.channels {
		applyCh <- ApplyMsg{}
	}
}

func (c *cluster) elect(i int) {
	c.rafts[i].campaign()
	c.rafts[i].GetState()
}

// write submits commands, and replicates twice so that the followers learn of the commit.
func (c *cluster) write(i int, commands ...int) {
	for _, command := range commands {
		c.rafts[i].Start(command)
	}
	c.rafts[i].replicate()
	c.rafts[i].replicate()
	c.drain()
}

func (p *Persister) Save(state Persister) { *p = state }
