// Implements the `PlaygroundDriver` interface of `drivingContract.ts`, through which tests and scripts control the page.

import { escapeAndTruncate } from '../../../base/escapeText.ts';
import { quoteForMessage } from '../../../base/quote.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { parseJson } from '../../../scenarios/decode/json.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { ClusterNow, NewCluster, PlaygroundDriver, RunSource } from '../../../session/driving/drivingContract.ts';
import { EngineRefusedError } from '../../../session/page/channel/engineClient.ts';
import { SCENARIO_VERSION, type ScenarioDocument } from '../../../trace/scenario.ts';
import { describeCommandRefusal } from '../../../i18n/en/refusals.ts';
import { MAX_REPORT_LINE_LENGTH } from '../../../i18n/en/scenarioReport.ts';
import { toStableWording } from '../../../i18n/en/scenarioReasons.ts';
import { openUrlHash } from '../routes/routes.ts';
import { shareUrlHashOf } from '../../state/address/shareLinks.ts';
import { getDisplayedFrame, toDriverClusterState } from './driverState.ts';
import { withConsentPromptAnswered, runThrowingIfRefused, waitUntilIdle } from './pageCalls.ts';
import { ScenarioStepPlayer, type Warn } from './scenarioStepPlayer.ts';
import { checkProperties, playToEnd } from './verdicts.ts';
import { sendRequestAndWait, waitForNodeConvergence, waitForClientReplies, waitForCondition, waitForLeader } from './waits.ts';
import { cancelNavigation } from '../../state/navigation.ts';

export function createAutomationDriver(page: PageController): PlaygroundDriver {
  const warnings = new Set<string>();
  const warn: Warn = (warning) => warnings.add(escapeAndTruncate(warning, MAX_REPORT_LINE_LENGTH));
  let steps = new ScenarioStepPlayer(page, warn);
  /** Runs `work` once the page is idle, and turns a refusal by the engine into an Error with a readable message. */
  const call = async <T>(work: () => T | Promise<T>): Promise<T> => {
    await waitUntilIdle(page);
    try {
      return await work();
    } catch (error) {
      throw error instanceof EngineRefusedError ? new Error(toStableWording(describeCommandRefusal(error.reason))) : error;
    }
  };
  const act = (work: () => unknown): Promise<ClusterNow> =>
    call(async () => {
      await work();
      return toDriverClusterState(getDisplayedFrame(page));
    });
  return {
    version: 1,
    open: (source) =>
      act(async () => {
        const runsCode = !('link' in source) || source.runCode === true;
        const otherwise = 'link' in source ? `${quoteForMessage(source.link)} is no link to a run.` : undefined;
        await withConsentPromptAnswered(page, runsCode, () => runThrowingIfRefused(page, () => openSource(page, source), otherwise));
        steps = new ScenarioStepPlayer(page, warn);
        const { bugs, code } = page.first.store.getState().setup.cluster;
        if (bugs.length > 0 && code !== undefined && code.rule === undefined && code.nodes === undefined)
          warn('bugs change only the built-in Raft, and every node runs your code.');
      }),
    now: () => act(() => undefined),
    who: (reference) => call(() => steps.resolve(reference)),
    step: (step) => act(() => steps.play(step)),
    until: (condition, within, name = String(condition)) => act(() => waitForCondition(page, condition, name, within)),
    playToEnd: () => act(async () => steps.continueAfter(await playToEnd(page, warn))),
    checkProperties: () => call(() => checkProperties(page, warn)),
    leader: ({ within } = {}) => call(() => waitForLeader(page, within)),
    agreement: (nodes = [], { within } = {}) =>
      act(async () => {
        await waitForNodeConvergence(page, nodes, within);
        for (const { id, status } of getDisplayedFrame(page).nodes)
          if (status === 'down' && nodes.includes(id)) warn(`${id} is down, so only its disk was compared.`);
      }),
    answer: ({ within } = {}) => call(() => waitForClientReplies(page, within)),
    write: (key, value, { to, within } = {}) =>
      call(() => sendRequestAndWait(page, to, within, (node) => steps.play({ propose: { to: node, set: [key, value] } }))),
    read: (key, { from, mode, within } = {}) =>
      call(() =>
        sendRequestAndWait(page, from, within, (node) => steps.play({ read: { to: node, key, ...(mode !== undefined && { mode }) } })),
      ),
    changeCode: (text) => act(() => runThrowingIfRefused(page, () => withConsentPromptAnswered(page, true, () => replaceCode(page, text)))),
    handlerRun: (event) => call(() => page.first.handlerRun({ event })),
    link: () => call(() => shareUrlHashOf(page, { branches: false, moment: true, view: false })),
    scenario: () => call(() => page.first.exportScenario()),
    takeWarnings: () => {
      const taken = [...warnings];
      warnings.clear();
      return Promise.resolve(taken);
    },
  };
}

async function replaceCode(page: PageController, text: string | null): Promise<boolean> {
  const { code } = page.first.store.getState().setup.cluster;
  const end = await (await page.code()).remake(text === null ? null : { ...code, text });
  if (end === 'stopped') page.notify('bad', { kind: 'refused', reason: { kind: 'codeStuck' } });
  return end === 'done';
}

const DEFAULT_SCENARIO: ScenarioDocument = { version: SCENARIO_VERSION, cluster: { nodes: ['S1', 'S2', 'S3', 'S4', 'S5'] } };

/** The fields that override a scenario's own. Others are ignored, because tests pass whole test cases, such as `{ title, scenario }`. */
const SETTINGS: Record<keyof NewCluster, true> = {
  nodes: true,
  seed: true,
  network: true,
  disk: true,
  options: true,
  bugs: true,
  code: true,
  voters: true,
  learners: true,
};

function openSource(page: PageController, source: RunSource): Promise<boolean> {
  cancelNavigation();
  if ('link' in source) return openUrlHash(page, source.link.slice(Math.max(0, source.link.indexOf('#'))));
  checkScenarioArgument(source);
  const given = Object.entries<unknown>({ ...source }).filter(([, value]) => value !== undefined);
  const text =
    'scenario' in source
      ? withSettings(
          source.scenario,
          given.filter(([key]) => key in SETTINGS),
        )
      : withSettings(DEFAULT_SCENARIO, given);
  // Decode the scenario here only to throw the parser's own error, which is more precise than the page's notice.
  decodeScenario(text);
  return page.openScenario(text, 'the run');
}

/** Explains the mistakes in a call of `open` that the parser would report as a malformed document. */
function checkScenarioArgument(source: RunSource): void {
  if (!('scenario' in source)) {
    if ('version' in source && 'cluster' in source) throw new Error('This is a scenario. Pass it as open({ scenario }).');
    return;
  }
  const scenario: unknown = source.scenario;
  const isPath = typeof scenario === 'string' && /^[^{\n]+\.json$/i.test(scenario);
  if (scenario === undefined || isPath || ArrayBuffer.isView(scenario))
    throw new Error("scenario: expected a document or its text. For a file, pass readFileSync(path, 'utf8').");
}

/** Returns the text of the scenario, in which the given settings replace its own. */
function withSettings(scenario: ScenarioDocument | string, given: readonly [string, unknown][]): string {
  const text = typeof scenario === 'string' ? scenario : JSON.stringify(scenario);
  if (given.length === 0) return text;
  const document = parseJson(text) as unknown as ScenarioDocument;
  const {
    nodes,
    seed = document.seed,
    network = document.network,
    disk = document.disk,
    ...cluster
  }: NewCluster = Object.fromEntries(given);
  const ids = typeof nodes === 'number' ? Array.from({ length: nodes }, (_, i) => `S${i + 1}`) : nodes;
  return JSON.stringify({
    ...document,
    seed,
    cluster: { ...document.cluster, ...(ids !== undefined && { nodes: ids }), ...cluster },
    network,
    disk,
  });
}
