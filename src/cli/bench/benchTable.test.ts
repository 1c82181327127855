import { expect, test } from 'vitest';
import { formatRoundedCount, formatBenchMarkdownTable, median, formatRatio } from './benchTable.ts';

test('aligns the columns under a header', () => {
  const table = formatBenchMarkdownTable([{ label: 'speed', result: '1,000 a second', baseline: '2×' }]);
  expect(table.split('\n')).toEqual([
    '| benchmark | result         | compared with |',
    '|-----------|----------------|---------------|',
    '| speed     | 1,000 a second | 2×            |',
  ]);
});

test('formats counts and ratios, and computes medians', () => {
  expect([formatRoundedCount(57_012.4), formatRatio(1.526), median([3, 1, 2]), median([1, 2, 3, 4])]).toEqual(['57,012', '1.53×', 2, 3]);
});
