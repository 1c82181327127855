// Package raft is a stand-in for a student's solution of MIT's Raft lab. It has no timers: the tests call campaign and replicate, so
// every run takes the same course. STANDIN_MISTAKE switches on one mistake, and a comment marks the line that is to blame for it.
package raft

import (
	"os"
	"sync"

	"standin/labrpc"
)

func mistake(name string) bool { return os.Getenv("STANDIN_MISTAKE") == name }

type ApplyMsg struct {
	CommandValid  bool
	Command       interface{}
	CommandIndex  int
	SnapshotValid bool
	SnapshotIndex int
}

type Entry struct {
	Term    int
	Command interface{}
}

// journal is the log. entries[0] stands for the last entry in the snapshot, whose index is base.
type journal struct {
	entries []Entry
	base    int
}

func (j *journal) last() int              { return j.base + len(j.entries) - 1 }
func (j *journal) term(index int) int     { return j.entries[index-j.base].Term }
func (j *journal) from(index int) []Entry { return append([]Entry{}, j.entries[index-j.base:]...) }

func (j *journal) truncate(from int) {
	j.entries = j.entries[:from-j.base] // blame: alwaysTruncates
}

type Raft struct {
	sync.Mutex
	peers     []*labrpc.ClientEnd
	me        int
	persister *Persister
	applyCh   chan ApplyMsg

	epoch     int
	choice    int
	job       string
	journal   *journal
	committed int
	applied   int
	next      []int
	match     []int
}

func Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {
	rf := &Raft{peers: peers, me: me, persister: persister, applyCh: applyCh, job: "follower"}
	rf.epoch, rf.choice, rf.journal = persister.term, persister.vote, &journal{append([]Entry{}, persister.entries...), persister.base}
	rf.committed, rf.applied = persister.base, persister.base
	return rf
}

func (rf *Raft) persist() {
	rf.persister.Save(Persister{rf.epoch, rf.choice, rf.journal.from(rf.journal.base), rf.journal.base})
}

func (rf *Raft) GetState() (int, bool) {
	rf.Lock()
	defer rf.Unlock()
	return rf.epoch, rf.job == "leader"
}

func (rf *Raft) Start(command interface{}) (index, _ int, isLeader bool) {
	rf.Lock()
	defer rf.Unlock()
	if rf.job != "leader" {
		return -1, -1, false
	}
	rf.journal.entries = append(rf.journal.entries, Entry{rf.epoch, command})
	rf.persist()
	return rf.journal.last(), rf.epoch, true
}

func (rf *Raft) Snapshot(index int, _ []byte) {
	rf.Lock()
	defer rf.Unlock()
	rf.journal = &journal{rf.journal.from(index), index}
	rf.persist()
}

// observe adopts a later term, and reports whether term is the current one.
func (rf *Raft) observe(term int) bool {
	if term > rf.epoch {
		rf.epoch, rf.choice, rf.job = term, -1, "follower"
		rf.persist()
	}
	return term == rf.epoch
}

type VoteArgs struct{ Term, CandidateId, LastIndex, LastTerm int }

type Reply struct {
	Term    int
	Success bool
}

func (rf *Raft) RequestVote(args *VoteArgs, reply *Reply) {
	rf.Lock()
	defer rf.Unlock()
	last := rf.journal.last()
	isCurrent := args.LastTerm > rf.journal.term(last) || args.LastTerm == rf.journal.term(last) && args.LastIndex >= last
	if mistake("comparesLength") {
		isCurrent = args.LastIndex >= last
	}
	reply.Term = rf.epoch // Stale if the request has a later term, as in many solutions.
	if rf.observe(args.Term) && isCurrent && (rf.choice < 0 || mistake("votesTwice")) {
		rf.choice = args.CandidateId // blame: votesTwice comparesLength forgetsVote
		reply.Success = true
		if !mistake("forgetsVote") {
			rf.persist()
		}
	}
}

func (rf *Raft) campaign() {
	rf.Lock()
	rf.epoch++
	rf.choice, rf.job = rf.me, "candidate"
	rf.persist()
	args := &VoteArgs{rf.epoch, rf.me, rf.journal.last(), rf.journal.term(rf.journal.last())}
	rf.Unlock()
	votes := 1
	for peer, end := range rf.peers {
		if reply := (Reply{}); peer != rf.me && end.Call("Raft.RequestVote", args, &reply) && reply.Success {
			votes++
		}
	}
	rf.Lock()
	defer rf.Unlock()
	if 2*votes > len(rf.peers) {
		rf.job, rf.next, rf.match = "leader", nil, make([]int, len(rf.peers))
		for range rf.peers {
			rf.next = append(rf.next, rf.journal.last()+1)
		}
	}
}

type AppendArgs struct {
	Term, PrevIndex, PrevTerm, LeaderCommit int
	Entries                                 []Entry
}

func (rf *Raft) AppendEntries(args *AppendArgs, reply *Reply) {
	rf.Lock() // blame: keepsLock
	if !rf.observe(args.Term) {
		if !mistake("keepsLock") {
			rf.Unlock()
		}
		return
	}
	defer rf.apply()
	defer rf.Unlock()
	log := rf.journal
	rf.job, reply.Term = "follower", rf.epoch
	if args.PrevIndex > log.last() && !mistake("readsPastEnd") {
		return
	}
	if log.entries[args.PrevIndex-log.base].Term != args.PrevTerm && !mistake("skipsPrevTerm") { // blame: readsPastEnd
		return
	}
	if mistake("alwaysTruncates") {
		log.truncate(args.PrevIndex + 1)
	}
	for i, entry := range args.Entries {
		if index := args.PrevIndex + 1 + i; index > log.last() || log.term(index) != entry.Term {
			log.truncate(index)
			log.entries = append(log.entries, entry)
		}
	}
	rf.persist()
	for rf.committed < args.LeaderCommit && rf.committed < args.PrevIndex+len(args.Entries) {
		rf.committed++
	}
	reply.Success = true
}

type SnapshotArgs struct{ Term, LastIncludedIndex, LastIncludedTerm int }

func (rf *Raft) InstallSnapshot(args *SnapshotArgs, reply *Reply) {
	rf.Lock()
	defer rf.Unlock()
	if reply.Success = rf.observe(args.Term); reply.Success {
		rf.journal = &journal{[]Entry{{Term: args.LastIncludedTerm}}, args.LastIncludedIndex}
		rf.committed, rf.applied = args.LastIncludedIndex, args.LastIncludedIndex
		rf.persist()
		rf.applyCh <- ApplyMsg{SnapshotValid: true, SnapshotIndex: rf.applied}
	}
}

func (rf *Raft) request(peer int) *AppendArgs {
	prev := rf.next[peer] - 1
	return &AppendArgs{rf.epoch, prev, rf.journal.term(prev), rf.committed, rf.journal.from(prev + 1)}
}

// replicate brings each reachable follower up to date, and then commits.
func (rf *Raft) replicate() {
	for peer, end := range rf.peers {
		for done := peer == rf.me; !done; {
			var reply Reply
			if log := rf.journal; rf.next[peer] <= log.base {
				if done = !end.Call("Raft.InstallSnapshot", &SnapshotArgs{rf.epoch, log.base, log.term(log.base)}, &reply); !done {
					rf.next[peer] = log.base + 1
				}
			} else if !end.Call("Raft.AppendEntries", rf.request(peer), &reply) || reply.Term != rf.epoch {
				done = true
			} else if done = reply.Success || mistake("neverBacksUp"); reply.Success {
				rf.match[peer], rf.next[peer] = log.last(), log.last()+1
			} else if !done {
				rf.next[peer]--
			}
		}
	}
	rf.commit()
	rf.apply()
}

func (rf *Raft) commit() {
	rf.Lock()
	defer rf.Unlock()
	last, copies := rf.journal.last(), 1
	for _, match := range rf.match {
		if match == last {
			copies++
		}
	}
	if (2*copies > len(rf.peers) || mistake("commitsAlone")) && (rf.journal.term(last) == rf.epoch || mistake("commitsOldTerm")) {
		rf.committed = last // blame: commitsAlone commitsOldTerm
	}
}

func (rf *Raft) apply() {
	for rf.applied < rf.committed && !mistake("neverApplies") {
		if rf.applied++; mistake("skipsEntry") && rf.applied == 1 {
			continue
		}
		rf.applyCh <- ApplyMsg{CommandValid: true, Command: rf.journal.from(rf.applied)[0].Command, CommandIndex: rf.applied} // blame: skipsEntry
	}
}

// spinUntil waits without sleeping, which would stop virtual time.
func spinUntil(isDone func() bool) {
	for !isDone() {
	}
}
