"""A whole Raft as a node of Raft Playground. docs/implement/node-interface.md describes the lines that it reads and writes.

    npx raft-playground test --exec "python3 raft_node.py"

Names and rules are from Figure 2 of the paper. § names the paper's section.
"""
import json
import sys

BATCH = 100  # The most entries in one message.


class Node:
    def __init__(self, start):
        """I begin with what my disk holds, and have forgotten all else."""
        self.id = start["id"]
        self.peers = start["peers"]
        self.current_term = start["currentTerm"]
        self.voted_for = start["votedFor"]
        self.snapshot = start["snapshot"] or {"lastIncludedIndex": 0, "lastIncludedTerm": 0, "data": ""}
        self.log = start["log"]  # The entries after the snapshot.
        self.role = "follower"
        self.commit_index = start["commitIndex"]
        self.votes = set()
        self.next_index = {}
        self.match_index = {}
        self.answer = {}

    # What I answer to the input at hand.

    def send(self, to, kind, **fields):
        self.answer.setdefault("send", []).append({"to": to, "type": kind, "term": self.current_term, **fields})

    def save(self, **fields):
        """This is on disk before any of my messages leaves."""
        self.answer.setdefault("save", {}).update(fields)

    def reset_election_timer(self):
        self.answer["resetElectionTimer"] = True

    def handle(self, line):
        self.answer = {}
        if line["input"] == "message":
            message = line["message"]
            if message["term"] > self.current_term:  # §5.1
                self.set_term(message["term"], None)
                self.role = "follower"
            self.HANDLERS[message["type"]](self, message)
        elif line["input"] == "electionTimeout":
            self.start_election()
        elif line["input"] == "heartbeatTimeout":
            self.send_to_all()
        elif line["input"] == "command":
            self.take_command(line["command"])
        elif line["input"] == "snapshot":
            self.keep_snapshot(line["snapshot"])
        return {"role": self.role, "commitIndex": self.commit_index, **self.answer}

    # The log.

    def first_index(self):
        return self.snapshot["lastIncludedIndex"] + 1

    def last_index(self):
        return self.snapshot["lastIncludedIndex"] + len(self.log)

    def term_at(self, index):
        """None where I have no entry."""
        if index == self.snapshot["lastIncludedIndex"]:
            return self.snapshot["lastIncludedTerm"]
        return self.log[index - self.first_index()]["term"] if self.first_index() <= index <= self.last_index() else None

    def replace_from(self, index, entries):
        self.log[index - self.first_index():] = entries
        self.save(logFrom=index, entries=entries)

    # Elections, §5.2 and §5.4.1.

    def set_term(self, term, voted_for):
        self.current_term, self.voted_for = term, voted_for
        self.save(currentTerm=term, votedFor=voted_for)

    def is_majority(self, count):
        return 2 * count > len(self.peers) + 1

    def start_election(self):
        self.set_term(self.current_term + 1, self.id)
        self.role = "candidate"
        self.votes = {self.id}
        self.reset_election_timer()
        for peer in self.peers:
            self.send(peer, "RequestVote", lastLogIndex=self.last_index(), lastLogTerm=self.term_at(self.last_index()))
        self.lead_if_elected()

    def on_request_vote(self, message):
        mine = (self.term_at(self.last_index()), self.last_index())
        granted = (
            message["term"] == self.current_term
            and self.voted_for in (None, message["from"])
            and (message["lastLogTerm"], message["lastLogIndex"]) >= mine
        )
        if granted:
            self.set_term(self.current_term, message["from"])
            self.reset_election_timer()
        self.send(message["from"], "RequestVoteReply", voteGranted=granted)

    def on_request_vote_reply(self, message):
        if self.role == "candidate" and message["term"] == self.current_term and message["voteGranted"]:
            self.votes.add(message["from"])
            self.lead_if_elected()

    def lead_if_elected(self):
        if self.is_majority(len(self.votes)):
            self.role = "leader"
            self.next_index = {peer: self.last_index() + 1 for peer in self.peers}
            self.match_index = {peer: 0 for peer in self.peers}
            self.send_to_all()

    # Replication, §5.3.

    def take_command(self, command):
        if self.role == "leader":
            self.replace_from(self.last_index() + 1, [{"term": self.current_term, "command": command}])
            self.send_to_all()
            self.advance_commit_index()

    def send_to_all(self):
        for peer in self.peers:
            self.send_entries(peer)

    def send_entries(self, peer):
        place = self.next_index[peer] - self.first_index()
        if place < 0:
            self.send(peer, "InstallSnapshot", **self.snapshot)
            return
        previous = self.next_index[peer] - 1
        self.send(peer, "AppendEntries", prevLogIndex=previous, prevLogTerm=self.term_at(previous),
                  entries=self.log[place:place + BATCH], leaderCommit=self.commit_index)

    def follows(self, message):
        """Is the sender the leader of my term?"""
        if message["term"] < self.current_term:
            return False
        self.role = "follower"
        self.reset_election_timer()
        return True

    def on_append_entries(self, message):
        previous, entries = message["prevLogIndex"], message["entries"]
        # Entries in my snapshot are committed, so they match every leader's.
        matches = previous < self.snapshot["lastIncludedIndex"] or self.term_at(previous) == message["prevLogTerm"]
        if not self.follows(message) or not matches:
            self.send(message["from"], "AppendEntriesReply", success=False)
            return
        for i, entry in enumerate(entries):
            index = previous + 1 + i
            if index >= self.first_index() and self.term_at(index) != entry["term"]:
                self.replace_from(index, entries[i:])
                break
        self.commit(min(message["leaderCommit"], previous + len(entries)))
        self.send(message["from"], "AppendEntriesReply", success=True, matchIndex=previous + len(entries))

    def on_append_entries_reply(self, message):
        peer = message["from"]
        if self.role != "leader" or message["term"] != self.current_term:
            return
        if message["success"]:
            self.acknowledged(peer, message["matchIndex"])
        else:
            # Half way back to matchIndex: that soon finds where our logs differ.
            self.next_index[peer] = (self.match_index[peer] + self.next_index[peer] + 1) // 2
            self.send_entries(peer)

    def acknowledged(self, peer, index):
        was_full = index - self.next_index[peer] + 1 >= BATCH
        self.match_index[peer] = max(self.match_index[peer], index)
        self.next_index[peer] = self.match_index[peer] + 1
        self.advance_commit_index()
        if was_full:
            self.send_entries(peer)

    # Commitment, §5.3 and §5.4.2.

    def advance_commit_index(self):
        copies = sorted([self.last_index(), *self.match_index.values()], reverse=True)
        index = copies[len(copies) // 2]
        if self.term_at(index) == self.current_term:
            self.commit(index)

    def commit(self, index):
        while self.commit_index < index:
            self.commit_index += 1
            self.answer.setdefault("apply", []).append(self.log[self.commit_index - self.first_index()]["command"])

    # Snapshots, §7.

    def keep_snapshot(self, snapshot):
        index = snapshot["lastIncludedIndex"]
        fits = self.term_at(index) == snapshot["lastIncludedTerm"]
        self.log = self.log[index - self.first_index() + 1:]
        self.snapshot = snapshot
        self.save(snapshot=snapshot)
        if not fits:
            self.replace_from(index + 1, [])

    def on_install_snapshot(self, message):
        index = message["lastIncludedIndex"]
        installed = self.follows(message)
        if installed and index > self.commit_index:
            self.keep_snapshot({key: message[key] for key in ("lastIncludedIndex", "lastIncludedTerm", "data")})
            self.commit_index = index
            self.answer["restore"] = True
        self.send(message["from"], "InstallSnapshotReply", installed=installed, lastIncludedIndex=index)

    def on_install_snapshot_reply(self, message):
        if self.role == "leader" and message["term"] == self.current_term and message["installed"]:
            self.acknowledged(message["from"], message["lastIncludedIndex"])

    HANDLERS = {
        "RequestVote": on_request_vote,
        "RequestVoteReply": on_request_vote_reply,
        "AppendEntries": on_append_entries,
        "AppendEntriesReply": on_append_entries_reply,
        "InstallSnapshot": on_install_snapshot,
        "InstallSnapshotReply": on_install_snapshot_reply,
    }


def main():
    node = None
    for text in sys.stdin:
        line = json.loads(text)
        if line["input"] == "start":
            node = Node(line)
            answer = {"snapshots": True}
        else:
            answer = node.handle(line)
        print(json.dumps(answer), flush=True)


if __name__ == "__main__":
    main()
