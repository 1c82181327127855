import { expect, it } from 'vitest';
import { GrowingFile } from '../../importers/live/growingFile.ts';
import { classifyLines, summariseQuietStretches } from '../../importers/live/quietStretches.ts';
import { decode, importNamedTexts } from '../../importers/read.testkit.ts';
import { systemDefinitions } from '../../importers/systems/definitions.ts';
import { encode, linesOf, listSamples, sampleTexts } from './live.testkit.ts';

const recordings = listSamples('systems').filter((name) => !name.includes('.'));

it.each(recordings)('summarising routine lines keeps every evidence line of %s', (folder) => {
  const texts = sampleTexts(`systems/${folder}`).filter(([name]) => name.endsWith('.log'));
  const trace = importNamedTexts(texts);
  const system = systemDefinitions.find(({ id }) => id === trace.files[0]?.format);
  const lines = texts.flatMap(([, text]) => linesOf(text));
  const evidence = lines.filter((line) => {
    const facts = system?.parse(line.trimEnd());
    return facts !== 'malformed' && facts?.evidence !== undefined;
  });
  expect(evidence).not.toEqual([]);
  const routine = 'served a request\n'.repeat(5);
  for (const line of evidence) {
    const file = new GrowingFile('n1.log');
    file.detected = { format: system?.id };
    // The first line of each pattern is always kept, so only the repeat shows that it counts as evidence.
    file.write(encode(line + routine + line + routine));
    const [classified = []] = classifyLines([file], importNamedTexts([]), decode);
    const kept = summariseQuietStretches(classified, [], 0, Infinity).map(({ number }) => number);
    expect(kept, line).toEqual([1, 2, 3, 7, 12]);
  }
});
