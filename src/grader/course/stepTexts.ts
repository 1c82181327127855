/**
 * The text that a step of the course begins with. It is always a whole Raft: ours, with the learner's functions from the steps that they
 * have passed, and with a gap or a flaw where the step is. Texts are taken apart by their top-level names.
 */
import { parser } from '@lezer/javascript';
import { present } from '../../base/assert.ts';
import { SAVING_RAFT, SNAPSHOT_RAFT } from '../../userCode/texts/variants.ts';
import { WHOLE_RAFT } from '../../userCode/texts/wholeRaft.ts';
import type { JudgedStage } from '../testList.ts';
import { type CourseStep, courseSteps, stepsOfStage } from './courseSteps.ts';

/** Top-level declarations by name, in their order, each with the comment above it. */
export type Declarations = Readonly<Record<string, string>>;
/** What the learner wrote in the steps that they have passed, by the step's id. */
export type WrittenSteps = Readonly<Record<string, Declarations | undefined>>;

interface Declared {
  readonly from: number;
  readonly to: number;
  /** Where a function's body opens; null: it's no function. */
  readonly body: number | null;
}

const typed = parser.configure({ dialect: 'ts' });

function declaredIn(text: string): ReadonlyMap<string, Declared> {
  const found = new Map<string, Declared>();
  let comment: { from: number; to: number } | null = null;
  const touches = (from: number): boolean => comment !== null && /^[ \t]*\n?[ \t]*$/.test(text.slice(comment.to, from));
  for (let node = typed.parse(text).topNode.firstChild; node !== null; node = node.nextSibling) {
    const from: number = comment !== null && touches(node.from) ? comment.from : node.from;
    const isOwnLine = node.from === 0 || text[node.from - 1] === '\n';
    comment = node.name.endsWith('Comment') && isOwnLine ? { from, to: node.to } : null;
    const declaration = node.name === 'ExportDeclaration' ? (node.lastChild ?? node) : node;
    const name = declaration.getChild('VariableDefinition') ?? declaration.getChild('TypeDefinition');
    if (name !== null) found.set(text.slice(name.from, name.to), { from, to: node.to, body: declaration.getChild('Block')?.from ?? null });
  }
  return found;
}

export function declarationsOf(text: string): Declarations {
  return Object.fromEntries([...declaredIn(text)].map(([name, { from, to }]) => [name, text.slice(from, to)]));
}

/** Each takes the place of the one with its name. A new one goes before the one that follows it, or at the end. */
export function withDeclarations(text: string, declarations: Declarations): string {
  const places = declaredIn(text);
  const edits: { from: number; to: number; put: string }[] = [];
  let fresh = '';
  for (const [name, declaration] of Object.entries(declarations)) {
    const place = places.get(name);
    if (place === undefined) fresh += `${declaration}\n\n`;
    else {
      edits.push({ ...place, put: fresh + declaration });
      fresh = '';
    }
  }
  const edited = edits.sort((a, b) => b.from - a.from).reduce((all, { from, to, put }) => all.slice(0, from) + put + all.slice(to), text);
  return fresh === '' ? edited : `${edited.trimEnd()}\n\n${fresh.trimEnd()}\n`;
}

function only(declarations: Declarations, keeps: (name: string, text: string) => boolean): Declarations {
  return Object.fromEntries(Object.entries(declarations).filter(([name, text]) => keeps(name, text)));
}

/** What stands in an empty function: the shape of its messages, which the paper leaves open and our nodes have to understand. */
const emptyBodies: Readonly<Record<string, string>> = {
  onElectionTimeout: `// Ask with node.send(peer, { type: 'RequestVote', term, lastLogIndex, lastLogTerm }).`,
  onRequestVoteReply: `// Keep the voters in node.votes, then call becomeLeaderIfElected(node).`,
  isMajority: `// node.peers has all nodes but me.`,
  onRequestVote: `const { from, term, lastLogIndex, lastLogTerm } = message;
// Answer with node.send(from, { type: 'RequestVoteReply', term, voteGranted }).`,
  onMessage: `// The message's own handler runs after this.`,
  onCommand: `// An entry is { term, command }. onHeartbeatTimeout(node) sends to all peers.`,
  sendEntries: `// Send { type: 'AppendEntries', term, prevLogIndex, prevLogTerm, entries,
// leaderCommit }. The peer's next entry is node.nextIndex[peer].`,
  onAppendEntries: `const { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
// Answer with { type: 'AppendEntriesReply', term, success, matchIndex }.
// commit(node, index) commits and applies the entries up to index.`,
  commit: `// node.apply(command) applies one entry. node.lastApplied counts them.`,
  onAppendEntriesReply: `// sendEntries(node, from) tries again. advanceCommitIndex(node) counts copies.`,
  advanceCommitIndex: `// node.matchIndex says what each peer has. commit(node, index) commits.`,
  onSnapshot: `const { lastIncludedIndex, lastIncludedTerm } = snapshot;
// Keep it in node.snapshot. node.log[0] stands for its last entry.`,
  onInstallSnapshot: `const { from, term, lastIncludedIndex, lastIncludedTerm, data } = message;
// Answer with { type: 'InstallSnapshotReply', term, installed, lastIncludedIndex }.
// onSnapshot shortens the log, and node.restore(snapshot) replaces my data.`,
};

/** What is wrong with our functions where a step begins with them: what they say, and what they say then. */
const flaws: Readonly<Record<string, readonly (readonly [was: RegExp, is: string])[]>> = {
  repair: [
    [/ The five steps are from Figure 2\./, ''],
    [/\/\/ 1\. /, '// '],
    [
      / {2}\/\/ 2\. [\s\S]*(?= {2}reply\(\{ success: true)/,
      `  if (prevLogIndex >= node.log.length) return reply({ success: false });
  entries.forEach((entry, i) => {
    node.log[prevLogIndex + 1 + i] = entry;
  });
  const matchIndex = node.log.length - 1;
  commit(node, Math.min(leaderCommit, matchIndex));
`,
    ],
  ],
  forgotten: [
    [/An entry from my own term is committed once a majority has it\. §5\.4\.2/, 'An entry is committed once a majority has it. §5.3'],
    [/ {4}const isOfMyTerm.*\n/, ''],
    [/isOfMyTerm && /, ''],
  ],
  'hold-out': [
    [
      / {2}for \(let index[\s\S]*\n {2}\}/,
      `  const copies = [node.log.length - 1, ...Object.values(node.matchIndex)].sort();
  const index = copies[Math.floor((copies.length - 1) / 2)]; // A majority has this.
  if (node.log[index].term === node.currentTerm) commit(node, index);`,
    ],
  ],
};

/** The whole Raft that passes this stage. */
export function solutionOfStage(stage: JudgedStage): string {
  return stage === 'snapshots' ? SNAPSHOT_RAFT : stage === 'disk' ? SAVING_RAFT : WHOLE_RAFT;
}

/** The same without any of the stage's saves. */
function baseText(stage: JudgedStage): string {
  return solutionOfStage(stage).replaceAll(/^ +node\.save\(\);\n/gm, '');
}

function emptied(text: string, name: string): string {
  const { from, body } = present(declaredIn(text).get(name), `the function ${name}`);
  const lines = present(emptyBodies[name], `an empty body of ${name}`).replaceAll(/^/gm, '  ');
  return `${text.slice(from, present(body, `the body of ${name}`))}{\n${lines}\n  \n}`;
}

/** The step's functions as it begins with them when the learner has none. */
function gapsOf({ id, stage, writes, begins }: CourseStep): Declarations {
  const base = baseText(stage);
  const ours = declarationsOf(base);
  const flawed = (name: string): string => (flaws[id] ?? []).reduce((text, [was, is]) => text.replace(was, is), ours[name] ?? '');
  return Object.fromEntries(writes.map((name) => [name, begins === 'empty' ? emptied(base, name) : flawed(name)]));
}

/** What the learner brings into this step. A later step's version of a function counts. */
function broughtInto(step: CourseStep, written: WrittenSteps): Declarations {
  const before: readonly CourseStep[] = courseSteps.slice(
    0,
    courseSteps.findIndex(({ id }) => id === step.id),
  );
  const isShort = step.stage === 'snapshots';
  const brought = (steps: readonly CourseStep[]): Declarations =>
    steps.reduce<Declarations>((all, { id, writes, finishedIn }) => {
      const isUnfinished = before.some((each) => each.id === finishedIn);
      return { ...all, ...only(written[id] ?? {}, (name) => !isUnfinished || !writes.includes(name)) };
    }, {});
  // The text with snapshots saves on its own, and is a branch that the last stage doesn't build on.
  const plain = brought(before.filter(({ stage }) => stage !== 'snapshots' && !(isShort && stage === 'disk')));
  return isShort ? { ...fitForSnapshots(plain), ...brought(before.filter(({ stage }) => stage === 'snapshots')) } : plain;
}

/** With a snapshot, an index is no longer a place in the list. So whatever looks into the log is ours there. */
function fitForSnapshots(theirs: Declarations): Declarations {
  const [plain, short] = [declarationsOf(WHOLE_RAFT), declarationsOf(SNAPSHOT_RAFT)];
  let fit = only(theirs, (name, text) => plain[name] === short[name] && !/\blog\b/.test(text.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')));
  for (let count = Infinity; Object.keys(fit).length < count;) {
    const now = fit;
    const gone = Object.keys(theirs).filter((name) => !(name in plain) && !(name in now));
    count = Object.keys(now).length;
    fit = only(now, (_, text) => !text.match(/[\w$]+/g)?.some((word) => gone.includes(word)));
  }
  return fit;
}

export function startOfStep(step: CourseStep, written: WrittenSteps): string {
  const theirs = broughtInto(step, written);
  const gaps = only(gapsOf(step), (name) => step.begins !== 'flawedUnlessWritten' || !(name in theirs));
  return withDeclarations(baseText(step.stage), { ...theirs, ...gaps });
}

/** The text that the step began with, and our functions in place of the step's. */
export function solutionOfStep({ stage, writes }: CourseStep, start: string): string {
  const ours = declarationsOf(solutionOfStage(stage));
  return withDeclarations(
    start,
    only(ours, (name) => writes.includes(name)),
  );
}

/** What of a text that has passed goes into later steps: the step's functions, and whatever else the learner has added or changed. */
export function writtenIn({ writes, begins }: CourseStep, start: string, text: string): Declarations {
  const given = declarationsOf(start);
  const isAlways = (name: string): boolean =>
    name === 'savesByHand' || (writes.includes(name) && (begins === 'empty' || writes.length === 1));
  return only(declarationsOf(text), (name, declaration) => declaration !== given[name] || isAlways(name));
}

/** A step's text after the learner has changed an earlier step: what they haven't touched here follows, and all else stays. */
export function broughtUpToDate(text: string, startBefore: string, start: string): string {
  if (text === startBefore) return start;
  const [theirs, before] = [declarationsOf(text), declarationsOf(startBefore)];
  const changed = only(declarationsOf(start), (name, declaration) => declaration !== before[name] && theirs[name] === before[name]);
  return withDeclarations(text, changed);
}

/** For homework: a stage with all its gaps at once. The last stage stands for the whole Raft, of which no function is written. */
export function startOfStage(stage: JudgedStage): string {
  if (stage !== 'holdOut') return withDeclarations(baseText(stage), Object.assign({}, ...stepsOfStage(stage).map(gapsOf)) as Declarations);
  const names = Object.keys(emptyBodies).filter((name) => declaredIn(WHOLE_RAFT).has(name));
  return withDeclarations(WHOLE_RAFT, Object.fromEntries(names.map((name) => [name, emptied(WHOLE_RAFT, name)])));
}

/** Without this line the page saves for the node, and the stage "Disk" has nothing to ask. */
export function savesByHand(text: string): boolean {
  return /=\s*true\s*;?$/.test(declarationsOf(text)['savesByHand'] ?? '');
}

/** The first and last line of each of these functions, from 1. */
export function linesOf(text: string, names: readonly string[]): readonly (readonly [from: number, to: number])[] {
  const places = declaredIn(text);
  const line = (at: number): number => text.slice(0, at).split('\n').length;
  return names.flatMap((name) => {
    const place = places.get(name);
    return place === undefined ? [] : [[line(place.from), line(place.to)] as const];
  });
}

/** The same for texts that differ only in comments and white space. */
export function bareCode(text: string): string {
  let [bare, at] = ['', 0];
  typed.parse(text).iterate({
    enter: ({ name, from, to }) => {
      if (!name.endsWith('Comment')) return;
      bare += text.slice(at, from);
      at = to;
    },
  });
  return (bare + text.slice(at)).replaceAll(/\s+/g, '');
}
