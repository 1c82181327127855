/**
 * Diagnoses a lost leader from the order of one member's lines, for logs without comparable times. Hours may lie between two
 * neighbouring lines, so no such cause is certain.
 */
import type { ConnectionError, LeaderLossEvidenceKind } from './evidence.ts';
import { buildLeaderLossStatement, type LossEvidenceLine, membersThatLoggedLines } from './evidenceIndex.ts';
import type { LeaderLossFacts } from './explicitCauses.ts';
import { isElectionLogged } from './leaderTenures.ts';
import type { LeaderLossCause, LeaderLossStatementKind, LossDiagnosis } from './leaderReport.ts';

/** A line counts only if it is within this many lines of one that shows the loss, in the same member's log. */
const NEARBY_LINES = 30;

function diagnosis(
  cause: LeaderLossCause,
  kind: LeaderLossStatementKind,
  lines: readonly LossEvidenceLine[],
  rest: Partial<LossDiagnosis> = {},
): LossDiagnosis | undefined {
  if (lines[0] === undefined) return undefined;
  const who = lines[0].kind === 'link' ? [...new Set(lines.flatMap(({ peer }) => peer ?? []))] : membersThatLoggedLines(lines);
  return { cause, certain: false, who, went: buildLeaderLossStatement(kind, lines, { at: lines[0].at }), ...rest };
}

export function diagnoseFromLineOrder({ evidence, old, leader, noticed, missed, until }: LeaderLossFacts): LossDiagnosis | undefined {
  const since = old !== undefined && isElectionLogged(old) ? old.proof.at : -Infinity;
  const signs = [noticed, ...missed, ...(old?.end === undefined ? [] : [old.end])];
  const near = (kind: LeaderLossEvidenceKind, to: number, by?: string): LossEvidenceLine[] =>
    evidence
      .find(kind, since, to, by)
      .filter((item) =>
        signs.some((sign) => sign.by === item.by && sign.file === item.file && Math.abs(sign.line - item.line) <= NEARBY_LINES),
      );
  const ofLeader = (kind: LeaderLossEvidenceKind): LossEvidenceLine[] =>
    leader === undefined ? [] : near(kind, old?.end?.at ?? until, leader);
  const isAlone = leader === undefined || old?.end?.kind === 'quorumLost';
  const links = near('link', until)
    .filter(({ by, peer, detail }) => detail !== 'anyPeer' && (isAlone ? by === (leader ?? noticed.by) : peer === leader))
    .filter(({ by, peer, at }) => !evidence.find('linkUp', at, noticed.at, by).some((up) => up.peer === peer));
  const failed = (...errors: ConnectionError[]): LossEvidenceLine[] => links.filter(({ error }) => errors.some((each) => each === error));
  const hanging = failed('timeout', 'noRoute');
  const refused = failed('refused');
  // One dead member doesn't explain the loss if another one hangs. A leader that logs stepping down was running.
  const isEnded = isAlone
    ? hanging.every(({ peer }) => refused.some((each) => each.peer === peer))
    : old?.end === undefined || old.end.kind === 'start';
  const taken = near('takesOver', until).filter(({ peer = leader }) => peer === leader);
  return (
    diagnosis(
      'stopped',
      'signal',
      ofLeader('signal').filter(({ detail }) => detail !== 'reasonUnknown'),
    ) ??
    diagnosis('stopped', 'shutDown', ofLeader('signal'), { rivals: ['ended'] }) ??
    diagnosis('ended', 'crashed', ofLeader('crash')) ??
    diagnosis('moved', 'handOverBegun', isAlone ? [] : ofLeader('handsOver'), { rivals: ['stopped'] }) ??
    (leader === undefined ? undefined : diagnosis('moved', 'stoodUnprompted', taken, { rivals: ['stopped'], who: [leader] })) ??
    diagnosis('certificate', 'badCertificate', failed('certificate')) ??
    diagnosis(
      'address',
      'otherCluster',
      links.filter(({ detail }) => detail === 'otherCluster'),
    ) ??
    diagnosis('address', 'badAddress', failed('address')) ??
    diagnosis('ended', 'refused', isEnded ? refused : [], { rivals: ['network'] }) ??
    diagnosis('disk', 'slowSync', near('slowSync', until), { rivals: ['stalled'] }) ??
    diagnosis('stalled', 'lateHeartbeat', ofLeader('lateHeartbeat'), { rivals: ['disk', 'cpu'], isTie: true }) ??
    diagnosis('network', 'unreachable', links, { rivals: ['stalled', 'ended'], isTie: true })
  );
}
