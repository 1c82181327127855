import { headlineFacts, type HeadlineFacts } from '../../../session/facts/headline/headline.ts';
import { earlierViolation } from '../../../session/facts/violations.ts';
import type { Violation } from '../../../trace/verdict.ts';
import type { FirstWords } from '../../../words/catalogue.ts';
import { useClusterState } from '../../state/useClusterState.ts';
import { usePageState } from '../../state/usePageState.ts';
import { useWords } from '../../state/WordsProvider.tsx';
import { useCalm } from '../../state/calmPage.ts';
import { type PlainLog, plainLog } from '../../../session/facts/headline/plainLog.ts';

/** The algorithm in one sentence or two, and what follows from it. */
export function useHeadline(): ReturnType<FirstWords['headline']> {
  const calm = useCalm();
  // Compared as text: most frames say the same.
  const facts = useClusterState((state) =>
    JSON.stringify([
      headlineFacts(state.frame, state.setup.cluster.options),
      earlierViolation(state.frame),
      calm ? plainLog(state.frame) : null,
    ]),
  );
  const waits = usePageState((state) => !state.playing);
  const [now, broken, log] = JSON.parse(facts) as [HeadlineFacts, Violation | null, PlainLog | null];
  return useWords().headline(now, broken, waits, log);
}
