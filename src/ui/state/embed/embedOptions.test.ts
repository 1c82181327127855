import { expect, it } from 'vitest';
import { buildEmbedSnippet, defaultEmbedOptions, parseEmbedOptions } from './embedOptions.ts';

it('parses panels, theme and autoplay from the query string', () => {
  expect(parseEmbedOptions('?embed=1')).toEqual({ options: defaultEmbedOptions, error: null });
  expect(parseEmbedOptions('?embed=1&show=timeline,stage&theme=dark&autoplay=1')).toEqual({
    options: { panels: ['stage', 'timeline'], theme: 'dark', autoplay: true },
    error: null,
  });
});

it.each([
  ['?show=stage,log', 'show: expected one of "stage", "logs" or "timeline", found "log" (did you mean "logs"?)'],
  ['?theme=black', 'theme: expected one of "light" or "dark", found "black"'],
])('%s gives an error message and the default options', (search, defect) => {
  expect(parseEmbedOptions(search)).toEqual({ options: defaultEmbedOptions, error: defect });
});

it('the embed snippet links to the run and escapes its title', () => {
  const lines = buildEmbedSnippet('https://example.org/raft/?x#scenario=figure-7&at=c', ['stage'], 'A "run" <script>');
  expect(lines).toBe(
    '<iframe src="https://example.org/raft/?embed=1&amp;show=stage#scenario=figure-7&amp;at=c"\n' +
      '  width="720" height="420" style="max-width: 100%" loading="lazy" title="A &quot;run&quot; &lt;script>"></iframe>',
  );
});
