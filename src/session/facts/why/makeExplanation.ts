// Assembles the answer to a "Why?" question, and adds the caveats that follow from the run's disks, slow nodes and bugs.

import { ruleOverridesByBug } from '../../../bugs/registry.ts';
import { documentedRuleId } from '../../../raft/ruleDescriptions.ts';
import type { Rules } from '../../../raft/rules.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import { violationAtPlayhead } from '../brokenInvariants.ts';
import type { ExplanationEvidenceLine } from './check.ts';
import type { CauseChainStep, Explanation, ExplanationRemark, NoRaftGuaranteeReason, WhyQuestion } from './whyQuestions.ts';

/** Builds an `Explanation` (the answer to a "why?" question), and records in it whether Raft's guarantees apply to this run. */
export function makeExplanation(
  frame: Frame,
  about: WhyQuestion,
  checks: readonly ExplanationEvidenceLine[],
  chain: readonly CauseChainStep[] = [],
  remarks: readonly ExplanationRemark[] = [],
): Explanation {
  const caveats = [...blockedDiskRemarks(frame, about), ...stallRemarks(frame, about), ...bugRemarks(frame, about, checks)];
  return {
    about,
    checks,
    remarks: [...remarks, ...caveats],
    chain,
    uncertainty: uncertaintyReason(frame),
    ...(frame.hasCode && { isUserCode: true }),
  };
}

const kindsThatCountRunningNodes: ReadonlySet<WhyQuestion['kind']> = new Set([
  'waits',
  'notElected',
  'notFollowing',
  'nobodyLeads',
  'down',
  'whatIf',
]);

function stallRemarks(frame: Frame, about: WhyQuestion): ExplanationRemark[] {
  const matters = (id: NodeId) => (about.kind === 'paused' ? about.node === id : kindsThatCountRunningNodes.has(about.kind));
  const nodes = frame.nodes.filter(({ id, status, slow }) => status === 'paused' && slow?.stall && matters(id)).map(({ id }) => id);
  return nodes.length === 0 ? [] : [{ kind: 'stalled', nodes }];
}

/** Returns the remarks on rules that a bug changes. A dry run needs none, because it shows the results with and without the bug. */
function bugRemarks(frame: Frame, about: WhyQuestion, checks: readonly ExplanationEvidenceLine[]): ExplanationRemark[] {
  if ('dryRun' in about) return [];
  const listed = checks.flatMap((check) => ('rule' in check ? (check.rule === 'commits' ? ['mayCommit', 'quorumSize'] : check.rule) : []));
  return changedRuleRemarks(revealedBugs(frame), listed, violationAtPlayhead({ frame }) !== null);
}

/** Returns the bugs that any node has, or none while the user is meant to find them. */
export function revealedBugs(frame: Frame): string[] {
  return frame.hidesConclusions ? [] : [...new Set(frame.nodes.flatMap((node) => node.bugs ?? frame.bugs ?? []))];
}

/** Says that one of `bugs` changes a `listed` rule or, in an answer about a violation, that they change other rules. */
export function changedRuleRemarks(bugs: readonly string[], listed: readonly string[], isViolation: boolean): ExplanationRemark[] {
  const changed = Object.entries(ruleOverridesByBug).flatMap(([bug, overrides]) =>
    bugs.includes(bug) ? (Object.keys(overrides) as (keyof Rules)[]).map(documentedRuleId) : [],
  );
  if (changed.some((rule) => listed.includes(rule))) return [{ kind: 'changedRule' }];
  return isViolation && bugs.length > 0 ? [{ kind: 'otherChangedRule', bugs }] : [];
}

/** Names the full and held disks that an answer depends on. */
function blockedDiskRemarks(frame: Frame, about: WhyQuestion): ExplanationRemark[] {
  return (['full', 'manual'] as const).flatMap((mode) => {
    const nodes = frame.nodes.filter((node) => node.diskMode === mode && dependsOnDisk(about, node)).map(({ id }) => id);
    return nodes.length === 0 ? [] : [{ kind: 'blockedDisks', mode, nodes }];
  });
}

function dependsOnDisk(about: WhyQuestion, { id, status }: NodeFrame): boolean {
  if ('dryRun' in about) {
    const { event, loss, elections } = about.dryRun;
    if (event.node === id)
      return event.persist.length > 0 || elections.some(({ candidate }) => candidate === id) || event.command?.type === 'restart';
    return status === 'up' && (loss !== null || elections.length > 0);
  }
  if (status !== 'up') return false;
  if (about.kind === 'waits') return !['counted', 'answering'].includes(about.copies.states.get(id) ?? 'counted');
  if (about.kind !== 'notElected') return false;
  return id === about.node ? about.ownVote === 'isWritten' : about.missing.some(({ nodes }) => nodes.includes(id));
}

function uncertaintyReason({ bugs = [], nodes, hasCode, invariants, brokenAssumption }: Frame): NoRaftGuaranteeReason | null {
  if (bugs.length > 0 || nodes.some((node) => node.bugs?.length)) return 'bug';
  if (brokenAssumption) return brokenAssumption;
  return invariants.some(({ violation }) => violation !== null) ? 'broken' : hasCode ? 'code' : null;
}
