// Shows the scenario as a Playwright test: in full, with the commands that run it, or only the lines of one step.

import { Download } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { scenarioToPlaywrightTest, stepToPlaywrightLines } from '../../../../session/driving/playwrightExport.ts';
import { hasRefusedStep } from '../../../../session/facts/recorder/recordingFacts.ts';
import type { ScenarioDocument } from '../../../../trace/scenario.ts';
import { Button } from '../../../components/Button.tsx';
import { CopyButton } from '../../../components/CopyableLinkField.tsx';
import { downloadTextFile, runFileName } from '../../../state/files.ts';
import { useCatalogue } from '../../../state/language.tsx';
import { useRecorderWords, useRecording } from '../../../state/recorder/useRecording.ts';
import styles from './PlaywrightTab.module.css';

/** Returns the recording as a test, and a function that saves it. */
export function useGeneratedTest() {
  const { condition: describe } = useRecorderWords();
  const { scenario, results } = useRecording();
  const source = useMemo(
    () => scenarioToPlaywrightTest(scenario, { hasRefusals: hasRefusedStep(results), describe }),
    [scenario, results, describe],
  );
  const download = () => downloadTextFile(source, runFileName(scenario.name ?? null, scenario.seed ?? 1, 'spec.ts'), 'text/plain');
  return { source, download };
}

export function PlaywrightTab() {
  const words = useCatalogue('recorderTools').playwright;
  const { source, download } = useGeneratedTest();
  // Only the package's own server adds this element (cli/site/siteServer.ts).
  const packCommand = document.querySelector<HTMLMetaElement>('meta[name=pack-command]')?.content;
  const commands = setupCommands(packCommand);
  const [sourceBlock, selectableSource] = useSelectableBlock();
  const [commandBlock, selectableCommands] = useSelectableBlock();
  return (
    <div className={styles.tab}>
      <pre ref={sourceBlock} className={styles.source} role="region" aria-label={words.source} tabIndex={0}>
        <HighlightedLines lines={source.trimEnd().split('\n')} />
      </pre>
      <div className={styles.footer}>
        <div className={styles.instruction} role="group" aria-label={words.save}>
          <p>{words.save}</p>
          <Button icon={<Download size={14} />} onClick={download}>
            {words.download}
          </Button>
          <CopyButton text={source} field={selectableSource} />
        </div>
        <div className={styles.instruction} role="group" aria-label={words.run}>
          <p>{words.run}</p>
          <CopyButton text={commands.join('\n')} field={selectableCommands} />
        </div>
        <pre ref={commandBlock} role="region" aria-label={words.commands}>
          {commands.map((command) => (
            <code key={command} className={styles.line}>{`${command}\n`}</code>
          ))}
        </pre>
        {packCommand === undefined && <p>{words.address}</p>}
      </div>
    </div>
  );
}

/** Packing the copy that serves the page takes seconds, whereas an install from git downloads the build tools and builds everything. */
function setupCommands(packCommand: string | undefined): string[] {
  const install =
    packCommand === undefined
      ? ['npm i -D --allow-git=root @playwright/test git+ADDRESS']
      : [packCommand, `npm i -D @playwright/test ./raft-playground-${import.meta.env.PLAYGROUND_VERSION}.tgz`];
  // Without `npm init`, npm would install into a parent folder that has a package.json or node_modules.
  return ['npm init -y', ...install, 'npx playwright install --only-shell chromium', 'npx playwright test'];
}

/** Returns the ref for a block of text, and the one through which `CopyButton` selects it if the clipboard is unavailable. */
function useSelectableBlock() {
  const block = useRef<HTMLPreElement>(null);
  return [block, useRef({ select: () => block.current && getSelection()?.selectAllChildren(block.current) })] as const;
}

export function PlaywrightStepLines({ scenario, index }: { scenario: ScenarioDocument; index: number }) {
  const title = useCatalogue('recorderTools').playwright.step(index + 1);
  const lines = useMemo(() => stepToPlaywrightLines(scenario, index), [scenario, index]);
  if (lines.length === 0) return null;
  return (
    <section className={styles.step} aria-label={title} tabIndex={0}>
      <p>{title}</p>
      <pre>
        <HighlightedLines lines={lines} />
      </pre>
    </section>
  );
}

/** Generated code has so few forms that this pattern highlights it, which saves loading the editor's parser. */
const TOKEN =
  /(?<comment>\/\/.*)|(?<literal>'(?:[^'\\]|\\.)*'|`(?:[^`\\]|\\.)*`|\d[\d.]*)|(?<keyword>(?:import|from|async|await|const|let|for|of)(?= ))|(?<call>\w+(?=\())|\w+|[^]/g;

function HighlightedLines({ lines }: { lines: readonly string[] }) {
  return lines.map((line, i) => (
    <code key={i} className={styles.line}>
      {Array.from(line.matchAll(TOKEN), ({ 0: text, index, groups = {} }) => {
        const kind = Object.keys(groups).find((name) => groups[name] !== undefined);
        return kind === undefined ? (
          text
        ) : (
          <span key={index} data-token={kind}>
            {text}
          </span>
        );
      })}
      {'\n'}
    </code>
  ));
}
