/** The meaning of MongoDB's messages. From version 4.4, each is a JSON object with a fixed id. Before that, they are plain text. */
import { asArray, asNonEmptyString, asObject, asWholeNumber, type UnvalidatedJsonObject } from '../jsonFields.ts';
import { connectionErrorEvidence } from '../why/parseEvidence.ts';
import { type LineFacts, type LinePattern, stated } from './systemDefinition.ts';

type MessageParser = (attributes: UnvalidatedJsonObject) => LineFacts | 'malformed' | null;

const textOf = (value: unknown): string => asNonEmptyString(value) ?? '';
const errorText = (error: unknown): string => textOf(asObject(error)?.['errmsg'] ?? error);

/** A starting member has no stored list of members. */
export const NO_CONFIGURATION: LineFacts = {};

/** The messages whose attributes don't matter: the id, the text before 4.4, and the meaning. */
const fixedMessages: readonly (readonly [number, RegExp, LineFacts])[] = [
  [4615611, /^MongoDB starting/, { kind: 'start' }],
  [21313, /^Did not find local replica set configuration document at startup/, NO_CONFIGURATION],
  [4784900, /^Stepping down the ReplicationCoordinator for shutdown/, { evidence: { kind: 'signal', detail: 'reasonUnknown' } }],
  [4615652, /^Starting an election, since we.ve seen no PRIMARY/, { ...stated('leaderTimedOut'), kind: 'timeout' }],
  [4615660, /^Starting an election for a priority takeover/, stated('higherPriority')],
  [4615661, /^Starting an election due to step up request/, { kind: 'transfer', evidence: { kind: 'takesOver', detail: 'askedToLead' } }],
  [4615662, /^Starting an election for a catchup takeover/, stated('newerLog')],
  [21438, /^conducting a dry run election/, { kind: 'role', state: { role: 'preCandidate', term: null } }],
  [21364, /^Caught up to the latest optime known via heartbeats/, { kind: 'note', evidence: { kind: 'acquired' } }],
  [21331, /^transition to primary complete/, { kind: 'note', evidence: { kind: 'acquired' } }],
  [21809, /^can.t see a majority of the set, relinquishing/, { kind: 'note', evidence: { kind: 'quorumLost' } }],
  [21402, /^stepping down from primary, because a new term/, { kind: 'note', evidence: { kind: 'laterAnswer', detail: 'sawLaterTerm' } }],
  [21475, /^Stepping down from primary in response to heartbeat/, { kind: 'note', evidence: { kind: 'deposed' } }],
  [21579, /^Attempting to step down in response to replSetStepDown/, stated('askedToStepDown')],
];

const roleInTerm = (role: 'leader' | 'candidate', term: number | undefined): LineFacts | 'malformed' =>
  term === undefined ? 'malformed' : { kind: 'role', state: { role, term } };

function configuration(
  clusterId: string | undefined,
  configVersion: number | undefined,
  voters: readonly string[],
  ms: number | undefined,
): LineFacts {
  if (voters.length === 0) return {};
  return {
    clusterId,
    configVersion,
    kind: 'members',
    state: { voters },
    evidence: ms === undefined ? undefined : { kind: 'electionTimeout', ms },
  };
}

const parseConfiguration: MessageParser = ({ config }) => {
  const { _id: name, version, members, settings } = asObject(config) ?? {};
  const voters = asArray(members).flatMap((member) => {
    const { host, votes, newlyAdded } = asObject(member) ?? {};
    return votes === 0 || newlyAdded === true ? [] : (asNonEmptyString(host) ?? []);
  });
  return configuration(
    asNonEmptyString(name),
    asWholeNumber(version),
    voters,
    asWholeNumber(asObject(settings)?.['electionTimeoutMillis']),
  );
};

function parseTextConfiguration(name: string, version: string, members: string, ms: string): LineFacts {
  const voters = members
    .split('{ _id: ')
    .flatMap((member) => (member.includes('votes: 0') ? [] : (/host: "([^"]+)"/.exec(member)?.[1] ?? [])));
  return configuration(name, version === '' ? undefined : Number(version), voters, ms === '' ? undefined : Number(ms));
}

function ownState(newState: unknown, oldState: unknown): LineFacts {
  const follower: LineFacts = { kind: 'role', state: { role: 'follower', term: null } };
  if (newState === 'PRIMARY') return { kind: 'role', state: { role: 'leader' } };
  if (oldState === 'PRIMARY') return { ...follower, evidence: { kind: 'deposed' } };
  if (newState === 'REMOVED') return stated('notMember');
  if (newState === 'ROLLBACK') return stated('rolledBack');
  return newState === 'SECONDARY' || newState === 'ARBITER' ? follower : { kind: 'note' };
}

function peerState(peer: string, state: unknown): LineFacts {
  if (peer === '') return {};
  return state === 'PRIMARY' ? { kind: 'leader', state: { leader: peer } } : { evidence: { kind: 'linkUp', peer } };
}

/** Some of these errors are replies, which show that the peer is running. */
function failedRequest(peer: string, error: string): LineFacts {
  if (peer === '' || /Callback ?[Cc]anceled/.test(error)) return {};
  if (/quiesce mode|shutting down|[sS]hutdown/.test(error)) return { evidence: { kind: 'peerStopping', peer, detail: 'peerStopping' } };
  if (/Unauthorized|not authorized|[Aa]uthentication/.test(error)) return stated('authenticationFailed', peer);
  if (/set (?:IDs|names) do not match/.test(error)) return stated('otherCluster', peer);
  if (/InvalidReplicaSetConfig|does not include us|NotYetInitialized|still initializing/.test(error)) return stated('otherMembers', peer);
  return { evidence: connectionErrorEvidence(peer, error) };
}

const REFUSALS = [
  ['staler', 'logBehind'],
  ['healthy primary', 'hasLeader'],
  ['already voted', 'alreadyVoted'],
  ["candidate's term", 'termBehind'],
] as const;

/** @param term undefined for a dry run */
function voteReply(from: string, term: number | undefined, granted: boolean, reason: string): LineFacts {
  const detail = REFUSALS.find(([words]) => reason.includes(words))?.[1];
  const evidence = { kind: granted ? 'heard' : 'refuses', peer: from, detail } as const;
  return term === undefined
    ? { kind: 'note', evidence }
    : {
        kind: 'receive',
        replies: [{ from, term, granted }],
        evidence: detail === undefined ? { kind: 'asks', peer: from, term } : evidence,
      };
}

const parseVoteReply: MessageParser = ({ vote, dryRun, from, term, reason, error }) => {
  if (textOf(from) === '' || (vote !== 'yes' && vote !== 'no')) return failedRequest(textOf(from), errorText(error));
  return voteReply(textOf(from), dryRun === false ? asWholeNumber(term) : undefined, vote === 'yes', textOf(reason));
};

/** A request names its candidate only by a position in the configuration, so the vote can't be checked. */
function voteRequest(request: string): LineFacts {
  const [, dryRun, term] = /dryRun: (\w+), term: (\d{1,15}),/.exec(request) ?? [];
  return { kind: 'note', evidence: { kind: 'stated', detail: 'askedForVote', term: dryRun === 'false' ? Number(term) : undefined } };
}

const notElectable = (reason: string): LineFacts => ({
  kind: 'note',
  evidence: { kind: 'leaderless', detail: reason.includes('see a majority') ? 'noMajority' : 'notElectable' },
});

const handOver = (peer: string | undefined): LineFacts => ({ kind: 'transfer', evidence: { kind: 'handsOver', peer } });

export const parsersById: Readonly<Record<number, MessageParser>> = {
  ...Object.fromEntries(fixedMessages.map(([id, , facts]) => [id, () => facts])),
  // SIGUSR1 only rotates the log.
  23377: ({ signal }) => (signal === 15 || signal === 2 ? { evidence: { kind: 'signal' } } : null),
  // Aborting after a failed invariant() or fassert()
  23080: () => ({ evidence: { kind: 'crash' } }),
  23092: () => ({ evidence: { kind: 'crash' } }),
  // DBException in initAndListen, terminating
  20557: ({ error }) => ({ evidence: { kind: 'crash', detail: errorText(error).startsWith('DBPathInUse') ? 'inUse' : 'atStart' } }),
  21392: parseConfiguration,
  // replSetReconfig admin command received from client
  21352: ({ newConfig }) => ({ configVersion: asWholeNumber(asObject(newConfig)?.['version']) }),
  // Found self in config
  21393: ({ hostAndPort }) => ({ self: asNonEmptyString(hostAndPort) }),
  21358: ({ newState, oldState }) => ownState(newState, oldState),
  21215: ({ hostAndPort, newState }) => peerState(textOf(hostAndPort), newState),
  4615655: ({ reason }) => notElectable(textOf(reason)),
  // Running for election, after a dry run or without one
  21444: ({ newTerm }) => roleInTerm('candidate', asWholeNumber(newTerm)),
  21437: ({ newTerm }) => roleInTerm('candidate', asWholeNumber(newTerm)),
  51799: parseVoteReply,
  23980: ({ request }) => voteRequest(textOf(request)),
  21450: ({ term }) => roleInTerm('leader', asWholeNumber(term)),
  21347: ({ target }) => handOver(asNonEmptyString(target)),
  23974: ({ target, error }) => failedRequest(textOf(target), errorText(error)),
  21216: ({ hostAndPort, heartbeatMessage }) => failedRequest(textOf(hostAndPort), textOf(heartbeatMessage)),
};

export const textPatterns: readonly LinePattern[] = [
  ...fixedMessages.map(([, pattern, facts]): LinePattern => [pattern, facts]),
  [/^got signal (?:15|2) /, { evidence: { kind: 'signal' } }],
  [
    /^New replica set config in use: \{ _id: "([^"]+)"(?:, version: (\d{1,15}))?.{1,200}?members: \[(.*?) \](?:.*?electionTimeoutMillis: (\d{1,9}),)?/,
    parseTextConfiguration,
  ],
  [/^replSetReconfig admin command received from client.{1,200}? version: (\d{1,15})/, (version) => ({ configVersion: Number(version) })],
  [/^This node is (\S+) in the config/, (self) => ({ self })],
  [/^transition to ([A-Z\d]+)(?: from (\w+))?/, ownState],
  [/^Member (\S+) is now in state (?:RS_)?(?:DOWN|UNKNOWN)(.*)/, failedRequest],
  [/^Member (\S+) is now in state (\w+)/, peerState],
  [/^Not starting an election, since we are not electable(.*)/, notElectable],
  [
    /^(?:dry election run succeeded,|skipping dry run and) running for election in term (\d{1,15})/,
    (term) => roleInTerm('candidate', Number(term)),
  ],
  [/^(?:dry election run succeeded, )?running for election/, { kind: 'role', state: { role: 'candidate', term: null } }],
  [
    /^VoteRequester\(term (\d{1,15})( dry run)?\) received a (yes|no) vote from (\S+:\d+)(.*)/,
    (term, dryRun, vote, from, reason) => voteReply(from, dryRun === '' ? Number(term) : undefined, vote === 'yes', reason),
  ],
  [/^VoteRequester: Got no vote from (\S+) (.*)/, (from, reason) => voteReply(from, undefined, false, reason)],
  [/^VoteRequester.{1,70}? response from (\S+:\d+): (.*)/, failedRequest],
  [/^Received vote request: (.*)/, voteRequest],
  [/^not (?:running for|becoming) primary, we received insufficient votes/, stated('tooFewVotes')],
  [/^election succeeded, assuming primary role in term (\d{1,15})/, (term) => roleInTerm('leader', Number(term))],
  [/^Handing off election to (\S+)/, handOver],
  [/^(?:Error in heartbeat (?:request|\(requestId: \d+\))|Heartbeat) to (\S+:\d+)(?:[;,]| failed) (.*)/, failedRequest],
];
