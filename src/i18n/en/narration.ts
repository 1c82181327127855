// Builds the text column of free play: the headline with its explanation, the suggested question, and the list of the user's writes.

import { truncateText } from '../../base/truncateText.ts';
import type { DictCommand, NodeId } from '../../raft/types.ts';
import type { InstalledSnapshot } from '../../session/contract/userActions.ts';
import type { FaultResult, GivingUpReason } from '../../session/facts/headline/faultResults.ts';
import type { ClusterHeadlineFacts } from '../../session/facts/headline/headlineFacts.ts';
import type { MemberChangeResult, UncommittedConfig } from '../../session/facts/headline/memberChanges.ts';
import type { NarrationFacts } from '../../session/facts/headline/narrationFacts.ts';
import type { WriteFate } from '../../session/facts/headline/writeFates.ts';
import type { SuggestedWhyQuestion } from '../../session/facts/suggestions.ts';
import { joinTexts, plainText, type RichText, say } from '../text.ts';
import { describeDiskRewrite } from './brokenAssumptions.ts';
import type { ClusterStatusHeadline, HeadlineTitleSentence } from './headline.ts';
import {
  capitalize,
  describeClusterConfig,
  formatKeyValueWrite,
  formatMs,
  index,
  node,
  nodes,
  pluralize,
  spellNumber,
  term,
} from './nouns.ts';
import { describeRequestFailure } from './refusals.ts';

export const narrationWords = {
  narrate,
  question,
  /** Ends the narration for screen readers while a leader can commit a write. */
  canWrite: 'You can write now.',
  paused: 'Paused. Press Play to continue.',
  writes: { label: 'Your writes', name: capitalizedName, state: writeState },
};

export interface NarrationText {
  readonly title: readonly HeadlineTitleSentence[];
  readonly paragraphs: readonly RichText[];
  /** The state of the cluster, if the title is about something else. After a write, it starts with the result of a later fault. */
  readonly status: ClusterStatusHeadline | null;
}

/** Builds the narration. `cluster` is the headline for `clusterFacts`, which it uses if nothing is more important. */
function narrate(facts: NarrationFacts, clusterFacts: ClusterHeadlineFacts, cluster: ClusterStatusHeadline): NarrationText {
  if (cluster.isFailure) return { title: cluster.title, paragraphs: [cluster.detail], status: null };
  const steady = clusterFacts.kind === 'leads' && clusterFacts.detail.kind === 'log' ? clusterFacts.detail : null;
  const whoLeads = { title: cluster.title, detail: [] };
  switch (facts.kind) {
    case 'broken':
      // The cluster's title ends with the violation.
      return { title: cluster.title.slice(-1), paragraphs: [], status: { title: cluster.title.slice(0, -1), detail: cluster.detail } };
    case 'write': {
      const [title, ...paragraphs] = describeWrite(facts.write);
      const noOp = facts.noOp === null ? [] : say`Entry ${index(facts.noOp)} is a no-op, an empty entry that a new leader adds.`;
      const since = facts.fault === null ? [] : [{ text: describeFault(facts.fault)[0], term: null, tone: 'plain' as const }];
      return outcome([title, ...paragraphs, noOp], { title: [...since, ...cluster.title], detail: [] });
    }
    case 'survived':
      return outcome(
        [
          say`${capitalizedName(facts.write.command)} survived the crash.`,
          say`${node(facts.node)} is down, but ${node(facts.successor)} already had it when it won the election. A node without it couldn’t have won.`,
        ],
        whoLeads,
      );
    case 'fault':
      return outcome([...describeFault(facts.fault), ...describeRemoved(facts.removed)], steady === null ? cluster : whoLeads);
    case 'cluster': {
      const allWell = steady !== null && steady.cutOff.length + steady.absent.down.length + steady.absent.paused.length === 0;
      const detail =
        allWell && facts.elected !== null
          ? say`A majority voted for ${node(facts.elected)}. As long as the others hear its heartbeats, none of them asks for votes.`
          : cluster.detail;
      const rewrite = facts.brokenAssumption && capitalize(describeDiskRewrite(facts.brokenAssumption));
      const warning = rewrite === undefined ? [] : [say`${rewrite} broke an assumption of Raft, so its guarantees no longer apply.`];
      const newConfig = steady === null || facts.newConfig === null ? [] : describeNewConfig(facts.newConfig);
      return { title: cluster.title, paragraphs: [detail, ...newConfig, ...describeRemoved(facts.removed), ...warning], status: null };
    }
  }
}

function describeNewConfig({ config, index: at, leaving }: UncommittedConfig): RichText[] {
  const entry = say`Entry ${index(at)} is the new configuration: ${describeClusterConfig(config)}.`;
  if (leaving === null) return [entry];
  return [entry, say`${node(leaving)} has no vote in it, so its own copy doesn’t count. It steps down once it has committed the entry.`];
}

function describeRemoved(removed: readonly NodeId[]): RichText[] {
  if (removed.length === 0) return [];
  return removed.length === 1
    ? [say`${nodes(removed)} was removed but doesn’t know it, so it still asks for votes when it times out.`]
    : [say`${nodes(removed)} were removed but don’t know it, so they still ask for votes when they time out.`];
}

/** A title, followed by the paragraphs that explain it. */
type Outcome = readonly [title: RichText, ...paragraphs: RichText[]];

function outcome([text, ...paragraphs]: Outcome, status: ClusterStatusHeadline): NarrationText {
  return { title: [{ text, term: null, tone: 'strong' }], paragraphs: paragraphs.filter(({ length }) => length > 0), status };
}

// Writes.

function writeName(command: DictCommand): string {
  if ('set' in command) return formatKeyValueWrite({ key: command.set[0], value: command.set[1] });
  if ('delete' in command) return `the removal of ${truncateText(command.delete, 12)}`;
  return 'cas' in command
    ? `the compare-and-set of ${truncateText(command.cas[0], 12)}`
    : `the append to ${truncateText(command.append[0], 12)}`;
}

/** Names a write at the start of a sentence. A key keeps its spelling. */
function capitalizedName(command: DictCommand): string {
  return 'set' in command ? writeName(command) : capitalize(writeName(command));
}

type FateOf<K extends WriteFate['kind']> = Extract<WriteFate, { kind: K }>;

const STRAY_COPY = 'No node has it in its log, but a message or a disk still has a copy.';

function describeWrite(write: WriteFate): Outcome {
  const name = capitalizedName(write.command);
  switch (write.kind) {
    case 'unhandled':
      return [say`${name} is waiting.`, say`${node(write.to)} hasn’t handled it yet.`];
    case 'refused':
      return [
        say`${name} was refused.`,
        say`${node(write.to)} didn’t add it to its log${write.reason === null ? '' : say`: ${describeRequestFailure(write.reason)}`}.`,
      ];
    case 'waiting': {
      const noOk = write.reply === 'unknown' ? say`Your client got no OK, but it may still be committed.` : [];
      const disks = pluralize(write.heldOn.length, 'its disk holds', 'their disks hold');
      const held = write.heldOn.length === 0 ? [] : say`${nodes(write.heldOn)} can’t save it while ${disks} writes.`;
      return [say`${name} is waiting.`, joinTexts([describeCopies(write), held, noOk])];
    }
    case 'doomed': {
      const { holders } = write;
      const copies = holders.length === 0 ? STRAY_COPY : say`${nodes(holders)} still ${pluralize(holders.length, 'has', 'have')} it.`;
      return [say`${name} can no longer be committed.`, say`${copies} A newer leader has committed a conflicting entry.`];
    }
    case 'committed': {
      if (write.hadNoEffect) return [say`${name} changed nothing.`, say`Its entry is committed, but ${whyNoEffect(write)}.`];
      const safe = 'A majority saved it, so every later leader will have it.';
      if (write.reply === 'ok') return [say`${name} is committed.`, say`${safe} Your client got OK.`];
      if (write.reply === 'pending') return [say`${name} is committed.`, say`${safe} ${node(write.to)} hasn’t replied to your client yet.`];
      return [say`${name} is committed, although your client got no OK.`, say`${safe} A write without OK hasn’t necessarily failed.`];
    }
    case 'gone':
      return [say`${name} is gone.`, ...whyGone(write)];
  }
}

function whyNoEffect({ command, reason, isRetry }: FateOf<'committed'>): RichText {
  if (isRetry) return say`it counts as a retry: its client’s command with this number had already been applied`;
  if (reason?.kind === 'sequencePassed') return say`its client’s later command ${reason.lastSeq} was applied first`;
  if (reason !== null) return describeRequestFailure(reason);
  return ['cas' in command ? 'the comparison failed when it was applied' : 'the key’s value isn’t a list'];
}

function describeCopies({ copies, voterCount: all, hasNonVoters, needed, leader, isJoint, isInNoLog }: FateOf<'waiting'>): RichText {
  if (isInNoLog) return [STRAY_COPY];
  const noun = hasNonVoters ? 'voter' : 'node';
  const have = `${copies === 1 && all === 1 ? `the only ${noun}` : `${spellNumber(copies)} of ${spellNumber(all)} ${pluralize(all, noun, `${noun}s`)}`} ${pluralize(copies, 'has', 'have')} it`;
  if (needed !== null && copies < needed) return say`Only ${have}. It takes ${spellNumber(needed)} to commit it.`;
  return leader === null
    ? say`${capitalize(have)}, but no leader has committed it yet.`
    : say`${capitalize(have)}. ${node(leader)} commits it once it knows that a majority ${isJoint ? 'of both the old and the new voters ' : ''}has saved it.`;
}

function whyGone({ to, had, voterCount: all, minority, deletedFrom, replacedBy }: FateOf<'gone'>): RichText[] {
  if (had.length === 0) return [say`${node(to)} went down before it handled the write, so your client never got OK.`];
  const uncommitted = minority
    ? say`Only ${nodes(had)} had it. ${capitalize(spellNumber(had.length))} of ${spellNumber(all)} isn’t a majority, so it was never committed`
    : say`${nodes(had)} had it, but no leader committed it`;
  const removed =
    replacedBy === null
      ? say`${nodes(had)} went down before saving it to disk.`
      : say`${node(replacedBy.leader)} won ${term(replacedBy.term)} without it, and ${nodes(deletedFrom)} had to delete it.`;
  return [say`${uncommitted}, and your client never got OK.`, removed];
}

/** Returns a write's state in a few words, for the list of writes. */
function writeState(write: WriteFate): string {
  const on = (copies: number) =>
    copies === write.voterCount && copies > 2
      ? `on all ${spellNumber(copies)}`
      : `on ${spellNumber(copies)} of ${spellNumber(write.voterCount)}`;
  switch (write.kind) {
    case 'unhandled':
      return `waiting for ${write.to}`;
    case 'refused':
      return `refused by ${write.to}`;
    case 'waiting':
    case 'committed':
      if (write.kind === 'committed' && write.hadNoEffect) return 'committed, no effect';
      return `${write.kind}, ${on(write.copies)}${write.hasNonVoters ? pluralize(write.voterCount, ' voter', ' voters') : ''}`;
    case 'doomed':
      return 'can’t be committed';
    case 'gone':
      return write.deletedFrom.length === 0 ? 'lost, never saved' : `deleted from ${plainText(nodes(write.deletedFrom))}`;
  }
}

// Faults and repairs.

const SILENT_LOSS = 'Nodes aren’t told of a loss. They try again when a timer runs out.';

function describeFault(fault: FaultResult): Outcome {
  switch (fault.kind) {
    case 'down':
    case 'frozen':
      return [say`${node(fault.node)} is ${fault.kind}.`];
    case 'diskFull':
      return fault.hasStopped
        ? [say`${node(fault.node)} has stopped, because its disk is full.`, say`Free up space before you restart it.`]
        : [say`${node(fault.node)}’s disk is full.`, say`Its next write will fail, and that stops the node.`];
    case 'diskHeld':
      return [
        say`${node(fault.node)}’s disk holds its writes.`,
        say`The node can’t save a vote or an entry until you release them in its Disk menu.`,
      ];
    case 'backedUp':
      return [say`${node(fault.node)}’s disk has been backed up.`, say`A backup can be restored only while its node is down.`];
    case 'nothingToHeal':
      return [say`No link was cut, so there was nothing to heal.`];
    case 'loss':
      return [
        say`The network loses ${fault.probability === 1 ? 'every new message' : `about ${Number((100 * fault.probability).toPrecision(3))}\u00a0% of messages`}.`,
        [fault.probability === 1 && fault.hasDuplicates ? 'Only duplicates get through.' : SILENT_LOSS],
      ];
    case 'deadLinks':
      return [say`Some links lose every new message.`, [SILENT_LOSS]];
    case 'leaderDown':
      return [say`The leader is down.`, say`A new one needs the votes of a majority, which can take several elections.`];
    case 'tookOver':
      return [say`${node(fault.successor)} took over from ${node(fault.node)}.`, say`${node(fault.node)} is still down.`];
    case 'partitioned':
      return [fault.side === null ? say`Some links are cut.` : say`${nodesAre(fault.side)} partitioned from the rest.`];
    case 'back':
      return [say`${node(fault.node)} is back.`, say`It missed no committed entry.`];
    case 'catchingUp': {
      const them = pluralize(fault.missing, 'it', 'them');
      return [
        say`${node(fault.node)} is back and has missed ${spellNumber(fault.missing)} ${pluralize(fault.missing, 'entry', 'entries')}.`,
        fault.from === null
          ? say`It needs a leader that can send ${them}.`
          : fault.discarded === null
            ? say`The leader, ${node(fault.from)}, is bringing it up to date.`
            : say`The leader, ${node(fault.from)}, has discarded entry ${index(fault.discarded)}, which ${node(fault.node)} needs next. It can only send a snapshot instead.`,
      ];
    }
    case 'saving':
      return [say`${node(fault.node)} is back and has yet to save what it missed.`, say`A crash would lose what is only in its memory.`];
    case 'caughtUp':
      return [
        say`${node(fault.node)} has caught up.`,
        say`It now has everything that was committed before it came back.`,
        describeSnapshots(fault.snapshots),
      ];
    case 'healed':
      return describeHeal(fault);
    case 'gaveUp':
      return describeGivingUp(fault.node, fault.reason);
    case 'membersChanged':
      return describeMemberChange(fault);
    case 'changeLost':
      return [
        say`${node(fault.node)}’s change of members can no longer be committed.`,
        say`${node(fault.node)} put it in entry ${index(fault.index)}. A newer leader has committed a log without it.`,
      ];
  }
}

function describeMemberChange({ config, removed, voters, learners, steppedDown }: MemberChangeResult): Outcome {
  const areNow = (ids: readonly NodeId[], place: string) =>
    ids.length === 0 ? [] : say`${nodesAre(ids)} now ${pluralize(ids.length, `a ${place}`, `${place}s`)}.`;
  const [title = say`The members stay as they were.`, ...others] = [
    steppedDown === null ? [] : say`${node(steppedDown)} stepped down, because it is no longer a voter.`,
    removed.length === 0 ? [] : say`${nodes(removed)} ${pluralize(removed.length, 'was', 'were')} removed.`,
    areNow(voters, 'voter'),
    areNow(learners, 'learner'),
  ].filter(({ length }) => length > 0);
  return [title, joinTexts([...others, say`The new configuration is committed: ${describeClusterConfig(config)}.`])];
}

function describeGivingUp(leader: NodeId, reason: GivingUpReason): Outcome {
  if ('target' in reason)
    return [say`${node(leader)} gave up handing over to ${node(reason.target)}.`, say`${describeRequestFailure(reason)}.`];
  const why =
    reason.kind === 'silent'
      ? say`${node(reason.peer)} didn’t reply for ${formatMs(reason.timeoutMs)}, so it couldn’t catch up`
      : say`${nodes(reason.joining)} didn’t catch up in ${reason.rounds} rounds`;
  return [say`${node(leader)} gave up the change of members.`, say`${why}. The members stay as they were.`];
}

function describeHeal({ missed, behind, snapshots }: Extract<FaultResult, { kind: 'healed' }>): Outcome {
  if (missed.length === 0) return [say`The network has healed.`];
  if (behind.length > 0) return [say`The network has healed, but ${nodesAre(behind)} still behind.`, describeSnapshots(snapshots)];
  const have = pluralize(missed.length, 'has', 'have');
  return [
    say`${nodes(missed)} ${have} caught up.`,
    say`${pluralize(missed.length, 'It', 'They')} now ${have} everything that was committed before the network healed.`,
    describeSnapshots(snapshots),
  ];
}

function describeSnapshots(snapshots: readonly InstalledSnapshot[]): RichText {
  return joinTexts(
    snapshots.map(
      (each) =>
        say`${node(each.from)} had discarded old entries, so it sent ${node(each.node)} a snapshot up to entry ${index(each.index)} instead.`,
    ),
  );
}

function nodesAre(ids: readonly NodeId[]): RichText {
  return say`${nodes(ids)} ${pluralize(ids.length, 'is', 'are')}`;
}

function question(asked: SuggestedWhyQuestion): string {
  switch (asked.kind) {
    case 'waits':
      return `Why isn’t ${writeName(asked.write)} committed yet?`;
    case 'committed':
      return `Why is ${writeName(asked.write)} committed?`;
    case 'deleted':
      return `Why was ${writeName(asked.write)} deleted?`;
    case 'thinksItLeads':
      return `Why does ${asked.about.node} still think it leads?`;
    case 'notElected':
      return asked.hopeless === true ? `Why can’t ${asked.about.node} win?` : `Why isn’t ${asked.about.node} the leader yet?`;
    case 'leads':
      return `Why did ${asked.about.node} win?`;
    case 'joint':
      return `Why does ${asked.about.node} need two majorities?`;
    case 'stepDown':
      return `Why did ${asked.node} step down?`;
    case 'new':
      return `Why does ${asked.about.node} do nothing?`;
    case 'getsSnapshot':
      return `Why does ${asked.about.node} get a snapshot?`;
    case 'gotSnapshot':
      return `Why did ${asked.node} get a snapshot?`;
    case 'down':
      return asked.hasStopped ? `Why did ${asked.about.node} stop?` : `What survived ${asked.about.node}’s crash?`;
  }
}
