// Plays a run through the three suggested buttons, and reads the text column as the page would show it.

import { buildClusterStatusHeadline } from '../../../i18n/en/headline.ts';
import { narrationWords } from '../../../i18n/en/narration.ts';
import { suggestedActionWords } from '../../../i18n/en/sidePanelWords.ts';
import { plainText } from '../../../i18n/text.ts';
import { TestPage } from '../../../session/engine/page.testkit.ts';
import { latestViolationBeforeCursor } from '../../../session/facts/brokenInvariants.ts';
import { clusterHeadlineFacts } from '../../../session/facts/headline/headlineFacts.ts';
import { narrationFacts } from '../../../session/facts/headline/narrationFacts.ts';
import { writeFates } from '../../../session/facts/headline/writeFates.ts';
import { suggestActions, suggestWhyQuestion } from '../../../session/facts/suggestions.ts';
import { firstVisitSetup } from '../../../session/page/initialRun.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { RunSetup } from '../../../trace/run.ts';

/** The positions of the suggested buttons. The last two also undo their fault. */
export const [WRITE, CRASH, PARTITION] = [0, 1, 2];

export interface ShownText {
  readonly title: string;
  /** The paragraphs under the title, including the state of the cluster. */
  readonly body: string;
  readonly question: string;
  readonly writes: readonly string[];
}

const spaced = (text: string) => text.replaceAll('\u00a0', ' ');

export class Player {
  readonly page = new TestPage();

  /** Opens the first visit's run with `changes`, and plays `waitMs` of it. */
  static async start(changes: Partial<RunSetup> = {}, waitMs = 1000): Promise<Player> {
    const player = new Player();
    await player.page.open({ ...firstVisitSetup, ...changes });
    await player.wait(waitMs);
    return player;
  }

  get time(): number {
    return this.page.state.frame.time;
  }

  async wait(ms: number): Promise<void> {
    await this.page.play(this.time + ms);
  }

  async give(command: RunCommand): Promise<void> {
    await this.page.command(command, this.time);
  }

  /** Returns the command of a suggested button, or null if the button is disabled. */
  commandOf(button: number): RunCommand | null {
    return suggestActions(this.page.state.frame)[button]?.command ?? null;
  }

  /** Presses a button, unless it is disabled, and then plays `waitMs`. */
  async press(button: number, waitMs = 0): Promise<void> {
    const command = this.commandOf(button);
    if (command !== null) await this.give(command);
    if (waitMs > 0) await this.wait(waitMs);
  }

  get buttons(): string[] {
    return suggestActions(this.page.state.frame).map((offer) => spaced(suggestedActionWords.offer(offer)));
  }

  get text(): ShownText {
    const { state } = this.page;
    const { frame } = state;
    const facts = clusterHeadlineFacts(frame, state.setup.cluster.options);
    const cluster = buildClusterStatusHeadline(facts, latestViolationBeforeCursor(frame));
    const { title, paragraphs, status } = narrationWords.narrate(narrationFacts(frame), facts, cluster);
    const body = [...paragraphs, ...(status?.title ?? []).map(({ text }) => text), status?.detail ?? []];
    const question = suggestWhyQuestion(state);
    return {
      title: spaced(title.map(({ text }) => plainText(text)).join(' ')),
      body: spaced(body.map(plainText).join(' ').trim()),
      question: question === null ? '' : spaced(narrationWords.question(question)),
      writes: writeFates(frame).map((write) =>
        spaced(`${narrationWords.writes.name(write.command)}: ${narrationWords.writes.state(write)}`),
      ),
    };
  }
}
