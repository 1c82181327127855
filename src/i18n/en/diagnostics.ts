/** Defines the error and warning messages for user code. Each message says what happened, and then how to fix it. */
import { formatWithCommas } from '../../base/numberFormat.ts';
import type { Diagnostic, SyntaxErrorKind, ExpectedReplyValue, ExpectedValueKind } from '../../trace/userCodeReport.ts';

const didYouMean = (near: string | null): string => (near === null ? '' : ` Did you mean ${near}?`);
const stderrSuffix = (says: string): string => (says === '' ? '' : ` On standard error it said:\n${says}`);
const CLOSERS: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

const syntax: Readonly<Record<SyntaxErrorKind, (token: string) => string>> = {
  unclosed: (token) => `The ${token} in this line is never closed. Add its ${CLOSERS[token] ?? ''}.`,
  closesNothing: (token) => `This ${token} has nothing to close. Remove it, or add the bracket that it belongs to.`,
  closesOther: (token) => `This ${token} doesn’t match the bracket that is open here.`,
  openText: () => 'A quote opens in this line and is never closed.',
  openComment: () => 'This comment is never closed. End it with */.',
  expected: (token) => (token === ',' ? 'A comma seems to be missing here.' : `A ${token} seems to be missing here.`),
  unexpected: (token) => `The ${token} in this line doesn’t fit what comes before it.`,
  endsEarly: () => 'This line isn’t finished yet.',
  declaredTwice: (token) => `The name ${token} is already taken. Rename one of the two.`,
  strangeCharacter: (token) =>
    /[‘’“”]/.test(token)
      ? `JavaScript can’t read the curly quote ${token}. Use ' instead.`
      : `JavaScript can’t read the character ${token} here.`,
  notAssignable: () => 'The left side of this = can’t take a value. To compare, write ===.',
  noValue: () => 'This constant needs a value. Add = and the value.',
  misplaced: (token) => `Unexpected ${token}. Check the braces above it.`,
};

const replyAdvice: Readonly<Record<ExpectedReplyValue, string>> = {
  boolean: 'It has to be true or false.',
  time: 'It has to be a time on the node’s clock, between now and a day later, or null for no wake-up call.',
  firstWake: 'With ownTimers, the reply to start has to ask for the first wake-up call.',
  nextWake: 'With ownTimers, the reply to wake has to ask for the next wake-up call. Otherwise the node’s timers stop.',
  logIndex: 'Indexes start at 1. It has to be after the snapshot, and at most one after the last saved entry.',
  small: 'It has to be at most 1 MB of JSON, and not deeply nested.',
  name: 'It has to be a name of 1 to 64 characters.',
  inBody: 'An opaque message has only to, type and body.',
  role: 'The node has voted for itself, and has to report its role whenever that changes.',
  command: 'It has to be the entry’s command alone, as the string that the node was given.',
  standardType: 'To use your own types, reply to start with "opaqueMessages": true.',
};

const wanted: Readonly<Record<ExpectedValueKind, string>> = {
  whole: 'a whole number, 0 or more',
  boolean: 'true or false',
  node: 'a node’s name, or null',
  list: 'a list that begins with its placeholder, such as [{ term: 0 }]',
  entries: 'a list of entries, each with a term',
  command: 'the command of an entry',
  snapshot: 'a snapshot as onSnapshot gets it, with its data unchanged',
  index: 'an index, or null',
  writes: 'a list of writes, each with currentTerm and votedFor',
  number: 'a number',
};

const unsupported = {
  privateField: 'A field with # can’t be copied when you go back in time. Leave out the #.',
  namespace: 'Types are only taken out here, so a namespace can’t run. Use plain functions.',
  parameterProperty: 'Types are only taken out here, so this parameter won’t become a field. Assign the field in the constructor.',
  stateGetter: 'This getter is read only once, when the state is copied, so its value never changes. Use a function that takes the node.',
  typedArray: 'A typed array, such as a Uint32Array, can’t be created at the top level. Use a plain array, or create it in a handler.',
  iterator:
    'An iterator or a running generator can’t be kept at the top level or in the state. Keep a list, or a counter in volatileState.',
  collectionSubclass: 'A subclass of Array, Set or Map would lose its methods when the state is copied. Use a plain one, and functions.',
};

const fieldExamples: Readonly<Record<string, string>> = {
  currentTerm: 'currentTerm: 0',
  votedFor: 'votedFor: null',
  log: 'log: [{ term: 0 }]',
  role: "role: 'follower'",
  commitIndex: 'commitIndex: 0',
  snapshot: 'snapshot: null',
};

const sentences: { readonly [Kind in Diagnostic['kind']]: (slip: Diagnostic & { readonly kind: Kind }) => string } = {
  syntax: ({ problem, token }) => syntax[problem](token),
  tooLarge: ({ length, most }) =>
    `This text has ${formatWithCommas(length)} characters, and at most ${formatWithCommas(most)} can run. A whole Raft needs about 7,000. Is it the right file?`,
  imports: () => 'A node’s code is one file and can’t import another. Copy what you need into this one.',
  unsupported: ({ what }) => unsupported[what],
  async: ({ name }) =>
    `A handler does all of its work at once, so it can’t use ${name}. Send your message and return: the reply calls another handler.`,
  changesBuiltIn: ({ name }) => `${name} belongs to JavaScript, and all nodes share it. Write a function of your own instead.`,
  noHandlers: () => 'This text has no handler yet. Begin with function onElectionTimeout(node).',
  noRule: ({ rule }) => `This text has no function named ${rule}.`,
  missingField: ({ field, near }) =>
    near === null
      ? `Every node needs the field ${field}. Add ${fieldExamples[field] ?? field} to persistentState or volatileState.`
      : `Every node needs the field ${field}, under that name. Rename ${near}.`,
  fieldTaken: ({ field, by }) =>
    by === 'both'
      ? `${field} is in both persistentState and volatileState. Keep it in one of them.`
      : `Every node already has node.${field}. Choose another name.`,

  threw: ({ says }) => `The code threw an error: ${says === '' ? 'it has no message' : says.replace(/\.$/, '')}.`,
  noValue: ({ text, value, field }) =>
    `${text} is ${value} here, so it has no ${field ?? 'fields'}.${/log\b.*[\])]$|^entry/i.test(text) ? ' The log has no entry at that index.' : ''}`,
  notAFunction: ({ text, near }) => `${text} isn’t a function.${didYouMean(near)}`,
  notAList: ({ text, value }) => `${text} is ${value} here, and only a list can be gone through.`,
  unknownName: ({ name, near }) => `Nothing is named ${name} here.${didYouMean(near)}`,
  constant: ({ name }) => `${name} is a constant and can’t be changed. Declare it with let, or compare with ===.`,
  tooEarly: ({ name }) => `${name} is used before the line that gives it a value.`,
  endlessLoop: () => 'This loop never ends. Check that each round changes what its condition looks at.',
  endlessRecursion: ({ name }) =>
    `${name ?? 'This function'} is called again and again, and never returns. It needs a case in which it stops.`,
  outOfMemory: ({ megabytes }) =>
    `The code used too much memory: more than ${megabytes} MB in one step or in one node. Check for a list that keeps growing.`,
  flood: ({ messages }) =>
    `The node sent more than ${formatWithCommas(messages)} messages in a tenth of a second. Check for a loop, or for replies that each cause several new messages.`,
  chance: ({ name }) => `With ${name}, every run would be different. Use node.random(), which gives the same numbers each time.`,
  clock: ({ name }) =>
    `A node can’t read a clock, so it can’t use ${name}. Time reaches it through onElectionTimeout and onHeartbeatTimeout.`,
  timer: ({ name }) => `Time is simulated here, so ${name} can’t work. Use node.resetElectionTimer() and onHeartbeatTimeout.`,
  outside: ({ name }) => `A node can’t use ${name}. It keeps its state in node, and talks to its peers with node.send().`,
  stateOutside: ({ name }) => {
    const [, declaration, field] = /^(volatileState|persistentState)(\..+)?$/.exec(name ?? '') ?? [];
    return declaration === undefined
      ? `${name ?? 'What this line changes'} is outside the node, so all nodes would share it and no crash would clear it. Make it a field of volatileState.`
      : `${declaration} only declares the values that every node starts with. Change ${field === undefined ? 'the field of node' : `node${field}`} instead.`;
  },
  changedEntry: ({ text }) =>
    `This line changes ${text}, which is frozen. Put a changed copy in its place. Entries are frozen once they’re in a log or a message.`,
  notData: ({ path }) => `${path} can’t be copied or saved. Use numbers, texts, lists, objects, sets and maps.`,
  badField: ({ field, value, wanted: kind }) =>
    `node.${field} is ${value}, and has to be ${wanted[kind]}.${value === '-1' ? ' Entries count from 1 as in the paper, and 0 means none.' : ''}`,
  badRole: ({ value, near }) =>
    `node.role is ${value}, and has to be 'follower', 'candidate' or 'leader'.${didYouMean(near === null ? null : `'${near}'`)}`,
  badEntry: ({ index, value }) =>
    value === 'undefined'
      ? `The log has a gap at node.log[${index}].`
      : `node.log[${index}] is ${value}. An entry looks like { term, command }.`,
  unknownReceiver: ({ value, self }) =>
    self
      ? 'A node can’t send to itself. Count its own vote and its own copy directly.'
      : `The receiver ${value} isn’t one of node.peers. Write node.send(peer, message).`,
  unknownType: ({ value, near }) =>
    value === 'undefined'
      ? "This message has no type. Add one, such as type: 'RequestVote'."
      : `Raft has no message of type ${value}.${near === null ? ' Use RequestVote, AppendEntries, InstallSnapshot, or their Reply.' : didYouMean(`'${near}'`)}`,
  badMessage: ({ type, field, value, wanted: kind }) => `In this ${type}, ${field} is ${value}. It has to be ${wanted[kind]}.`,
  badArgument: ({ call, value, wanted: kind }) => `node.${call}() got ${value}. It needs ${wanted[kind]}.`,
  badAnswer: ({ rule, value, wanted: kind }) =>
    value === 'undefined'
      ? `${rule} returns nothing. It has to return ${wanted[kind]}.`
      : `${rule} returns ${value}. It has to return ${wanted[kind]}.`,
  noSnapshots: () =>
    'This node needs a snapshot, and its code can’t handle one. Add onSnapshot and onInstallSnapshot, or turn snapshots off.',

  missingHandler: ({ name, near }) =>
    near === null
      ? `There’s no function ${name} yet, so the node does nothing in that case.`
      : `${near} is never called. Did you mean ${name}?`,
  misspeltField: ({ field, near, read }) => `${read ? `Nothing ever sets ${field}` : `Nothing ever reads ${field}`}.${didYouMean(near)}`,
  assignsInCondition: ({ name }) => `A single = gives ${name} a new value. To compare, write ===.`,
  alwaysTrue: ({ value }) => `'${value}' on its own always counts as true. Repeat the comparison after the ||.`,
  roleInOtherField: ({ field }) => `Setting node.${field} doesn’t change the node’s role. Did you mean node.role?`,
  changedMessage: ({ text, sent }) =>
    sent
      ? `The message has already been sent, so its receiver won’t see this change to ${text}. Set the field before you send.`
      : `This changes ${text} only in this node’s copy of the message. No other node will see it.`,

  exited: ({ status, says }) => `The program ended (${status}) while it still had to answer.${stderrSuffix(says)}`,
  silent: ({ input, seconds, says }) =>
    `The program didn’t answer ${input} within ${seconds} seconds. It has to write one line for each line that it reads, and flush it.${stderrSuffix(says)}`,
  garbage: ({ text }) =>
    `The program has to answer each line with one JSON object, and wrote this: ${text}\nIf that is a valid reply, an earlier input got two lines. Print your own notes to standard error.`,
  badReply: ({ field, value, wanted: kind }) =>
    `In the program’s reply, ${field} is ${value}. ${kind ? replyAdvice[kind] : 'docs/implement/node-interface.md says what it has to be.'}`,
  unknownReplyField: ({ field, near }) =>
    `The program’s reply has an unknown field, ${field}.${didYouMean(near) || ' docs/implement/node-interface.md lists the fields.'}`,
  undeclaredSnapshots: () => 'This node needs a snapshot, but the program’s reply to start has no "snapshots": true.',
  restless: ({ wakes }) =>
    `The program asked ${wakes} times in a row to be woken within 1 ms. Set wakeAt to the time on the node’s clock at which its next timer is due, and not to a delay.`,
  tooMuchData: ({ megabytes }) => `One node read and wrote more than ${megabytes} MB in one test. Make its messages or save.extra smaller.`,
  differs: ({ input }) =>
    `The program gave another reply to ${input} the second time. It may use no clock, chance or threads, and has to forget everything at start.`,
};

/** Returns the message for an error or warning about user code. It has no line number, because the caller decides where to show that. */
export function formatCodeDiagnostic(slip: Diagnostic): string {
  return (sentences[slip.kind] as (slip: Diagnostic) => string)(slip);
}
