// The status line between the cluster diagram and the timeline. It describes the current event, or offers a first-time visitor
// three ways to get started.

import { X } from 'lucide-react';
import { type ReactNode, Suspense, useEffect } from 'react';
import type { PageController } from '../../../session/contract/page.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import type { FirstRenderWords } from '../../../i18n/catalogue.ts';
import { IconButton } from '../../components/Controls.tsx';
import { LoadingFallback, lazyComponent } from '../../components/lazyComponent.tsx';
import { useWords } from '../../state/language.tsx';
import { openBuiltInRun } from '../../state/builtInRuns.ts';
import { useClusterState, usePage, usePageState } from '../../state/PageProvider.tsx';
import { dismissFirstVisitInvitation, type StatusLineKind, useStatusLine, violationAtPlayhead } from '../../state/statusLineStore.ts';
import { diamondPath } from '../../viz/glyphPaths.ts';
import styles from './StatusLine.module.css';

// One of the three ways to start that a first-time visitor is offered.

type InvitationChoice = keyof FirstRenderWords['statusLine']['invitation']['ways'];
const invitationChoices: readonly InvitationChoice[] = ['election', 'oldLeader', 'breakIt'];

async function startWith(page: PageController, words: FirstRenderWords, way: InvitationChoice): Promise<void> {
  if (way === 'oldLeader') {
    dismissFirstVisitInvitation();
    await openBuiltInRun(page, words, { scenario: 'old-leader-returns' });
    return;
  }
  await ensureFreshRun(page);
  dismissFirstVisitInvitation();
  // For "break it", skip ahead to the first election, because there is nothing to break without a leader.
  if (way === 'election' || (await page.stepTo('election'))) page.play();
}

/** Starts a new run, unless the current one is free play in which nothing has happened yet. */
async function ensureFreshRun(page: PageController): Promise<void> {
  const { story, frame } = page.first.store.getState();
  if (story !== null || frame.endEvents > 0) await page.newRun(firstVisitSetup);
}

/** Offers a first-time visitor three ways to start: watch an election, see an old leader return, or break the cluster. */
export function FirstVisitInvitation() {
  const page = usePage();
  const all = useWords();
  const words = all.statusLine.invitation;
  return (
    <section className={styles.invitation} aria-label={words.label}>
      <p className={styles.head}>
        <strong>{words.label}</strong> <span>{words.or}</span>
      </p>
      {invitationChoices.map((way) => {
        const { name, sentence, length } = words.ways[way];
        return (
          <button key={way} type="button" className={styles.way} onClick={() => void startWith(page, all, way)}>
            <ChoiceIllustration way={way} />
            <span className={styles.text}>
              <strong className="clip">{name}</strong>
              <span className={`${styles.invitationSentence} clip`}>{sentence}</span>
            </span>
            <span className={styles.length}>{length}</span>
          </button>
        );
      })}
      <IconButton label={words.putAway} className={styles.away} onClick={() => dismissFirstVisitInvitation()}>
        <X size={16} />
      </IconButton>
    </section>
  );
}

/** Draws a node: filled for a leader, dashed for a candidate. */
function Disc({ x, y, is, term }: { x: number; y: number; is: 'leader' | 'candidate' | 'follower'; term: number }) {
  const line = `var(--t${term}-line)`;
  return (
    <g transform={`translate(${x} ${y})`} fill="none" stroke={line} strokeWidth="1.5">
      <circle r="8" {...(is === 'candidate' ? { strokeDasharray: '3.2 2.2', fill: 'var(--n-1)' } : {})} />
      {is === 'leader' && <circle r="5.5" fill={`var(--t${term})`} stroke="none" />}
    </g>
  );
}

/** The style of a node without a term colour. */
const grey = { fill: 'none', stroke: 'var(--n-5)', strokeWidth: 1.25 };
const links = 'M36 11 12 38M36 11 60 38M20 38H52';

const pictures: Record<InvitationChoice, ReactNode> = {
  election: (
    <>
      <path d={links} stroke="var(--n-3)" />
      <circle cx="12" cy="38" r="8" {...grey} fill="var(--n-0)" />
      <circle cx="60" cy="38" r="8" {...grey} fill="var(--n-0)" />
      <Disc x={36} y={10} is="candidate" term={1} />
      <path d={diamondPath(4)} transform="translate(26 22)" fill="var(--n-0)" stroke="var(--t1-line)" strokeWidth="1.25" />
      <path d={diamondPath(4.5)} transform="translate(48 25)" fill="var(--t1)" />
    </>
  ),
  oldLeader: (
    <>
      <Disc x={14} y={24} is="leader" term={1} />
      <path d="M31 2 37 46" stroke="var(--n-8)" strokeWidth="1.75" />
      <path d="M56 18V30" stroke="var(--n-3)" />
      <Disc x={56} y={10} is="leader" term={2} />
      <Disc x={56} y={38} is="follower" term={2} />
    </>
  ),
  breakIt: (
    <>
      <path d="M36 11 12 38M20 38H52" stroke="var(--n-3)" />
      <g {...grey}>
        <circle cx="36" cy="10" r="8" />
        <path d="m30.4 4.4 11.2 11.2m0-11.2L30.4 15.6" />
      </g>
      <path d="M24 27 52 23" stroke="var(--n-8)" strokeWidth="1.75" />
      <path d="m52 13 6 6m0-6-6 6" stroke="var(--bad)" strokeWidth="1.75" />
      <Disc x={12} y={38} is="follower" term={1} />
      <Disc x={60} y={38} is="follower" term={1} />
    </>
  ),
};

/** Draws the 72 × 48 px illustration for one way to start, using the stage's symbols. */
function ChoiceIllustration({ way }: { way: InvitationChoice }) {
  return (
    <svg className={styles.picture} width="72" height="48" viewBox="0 0 72 48" aria-hidden>
      {pictures[way]}
    </svg>
  );
}

// The first paint has no event to describe, so these components are in a later chunk. It is requested at once, to be ready for
// the first event.
const currentEventModule = import('./CurrentEvent.tsx');
const violationBar = import('./CurrentEvent.tsx');
const CurrentEventSummary = lazyComponent(async () => (await currentEventModule).CurrentEventSummary);
const ViolationBar = lazyComponent(async () => (await violationBar).ViolationBar);

/**
 * Returns what the status line shows for this cluster: the invitation for first-time visitors, an invariant violation, or the
 * current event.
 */
export function useStatusLineKind(): StatusLineKind {
  const invites = useStatusLine((state) => state.invites);
  const folded = useStatusLine((state) => state.folded);
  const compared = usePageState((state) => state.second !== null);
  return useClusterState((state) => {
    if (invites && state.derived === null && !compared) return 'invitation';
    // A violation appears only while playback is at the event in which it was found.
    const event = violationAtPlayhead(state);
    return event !== null && event !== folded ? 'violation' : 'happened';
  });
}

/**
 * Renders the status line, which shows the current event, an invariant violation or an invitation for first-time visitors. All of
 * its messages share this one place, so that the rest of the layout doesn't move. `place` is `row` across the whole page, `half`
 * under one of two compared clusters, or `phone` under the cluster diagram on a phone.
 */
export function StatusLine({ place = 'row' }: { place?: 'row' | 'half' | 'phone' }) {
  const kind = useStatusLineKind();
  useDismissInvitation();
  return (
    <div className={styles.status} data-slot={kind} data-place={place}>
      <Suspense fallback={<LoadingFallback />}>
        {kind === 'invitation' ? (
          <FirstVisitInvitation />
        ) : kind === 'violation' ? (
          <ViolationBar />
        ) : (
          <CurrentEventSummary touch={place === 'phone'} />
        )}
      </Suspense>
    </div>
  );
}

/** Dismisses the first-visit invitation as soon as the user has started in any other way. */
function useDismissInvitation(): void {
  const playing = usePageState((state) => state.playing);
  const begun = useClusterState(({ story, frame }) => story !== null || frame.eventCount > 0);
  useEffect(() => {
    if (playing || begun) dismissFirstVisitInvitation();
  }, [playing, begun]);
}
