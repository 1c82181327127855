// A whole Raft as a node of Raft Playground. docs/implement/node-interface.md describes the lines that it reads and writes.
//
//	npx raft-playground test --exec "go run raft_node.go"
//
// Names and rules are from Figure 2 of the paper. § names the paper's section.
package main

import (
	"encoding/json"
	"io"
	"log"
	"os"
	"sort"
)

// The most entries in one message.
const batch = 100

type Entry struct {
	Term    int     `json:"term"`
	Command *string `json:"command"`
}

type Snapshot struct {
	LastIncludedIndex int    `json:"lastIncludedIndex"`
	LastIncludedTerm  int    `json:"lastIncludedTerm"`
	Data              string `json:"data"`
}

// Message has the fields of all six messages that I may get.
type Message struct {
	Type, From                              string
	Term, LastLogIndex, LastLogTerm         int
	PrevLogIndex, PrevLogTerm, LeaderCommit int
	MatchIndex                              int
	VoteGranted, Success, Installed         bool
	Entries                                 []Entry
	Snapshot
}

// Input is one line that I read.
type Input struct {
	Input, ID, VotedFor      string
	Peers                    []string
	CurrentTerm, CommitIndex int
	Log                      []Entry
	Snapshot                 Snapshot
	Message                  Message
	Command                  *string
}

type Fields map[string]any

// Answer is the line that I write for it.
type Answer struct {
	Role               string    `json:"role"`
	CommitIndex        int       `json:"commitIndex"`
	Save               Fields    `json:"save"` // On disk before any of my messages leaves.
	Restore            bool      `json:"restore"`
	Apply              []*string `json:"apply"`
	Send               []Fields  `json:"send"`
	ResetElectionTimer bool      `json:"resetElectionTimer"`
}

type Node struct {
	id    string
	peers []string

	currentTerm int
	votedFor    string
	snapshot    Snapshot
	log         []Entry // The entries after the snapshot.

	role                  string
	commitIndex           int
	votes                 map[string]bool
	nextIndex, matchIndex map[string]int

	answer Answer
}

func main() {
	in, out := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	var n *Node
	for {
		var line Input
		err := in.Decode(&line)
		if err == io.EOF {
			return
		} else if err != nil {
			log.Fatal(err)
		} else if line.Input == "start" {
			// I begin with what my disk holds, and have forgotten all else.
			n = &Node{id: line.ID, peers: line.Peers, currentTerm: line.CurrentTerm, votedFor: line.VotedFor,
				snapshot: line.Snapshot, log: line.Log, role: "follower", commitIndex: line.CommitIndex}
			err = out.Encode(Fields{"snapshots": true})
		} else {
			err = out.Encode(n.handle(line))
		}
		if err != nil {
			log.Fatal(err)
		}
	}
}

func (n *Node) handle(line Input) Answer {
	n.answer = Answer{Save: Fields{}}
	switch line.Input {
	case "message":
		n.hear(line.Message)
	case "electionTimeout":
		n.startElection()
	case "heartbeatTimeout":
		n.sendToAll()
	case "command":
		n.takeCommand(line.Command)
	case "snapshot":
		n.keepSnapshot(line.Snapshot)
	}
	n.answer.Role, n.answer.CommitIndex = n.role, n.commitIndex
	return n.answer
}

func (n *Node) hear(m Message) {
	if m.Term > n.currentTerm { // §5.1
		n.setTerm(m.Term, "")
		n.role = "follower"
	}
	isCurrent := m.Term == n.currentTerm
	switch {
	case m.Type == "RequestVote":
		n.onRequestVote(m)
	case m.Type == "AppendEntries":
		n.onAppendEntries(m)
	case m.Type == "InstallSnapshot":
		n.onInstallSnapshot(m)
	case m.Type == "RequestVoteReply" && isCurrent && n.role == "candidate" && m.VoteGranted:
		n.votes[m.From] = true
		n.leadIfElected()
	case m.Type == "AppendEntriesReply" && isCurrent && n.role == "leader":
		n.onAppendEntriesReply(m)
	case m.Type == "InstallSnapshotReply" && isCurrent && n.role == "leader" && m.Installed:
		n.acknowledged(m.From, m.LastIncludedIndex)
	}
}

func (n *Node) send(to, kind string, message Fields) {
	message["to"], message["type"], message["term"] = to, kind, n.currentTerm
	n.answer.Send = append(n.answer.Send, message)
}

// The log.

func (n *Node) firstIndex() int { return n.snapshot.LastIncludedIndex + 1 }
func (n *Node) lastIndex() int  { return n.snapshot.LastIncludedIndex + len(n.log) }

// termAt gives -1 where I have no entry.
func (n *Node) termAt(index int) int {
	if index == n.snapshot.LastIncludedIndex {
		return n.snapshot.LastIncludedTerm
	}
	if index < n.firstIndex() || index > n.lastIndex() {
		return -1
	}
	return n.log[index-n.firstIndex()].Term
}

func (n *Node) replaceFrom(index int, entries []Entry) {
	n.log = append(n.log[:index-n.firstIndex()], entries...)
	n.answer.Save["logFrom"], n.answer.Save["entries"] = index, entries
}

func lesser(a, b int) int {
	if a < b {
		return a
	}
	return b
}

// Elections, §5.2 and §5.4.1.

func (n *Node) setTerm(term int, votedFor string) {
	n.currentTerm, n.votedFor = term, votedFor
	n.answer.Save["currentTerm"], n.answer.Save["votedFor"] = term, votedFor
}

func (n *Node) startElection() {
	n.setTerm(n.currentTerm+1, n.id)
	n.role = "candidate"
	n.votes = map[string]bool{n.id: true}
	n.answer.ResetElectionTimer = true
	for _, peer := range n.peers {
		n.send(peer, "RequestVote", Fields{"lastLogIndex": n.lastIndex(), "lastLogTerm": n.termAt(n.lastIndex())})
	}
	n.leadIfElected()
}

func (n *Node) onRequestVote(m Message) {
	myLastTerm := n.termAt(n.lastIndex())
	isUpToDate := m.LastLogTerm > myLastTerm || (m.LastLogTerm == myLastTerm && m.LastLogIndex >= n.lastIndex())
	granted := m.Term == n.currentTerm && (n.votedFor == "" || n.votedFor == m.From) && isUpToDate
	if granted {
		n.setTerm(n.currentTerm, m.From)
		n.answer.ResetElectionTimer = true
	}
	n.send(m.From, "RequestVoteReply", Fields{"voteGranted": granted})
}

func (n *Node) leadIfElected() {
	if 2*len(n.votes) <= len(n.peers)+1 {
		return
	}
	n.role = "leader"
	n.nextIndex, n.matchIndex = map[string]int{}, map[string]int{}
	for _, peer := range n.peers {
		n.nextIndex[peer] = n.lastIndex() + 1
	}
	n.sendToAll()
}

// Replication, §5.3.

func (n *Node) takeCommand(command *string) {
	if n.role == "leader" {
		n.replaceFrom(n.lastIndex()+1, []Entry{{n.currentTerm, command}})
		n.sendToAll()
		n.advanceCommitIndex()
	}
}

func (n *Node) sendToAll() {
	for _, peer := range n.peers {
		n.sendEntries(peer)
	}
}

func (n *Node) sendEntries(peer string) {
	place, previous := n.nextIndex[peer]-n.firstIndex(), n.nextIndex[peer]-1
	if place < 0 {
		s := n.snapshot
		n.send(peer, "InstallSnapshot", Fields{"lastIncludedIndex": s.LastIncludedIndex, "lastIncludedTerm": s.LastIncludedTerm, "data": s.Data})
		return
	}
	entries := n.log[place:lesser(place+batch, len(n.log))]
	n.send(peer, "AppendEntries", Fields{"prevLogIndex": previous, "prevLogTerm": n.termAt(previous), "entries": entries, "leaderCommit": n.commitIndex})
}

// follows says whether the sender is the leader of my term.
func (n *Node) follows(m Message) bool {
	if m.Term < n.currentTerm {
		return false
	}
	n.role = "follower"
	n.answer.ResetElectionTimer = true
	return true
}

func (n *Node) onAppendEntries(m Message) {
	// Entries in my snapshot are committed, so they match every leader's.
	matches := m.PrevLogIndex < n.snapshot.LastIncludedIndex || n.termAt(m.PrevLogIndex) == m.PrevLogTerm
	if !n.follows(m) || !matches {
		n.send(m.From, "AppendEntriesReply", Fields{"success": false})
		return
	}
	for i, entry := range m.Entries {
		if index := m.PrevLogIndex + 1 + i; index >= n.firstIndex() && n.termAt(index) != entry.Term {
			n.replaceFrom(index, m.Entries[i:])
			break
		}
	}
	matchIndex := m.PrevLogIndex + len(m.Entries)
	n.commit(lesser(m.LeaderCommit, matchIndex))
	n.send(m.From, "AppendEntriesReply", Fields{"success": true, "matchIndex": matchIndex})
}

func (n *Node) onAppendEntriesReply(m Message) {
	if m.Success {
		n.acknowledged(m.From, m.MatchIndex)
		return
	}
	// Half way back to matchIndex: that soon finds where our logs differ.
	n.nextIndex[m.From] = (n.matchIndex[m.From] + n.nextIndex[m.From] + 1) / 2
	n.sendEntries(m.From)
}

func (n *Node) acknowledged(peer string, index int) {
	wasFull := index-n.nextIndex[peer]+1 >= batch
	if index > n.matchIndex[peer] {
		n.matchIndex[peer] = index
	}
	n.nextIndex[peer] = n.matchIndex[peer] + 1
	n.advanceCommitIndex()
	if wasFull {
		n.sendEntries(peer)
	}
}

// Commitment, §5.3 and §5.4.2.

func (n *Node) advanceCommitIndex() {
	copies := []int{n.lastIndex()}
	for _, peer := range n.peers {
		copies = append(copies, n.matchIndex[peer])
	}
	sort.Sort(sort.Reverse(sort.IntSlice(copies)))
	if index := copies[len(copies)/2]; n.termAt(index) == n.currentTerm {
		n.commit(index)
	}
}

func (n *Node) commit(index int) {
	for n.commitIndex < index {
		n.commitIndex++
		n.answer.Apply = append(n.answer.Apply, n.log[n.commitIndex-n.firstIndex()].Command)
	}
}

// Snapshots, §7.

func (n *Node) keepSnapshot(s Snapshot) {
	fits := n.termAt(s.LastIncludedIndex) == s.LastIncludedTerm
	n.log = n.log[lesser(s.LastIncludedIndex-n.firstIndex()+1, len(n.log)):]
	n.snapshot = s
	n.answer.Save["snapshot"] = s
	if !fits {
		n.replaceFrom(s.LastIncludedIndex+1, nil)
	}
}

func (n *Node) onInstallSnapshot(m Message) {
	installed := n.follows(m)
	if installed && m.LastIncludedIndex > n.commitIndex {
		n.keepSnapshot(m.Snapshot)
		n.commitIndex = m.LastIncludedIndex
		n.answer.Restore = true
	}
	n.send(m.From, "InstallSnapshotReply", Fields{"installed": installed, "lastIncludedIndex": m.LastIncludedIndex})
}
