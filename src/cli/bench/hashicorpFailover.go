// Measures failover in hashicorp/raft with its default timing. Each trial has a cluster of its own on the in-memory
// transport, and prints one line: the milliseconds from cutting off the leader until another node has won an election.
package main

import (
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

const electionDeadline = time.Minute

// The trials apply no commands and take no snapshots.
type emptyMachine struct{}

func (emptyMachine) Apply(*raft.Log) interface{}         { return nil }
func (emptyMachine) Snapshot() (raft.FSMSnapshot, error) { return nil, raft.ErrNothingNewToSnapshot }
func (emptyMachine) Restore(io.ReadCloser) error         { return nil }

type victory struct {
	node int
	at   time.Time
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func nextVictory(victories <-chan victory) victory {
	select {
	case won := <-victories:
		return won
	case <-time.After(electionDeadline):
		panic("no leader within " + electionDeadline.String())
	}
}

func trial(size int) time.Duration {
	transports := make([]*raft.InmemTransport, size)
	var members raft.Configuration
	for i := range transports {
		name := fmt.Sprint("n", i)
		_, transports[i] = raft.NewInmemTransport(raft.ServerAddress(name))
		members.Servers = append(members.Servers, raft.Server{ID: raft.ServerID(name), Address: raft.ServerAddress(name)})
	}
	victories := make(chan victory, 100)
	ended := make(chan struct{})
	defer close(ended)
	nodes := make([]*raft.Raft, size)
	for i, transport := range transports {
		for _, peer := range transports {
			transport.Connect(peer.LocalAddr(), peer)
		}
		config := raft.DefaultConfig()
		config.LocalID = members.Servers[i].ID
		config.LogOutput = io.Discard
		config.LogLevel = "ERROR"
		// Unlike LeaderCh, this channel never drops a notification.
		changes := make(chan bool, 100)
		config.NotifyCh = changes
		store, snapshots := raft.NewInmemStore(), raft.NewInmemSnapshotStore()
		must(raft.BootstrapCluster(config, store, store, snapshots, transport, members))
		node, err := raft.NewRaft(config, emptyMachine{}, store, store, snapshots, transport)
		must(err)
		defer node.Shutdown()
		nodes[i] = node
		go func(i int) {
			for {
				select {
				case leads := <-changes:
					if leads {
						victories <- victory{i, time.Now()}
					}
				case <-ended:
					return
				}
			}
		}(i)
	}

	// The followers' timers start together, and need a few rounds to drift apart. The kill comes at a random moment after that.
	leader := nextVictory(victories).node
	for isSettled := false; !isSettled; {
		select {
		case won := <-victories:
			leader = won.node
		case <-time.After(4*time.Second + time.Duration(rand.Int63n(int64(3*time.Second)))):
			isSettled = nodes[leader].State() == raft.Leader
		}
	}
	killed := time.Now()
	transports[leader].DisconnectAll()
	for _, transport := range transports {
		transport.Disconnect(transports[leader].LocalAddr())
	}
	nodes[leader].Shutdown()
	return nextVictory(victories).at.Sub(killed)
}

func main() {
	size := flag.Int("nodes", 3, "nodes in a cluster")
	trials := flag.Int("trials", 400, "failovers to measure")
	parallel := flag.Int("parallel", 40, "clusters at a time")
	flag.Parse()
	rand.Seed(time.Now().UnixNano())
	slots := make(chan struct{}, *parallel)
	var running sync.WaitGroup
	for i := 0; i < *trials; i++ {
		slots <- struct{}{}
		running.Add(1)
		go func() {
			defer running.Done()
			fmt.Printf("%.1f\n", trial(*size).Seconds()*1000)
			<-slots
		}()
	}
	running.Wait()
}
