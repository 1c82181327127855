// etcd's Raft library, unchanged, as a node for Raft Playground. Use it as a model for testing any Raft library.
// docs/implement/testing-a-library.md explains it. With Debian's golang-etcd-server-dev:
//
//	GOPATH=/usr/share/gocode GO111MODULE=off go build -o etcd_node etcd_node.go
//	npx raft-playground test --exec "./etcd_node -prevote -checkquorum"
package main

import (
	"encoding/json"
	"flag"
	"io"
	"log"
	"math"
	"math/rand"
	"os"
	"strconv"

	"go.etcd.io/etcd/raft"
	"go.etcd.io/etcd/raft/raftpb"
)

var preVote = flag.Bool("prevote", false, "set Config.PreVote")
var checkQuorum = flag.Bool("checkquorum", false, "set Config.CheckQuorum")

type Entry struct {
	Term    uint64  `json:"term"`
	Command *string `json:"command"`
}

type Snapshot struct {
	Index uint64 `json:"lastIncludedIndex"`
	Term  uint64 `json:"lastIncludedTerm"`
	Data  string `json:"data"`
}

// Message carries one of the library's messages in its own encoding.
type Message struct {
	To   string `json:"to"`
	Type string `json:"type"`
	Body []byte `json:"body"`
}

// Extra is what the library persists besides the term, the vote, the log and the snapshot.
type Extra struct {
	Commit uint64 `json:"commit"`
}

type Input struct {
	Input, ID, VotedFor, Command string
	Peers                        []string
	CurrentTerm, CommitIndex     uint64
	Log                          []Entry
	Snapshot                     Snapshot
	Extra                        Extra
	Message                      Message
	Now, HeartbeatMs             float64
	ElectionTimeoutMs            [2]float64
	Seed                         int64
}

type Reply struct {
	Role        string         `json:"role"`
	CommitIndex uint64         `json:"commitIndex"`
	Save        map[string]any `json:"save"`
	Restore     bool           `json:"restore,omitempty"`
	Apply       []*string      `json:"apply,omitempty"`
	Send        []Message      `json:"send,omitempty"`
	WakeAt      float64        `json:"wakeAt"`
}

var roles = map[raft.StateType]string{
	raft.StateFollower: "follower", raft.StatePreCandidate: "preCandidate", raft.StateCandidate: "candidate", raft.StateLeader: "leader",
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// number converts a node's name to the library's id: S3 is 3.
func number(name string) uint64 {
	if name == "" {
		return raft.None
	}
	id, err := strconv.ParseUint(name[1:], 10, 64)
	check(err)
	return id
}

func name(id uint64) any {
	if id == raft.None {
		return nil
	}
	return "S" + strconv.FormatUint(id, 10)
}

func command(entry raftpb.Entry) *string {
	if len(entry.Data) == 0 {
		return nil
	}
	text := string(entry.Data)
	return &text
}

// Node is the library's node with its storage and timers.
type Node struct {
	*raft.MemoryStorage
	raw     *raft.RawNode
	members raftpb.ConfState

	random             *rand.Rand
	tickMs             float64
	electionTimeoutMs  [2]float64
	tickAt, campaignAt float64
}

// InitialState supplies the members, which are fixed and therefore in no log entry.
func (n *Node) InitialState() (raftpb.HardState, raftpb.ConfState, error) {
	state, _, err := n.MemoryStorage.InitialState()
	return state, n.members, err
}

func start(in Input) *Node {
	n := &Node{
		MemoryStorage: raft.NewMemoryStorage(), random: rand.New(rand.NewSource(in.Seed)),
		tickMs: in.HeartbeatMs, electionTimeoutMs: in.ElectionTimeoutMs, tickAt: in.Now + in.HeartbeatMs,
	}
	n.resetElectionTimer(in.Now)
	for _, member := range append(in.Peers, in.ID) {
		n.members.Voters = append(n.members.Voters, number(member))
	}
	if in.Snapshot.Index > 0 {
		metadata := raftpb.SnapshotMetadata{Index: in.Snapshot.Index, Term: in.Snapshot.Term, ConfState: n.members}
		check(n.ApplySnapshot(raftpb.Snapshot{Metadata: metadata, Data: []byte(in.Snapshot.Data)}))
	}
	for i, entry := range in.Log {
		stored := raftpb.Entry{Index: in.Snapshot.Index + uint64(i) + 1, Term: entry.Term}
		if entry.Command != nil {
			stored.Data = []byte(*entry.Command)
		}
		check(n.Append([]raftpb.Entry{stored}))
	}
	state := raftpb.HardState{Term: in.CurrentTerm, Vote: number(in.VotedFor), Commit: in.CommitIndex}
	if in.Extra.Commit > state.Commit {
		state.Commit = in.Extra.Commit
	}
	check(n.SetHardState(state))
	raw, err := raft.NewRawNode(&raft.Config{
		ID: number(in.ID), Storage: n, Applied: in.CommitIndex,
		HeartbeatTick: 1, ElectionTick: int(math.Max(2, in.ElectionTimeoutMs[0]/in.HeartbeatMs)),
		// With one entry per message, short logs reach the cases that real batches reach only in long ones.
		MaxSizePerMsg: 0, MaxInflightMsgs: 4, DisableProposalForwarding: true,
		PreVote: *preVote, CheckQuorum: *checkQuorum, Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	check(err)
	n.raw = raw
	return n
}

// The library draws its election timeouts from a generator that can't be seeded, so the adapter draws them instead.
func (n *Node) resetElectionTimer(now float64) {
	low, high := n.electionTimeoutMs[0], n.electionTimeoutMs[1]
	n.campaignAt = now + low + math.Floor(n.random.Float64()*(high-low))
}

func (n *Node) isLeader() bool { return n.raw.BasicStatus().RaftState == raft.StateLeader }

func (n *Node) campaign(now float64) {
	check(n.raw.Campaign())
	n.resetElectionTimer(now)
}

func (n *Node) wake(now float64) {
	if now >= n.tickAt {
		n.tickAt = now + n.tickMs
		if n.isLeader() {
			n.raw.Tick()
		} else {
			n.raw.TickQuiesced() // lets the leader's lease expire, but starts no election
		}
	} else if now >= n.campaignAt {
		n.campaign(now)
	}
}

func (n *Node) wakeAt(now float64) float64 {
	if n.isLeader() {
		return math.Max(now, n.tickAt)
	}
	return math.Max(now, math.Min(n.tickAt, n.campaignAt))
}

func (n *Node) handle(in Input) Reply {
	reply := Reply{Save: map[string]any{}}
	before := n.raw.BasicStatus()
	var received raftpb.Message
	switch in.Input {
	case "wake":
		n.wake(in.Now)
	case "electionTimeout":
		n.campaign(in.Now)
	case "heartbeatTimeout":
		n.raw.Tick()
	case "message":
		check(received.Unmarshal(in.Message.Body))
		check(n.raw.Step(received))
	case "command":
		if err := n.raw.Propose([]byte(in.Command)); err != raft.ErrProposalDropped {
			check(err)
		}
	case "snapshot":
		_, err := n.CreateSnapshot(in.Snapshot.Index, &n.members, []byte(in.Snapshot.Data))
		check(err)
		check(n.Compact(in.Snapshot.Index))
		reply.Save["snapshot"] = in.Snapshot
	}
	for n.raw.HasReady() {
		n.handleReady(n.raw.Ready(), &reply)
	}
	after := n.raw.BasicStatus()
	heardLeader := after.Lead != raft.None && received.From == after.Lead && received.Term == after.Term
	if heardLeader || after.Term != before.Term || after.Vote != before.Vote || after.RaftState != before.RaftState {
		n.resetElectionTimer(in.Now)
	}
	reply.Role, reply.CommitIndex, reply.WakeAt = roles[after.RaftState], after.Commit, n.wakeAt(in.Now)
	return reply
}

// handleReady adds one Ready to the reply. Of the Readys of one input, at most one has entries or a snapshot to save.
func (n *Node) handleReady(ready raft.Ready, reply *Reply) {
	if !raft.IsEmptyHardState(ready.HardState) {
		reply.Save["currentTerm"], reply.Save["votedFor"] = ready.Term, name(ready.Vote)
		reply.Save["extra"] = Extra{ready.Commit}
	}
	if !raft.IsEmptySnap(ready.Snapshot) {
		metadata := ready.Snapshot.Metadata
		check(n.ApplySnapshot(ready.Snapshot))
		reply.Restore = true
		reply.Save["snapshot"] = Snapshot{metadata.Index, metadata.Term, string(ready.Snapshot.Data)}
		reply.Save["logFrom"] = metadata.Index + 1
	}
	if len(ready.Entries) > 0 {
		check(n.Append(ready.Entries))
		var entries []Entry
		for _, entry := range ready.Entries {
			entries = append(entries, Entry{entry.Term, command(entry)})
		}
		reply.Save["logFrom"], reply.Save["entries"] = ready.Entries[0].Index, entries
	}
	for _, entry := range ready.CommittedEntries {
		reply.Apply = append(reply.Apply, command(entry))
	}
	n.raw.Advance(ready)
	for _, m := range ready.Messages {
		body, err := m.Marshal()
		check(err)
		reply.Send = append(reply.Send, Message{name(m.To).(string), m.Type.String(), body})
		if m.Type == raftpb.MsgSnap {
			// The library waits for this report. If the snapshot is lost, the follower rejects the next entries and gets another.
			n.raw.ReportSnapshot(m.To, raft.SnapshotFinish)
		}
	}
}

func main() {
	flag.Parse()
	inputs, replies := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var node *Node
	for inputs.More() {
		var in Input
		check(inputs.Decode(&in))
		if in.Input == "start" {
			node = start(in)
			check(replies.Encode(map[string]any{"snapshots": true, "opaqueMessages": true, "ownTimers": true, "wakeAt": node.wakeAt(in.Now)}))
		} else {
			check(replies.Encode(node.handle(in)))
		}
	}
}
