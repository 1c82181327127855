/** Verifies explanations of events, of messages, and of what would happen if the user intervened. */
import type { EventWhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { NodeId } from '../../../raft/types.ts';
import type { EventId } from '../../../trace/ids.ts';
import type { ExplanationTruthChecks } from './claims.ts';
import { checkWhatIfPrediction } from './whatIfChecks.ts';
import { checkEventNotes } from './noteChecks.ts';
import type { SimulationGroundTruth } from './simulationGroundTruth.ts';

/** Checks whether the node was down right after that event. */
function isDown(now: SimulationGroundTruth, event: EventId, id: NodeId): boolean {
  const state = now.run.nodeStateAt(event, id);
  return state === null ? now.simulation.setup.cluster.nodes.some((node) => node.id === id && !node.up) : state.status === 'down';
}

/** The kinds of note that can answer each question about an event. An empty list accepts any note. */
const answeringNotes: { readonly [A in EventWhyQuestions['event']['asks']]: readonly string[] } = {
  why: [],
  did: [],
  where: [],
  stepDown: ['steppedDown', 'quorumLost'],
  refuse: ['appendRefused', 'voteRefused', 'preVoteRefused', 'chunkRefused'],
  ignore: ['voteIgnored'],
  vote: ['voteGranted'],
};

export const eventExplanationChecks: ExplanationTruthChecks<EventWhyQuestions> = {
  event: ({ asks, event, only }, now) => {
    const { node, message } = event;
    const state = now.run.before(event.id - 1, (_, each) => each?.node === node);
    const before = state === null ? null : now.run.stateAfter(state.id);
    return {
      is: {
        'it is an event of this run': now.run.events[event.id - 1]?.notes === event.notes,
        'it has that reason': only === undefined || event.notes.includes(only),
        'it led or stood for election, and does no more':
          asks !== 'stepDown' ||
          (before !== null && ['leader', 'candidate'].includes(before.role) && now.run.stateAfter(event.id)?.role !== before.role),
        'the answer is about what is asked': answeringNotes[asks].length === 0 || answeringNotes[asks].includes(only?.what ?? ''),
        'there is a sender to speak of': !['refuse', 'ignore', 'vote'].includes(asks) || message !== null,
        'it still votes for that one': asks !== 'vote' || (node !== null && now.memory(node).votedFor === message?.message.from),
        'it has happened': event.id <= now.at || asks === 'did',
        ...(event.id === now.at ? checkEventNotes(event, now) : {}),
      },
    };
  },
  lost: ({ envelope, event, wasInInbox, lacks }, now) => {
    const { id, message, sentBy } = envelope;
    const { lost } = event?.message ?? envelope;
    const entries = message.type === 'AppendEntries' ? message.entries : [];
    const { from, to } = message;
    const at = event?.id ?? sentBy;
    return {
      is: {
        'it isn’t under way': now.simulation.inFlight(id).length === 0,
        'nobody has handled it': now.run.before(now.at, ({ kind, message: other }) => kind === 'deliver' && other?.id === id) === null,
        'the link was cut': lost !== 'cut' || now.run.wasCut(at, from, to),
        'the network dropped it, and nothing else': lost !== 'loss' || (event === null && !now.run.wasCut(at, from, to)),
        'its receiver was down': lost !== null || (event !== null && (wasInInbox || !now.run.wasCut(at, from, to)) && isDown(now, at, to)),
        'it was in the inbox':
          wasInInbox === (now.run.before(at, ({ kind, message: other }) => kind === 'inbox' && other?.id === id) !== null),
        'its receiver lacks that, and has the rest': entries.every(
          (entry) => now.has(to, entry.index, entry.term) !== lacks.includes(entry),
        ),
        'what it lacks is in one piece': lacks.every(({ index }, i) => index === (lacks[0]?.index ?? 0) + i),
      },
    };
  },
  arrives: ({ dryRun }, now) => ({ is: checkWhatIfPrediction('hear', dryRun, now) }),
  whatIf: ({ step, dryRun }, now) => ({ is: checkWhatIfPrediction(step, dryRun, now) }),
};
