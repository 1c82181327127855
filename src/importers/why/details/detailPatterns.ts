/**
 * Lists the facts that a single line states, and that no cause rule uses. In a pattern, the group `peer` is another member, `self` is the
 * member that the line is about if that needn't be its writer, and `a` and `b` are values for the sentence.
 * Each pattern needs a line in ../../samples/detailLines.txt.
 */

const NAME = String.raw`[\w.:@[\]-]{0,200}\w`;
/** Stands for a member in any of the forms `n1`, `"{Voter id n1}"` and `{queue,'n1'}`. */
const PEER = String.raw`"?(?:\{(?:Voter|Nonvoter) \S+ |\{[^}]{1,300}, ?'?)?(?<peer>${NAME})`;
/** A name in Serf's gossip, without the datacenter or region that may follow it. */
const GOSSIP_MEMBER = String.raw`(?<peer>\d+(?:\.\d+){3}|[\w-]+)`;

/** In a source, `EQUALS` stands for what separates a key from its value, in text or JSON. */
const patterns = (...sources: readonly RegExp[]): RegExp[] =>
  sources.map(
    ({ source, flags }) =>
      new RegExp(
        source.replace('PEER', PEER).replace('GOSSIP_MEMBER', GOSSIP_MEMBER).replace('NAME', NAME).replaceAll('EQUALS', '"?[=:] ?"?'),
        flags,
      ),
  );

/** The facts that can explain why a member has no leader, the most telling first. */
export const PROBLEM_PATTERNS = {
  lostEntries: patterns(
    /tocommit\((?<a>\d+)\) is out of range \[lastIndex\((?<b>\d+)/,
    /to_commit (?<a>\d+) is out of range \[last_index (?<b>\d+)/,
  ),
  damagedData: patterns(
    /(?<a>Corrupt WAL|Misaligned WAL|Snapshot corrupt|walpb: crc mismatch|wal: crc mismatch|found data inconsistency|CORRUPTED_DATA|CorruptRecordException)/,
    /(?<a>failed to load any existing snapshots|failed to find database snapshot file|wal_checksum_validation_failure)/,
  ),
  groupCrashed: patterns(/terminating with (?!shutdown|normal|reason|\{shutdown)\{*(?<a>\w+).{0,200}? in state (?<b>\w+)/),
  fatalError: patterns(/(?:\bpanic: |fatal error: |Encountered fatal fault: | C \| |\[FTL\] |<Fatal> (?!\w+: #))(?!.*tocommit)(?<a>.+)/),
  exhausted: patterns(
    /(?<a>too many open files|cannot allocate memory|read-only file system|input\/output error|OutOfMemoryError|Memory limit \S* ?exceeded)/i,
  ),
  leaving: patterns(/server starting leave/),
  noVoters: patterns(/transition to Unattached\w*\((?:(?! from ).)*voters=\[\]/),
  emptyConfiguration: patterns(/nitial configuration(?:: index=0 servers="?| \(index=0\): )\[\]/),
  severalBootstrap: patterns(/both in bootstrap mode|Only one node should be in bootstrap mode/),
  bootstrapSkipped: patterns(/(?<a>Raft data found|Existing Raft peers reported).*disabling bootstrap/i),
  bootstrapConflict: patterns(/conflicting expect value/),
  alreadyBootstrapped: patterns(/member (?<self>\w+) has already been bootstrapped/),
  duplicateId: patterns(/(?<a>conflicting node ID|found duplicate (?:ID|address) in configuration|duplicate server name)/i),
  otherClusterId: patterns(
    /cluster ID mismatch.*(?:remote|peer)\[PEER\]=(?<a>\w+), local=(?<b>\w+)/,
    /cluster ID mismatch \(got (?<a>\w+) want (?<b>\w+)/,
    /cluster ID mismatch.*remote-peer-idEQUALSPEER.*remote-peer-cluster-idEQUALS(?<a>\w+).*local-member-cluster-idEQUALS(?<b>\w+)/,
  ),
  unknownSender: patterns(
    /failed to find member PEER in cluster/,
    /failed to find remote peer in cluster.*remote-peer-id-fromEQUALSPEER/,
    /saw \w+ (?:for|from) unknown peer PEER/,
  ),
  tlsError: patterns(/(?<a>(?:x509|\btls): (?!internal error)[^"\\)]{5,150})/),
  partitioned: patterns(/running_partitioned_network, ?'?PEER/, /Partial partition detected/),
  transferReceived: patterns(/\b(?<self>\w+) \[term:? \d+\] received MsgTimeoutNow from PEER/),
  keptLeader: patterns(
    /request from (?<self>NAME) since we have a leader: PEER/,
    /since we have a leader.*\bfromEQUALS(?<self>NAME).*\bleaderEQUALSPEER/,
  ),
  olderLastTerm: patterns(
    /our last term is greater \((?<a>\d+), (?<b>\d+)/,
    /our last term is greater(?=.*last-termEQUALS(?<a>\d+)).*last-candidate-termEQUALS(?<b>\d+)/,
  ),
  shorterLog: patterns(
    /our last index is greater \((?<a>\d+), (?<b>\d+)/,
    /our last index is greater(?=.*last-indexEQUALS(?<a>\d+)).*last-candidate-indexEQUALS(?<b>\d+)/,
  ),
  comparedLogs: patterns(
    /\[log_?term: (?<a>\d+, index: \d+), vote: \w+\] rejected \w*ote from PEER \[log_?term: (?!\k<a>\])(?<b>\d+, index: \d+)\]/,
  ),
  emptyCandidate: patterns(/Sending out voteRequest \{term:\d+ lastTerm:0 lastIndex:0 /),
  refusedBy: patterns(/Received a voteResponse &?\{term:\d+ peer:PEER granted:false/),
  refusalReason: patterns(/received a no vote from PEER with reason "(?<a>[^"]+)/, /"vote":"no","from":PEER","reason":"(?<a>[^"]+)/),
  notStanding: patterns(
    /Not standing for election because (?<a>[^"(]+)/,
    /Not switching to candidate, (?<a>.+)/,
    /cannot campaign at term \d+ since (?<a>[^"]+)/,
    /not electing self, (?<a>.+)/,
  ),
  laterTermInReply: patterns(
    /\b(?<self>\w+) \[term: (?<a>\d+)\] received a Msg(?:App|Heartbeat)Resp message with higher term from PEER \[term: (?<b>\d+)/,
  ),
  abdicated: patterns(/leader saw \w+ from PEER'?\} for term (?<a>\d+),? abdicates/),
  lateVotes: patterns(/\b(?<self>\w+) \[term: \d+\] ignored a Msg(?:Pre)?VoteResp message with lower term from PEER/),
  staleCandidate: patterns(/\b(?<self>\w+) \[term: (?<a>\d+)\] ignored a MsgVote message with lower term from PEER \[term: (?<b>\d+)/),
  fastForwarded: patterns(/peer connections?; fast-forwarding (?:.*(?:with |active-remote-membersEQUALS)(?<a>\d+))?/),
  noAddress: patterns(
    /nable to get address for server id PEER, using fallback address (?<a>NAME)/,
    /nable to get address for ser?ver(?=.*fallbackEQUALS(?<a>NAME)).*\bidEQUALSPEER/,
  ),
  loopbackVoter: patterns(
    /configuration(?=.*Address:(?!127\.|localhost)\w).*Suffrage:Voter ID:\S+ Address:(?<a>(?:127\.0\.0\.1|localhost):\d+)/,
  ),
  snapshotFailed: patterns(/(?<a>failed to (?:install|send|restore|take|open|receive whole) snapshot.*)/i),
  setupFailed: patterns(/(?<a>(?:failed to establish leadership|post-unseal setup failed).*)/),
  noFetches: patterns(/fetch request from the majority of the voters within (?<a>\d+)ms(?:.*fetched voters are (?<b>\[[\d, ]*\]))?/),
  unresponsiveNodes: patterns(/\b(?<a>\d+) nodes \(out of (?<b>\d+).{0,40}\) are not responding/),
};

/** The facts that describe the circumstances, the most telling first. */
export const CONTEXT_PATTERNS = {
  heardLeader: patterns(
    /\b(?<self>\w+) \[term: (?<a>\d+)\] received a Msg(?:Heartbeat|App|Snap) message with higher term from PEER \[term: (?<b>\d+)/,
  ),
  slowHandler: patterns(/Internal subscription on .* took too long: (?<a>\S+)/, /Metalayer \w* ?snapshot (?:generation )?took (?<a>\S+)/),
  entriesPending: patterns(/\] (?<a>\d+) append entries pending/),
  exited: patterns(/^PEER exited with code (?<a>\d+)/),
  peerLeft: patterns(/EventMemberLeave(?: \(forced\))?: GOSSIP_MEMBER/),
  peerRemoved: patterns(
    /RemoveServer \(PEER/,
    /(?:RemoveServer|"command":3,).*server-idEQUALSPEER/,
    /Removed peer PEER, stopping/,
    /removed peer, stopping.*peerEQUALSPEER/,
  ),
  pingFailed: patterns(/Suspect GOSSIP_MEMBER\S* has failed/),
  gossipFailed: patterns(/EventMemberFailed: GOSSIP_MEMBER/),
  suspected: patterns(/Refuting a (?:suspect|dead) message/),
  nodeDown: patterns(
    /rabbit on node '?PEER'? down/,
    /Member PEER is now in state (?:RS_)?DOWN/,
    /Member is now in state DOWN.*"hostAndPort":PEER/,
  ),
  leaderProcessDown: patterns(/Leader monitor down with \{*(?!shutdown|noconnection)(?<a>\w+)/),
  groupStalled: patterns(/JetStream cluster (?<a>(?:stream|consumer) '[^']+') has NO quorum/),
  tally: patterns(/\b(?<self>\w+) (?:\[q\w*:\d+\] )?has received (?<a>\d+) (?:MsgVoteResp )?votes and (?<b>\d+) vote rej/),
  preVoteTally: patterns(/\b(?<self>\w+) (?:\[q\w*:\d+\] )?has received (?<a>\d+) MsgPreVoteResp votes and (?<b>\d+) vote rej/),
  // hashicorp/raft counts a request that failed as a refusal.
  preVotesMissing: patterns(/pre-vote campaign failed(?=.*tallyEQUALS(?<a>\d+)).*refusedEQUALS(?<b>\d+)/),
  wonWith: patterns(/election won.*tallyEQUALS(?<a>\d+)/i),
  votesNeeded: patterns(
    /votes:? ?needed(?:: needed)?EQUALS(?<a>\d+)/i,
    /\[q(?:uorum)?:(?<a>\d+)\]/,
    /responded for pre-vote.*at least (?<a>\d+) nodes/,
  ),
  grantedBy: patterns(
    /Received a voteResponse &?\{term:\d+ peer:PEER granted:true/,
    /received a yes vote from PEER/,
    /"vote":"yes","from":PEER/,
    /\[VOTE RESP\] peer PEER \(O\)/,
  ),
  granted: patterns(/granting vote for PEER.* for term (?<a>\d+)/, /decision: O \(grant\), voted_for PEER, term (?<a>\d+)/),
  electionTimedOut: patterns(/Election timeout reached, restarting|Election (?:has )?timed out/),
  leaseHeld: patterns(/\b(?<self>\w+) \[log_?term[^\]]*\] ignored \w+ from PEER .*lease is not expired/),
  laterTermInRequest: patterns(
    /\b(?<self>\w+) \[term: (?<a>\d+)\] received a MsgVote message with higher term from PEER \[term: (?<b>\d+)/,
  ),
  entriesRejected: patterns(/AppendEntries to PEER\}? rejected, sending older/, /appendEntries rejected, sending older logs: peer=PEER/),
  entriesMissing: patterns(/ailed to get previous log: (?:previous-index=)?(?<a>\d+).*last(?:-index=|: )(?<b>\d+)/),
  truncated: patterns(/learing log suffix|found conflict at index|Truncated to offset \d+ from Fetch|rollback logs: /),
  catchUpStalled: patterns(/Catchup for stream (?<a>'[^']+') (?:stalled|errored)/),
  logReset: patterns(/Resetting WAL state|Resetting stream cluster state/),
  clockDrift: patterns(
    /clock difference against peer PEER is too high \[(?<a>\S+)/,
    /high clock drift.*remote-peer-idEQUALSPEER.*clock-driftEQUALS(?<a>[\w.]+)/,
  ),
  peerAdded: patterns(/Add(?:Staging|Voter) \(PEER/, /(?:AddStaging|AddVoter|"command":0,).*server-idEQUALSPEER/),
  timedOutUnled: patterns(/eartbeat timeout from "" reached|starting election: last-leader(?:-addr)?=(?:""| |$)/),
  twoVoters: patterns(
    /nitial configuration.*\[(?:\{Suffrage:Voter [^}]+\} ?){2}\]/,
    /newRaft \w+ \[peers: \[\w+,\w+\]/,
    /transition to .*\bvoters=\[\d+, \d+\]/,
  ),
  stateAttempted: patterns(/Attempting durable transition to (?<a>Candidate|Prospective|Resigned)\w*\(.*?epoch=(?<b>\d+)/),
  healthCheckFailed: patterns(/error getting server health from "PEER/, /error getting server health from server[:"].*?\bserverEQUALSPEER/),
  sealed: patterns(/(?:core: |"@message":")vault is sealed/),
  requestsFailed: patterns(
    /(?<a>leadership lost while committing log|timed out enqueuing operation|timed out waiting for read index response|no alive leader|active cluster node not found|[Uu]nable to register (?:the broker|with the controller quorum))/,
  ),
};

export type LineDetailKind = keyof typeof PROBLEM_PATTERNS | keyof typeof CONTEXT_PATTERNS;
