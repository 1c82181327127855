/** DOM tests of the sheet that the page prints. */
import { screen } from '@testing-library/dom';
import { expect, it } from 'vitest';
import { rowsIn, textsIn } from './support/queries.ts';
import { openPage, settle } from './support/page.tsx';
import figure8 from '../../scenarios/library/figure-8-overwritten.json' with { type: 'json' };

it('prints each chapter of Figure 8 with the logs at its end', async () => {
  await openPage({ address: '#scenario=figure-8-overwritten' });
  dispatchEvent(new Event('beforeprint'));
  await settle();
  const sheet = screen.getByRole('article');
  expect(textsIn(sheet, 'header > *')).toEqual([figure8.name, figure8.description]);
  expect(textsIn(sheet, 'h2')).toEqual([...figure8.chapters.map(({ name }, i) => `(${'abcde'[i]}) ${name}`), 'Marks', 'Notes']);
  expect(sheet.textContent).toContain(figure8.ending.saw);
  expect(textsIn(sheet, 'footer').join()).toContain('P5.4.2, Figure 8.');

  const second = sheet.querySelectorAll('section')[1] as HTMLElement;
  expect(textsIn(second, 'p')).toEqual(figure8.chapters[1]?.text);
  expect(textsIn(second, 'thead th')).toEqual(['1', '2']);
  expect(rowsIn(second)).toEqual([
    ['S1 down', '1', '2'],
    ['S2 follower', '1', '2'],
    ['S3 follower', '1', ''],
    ['S4 follower', '1', ''],
    ['S5 leader', '1', '3'],
  ]);
  expect(textsIn(second, '[data-committed]')).toEqual(['1', '1', '1', '1', '1']);

  dispatchEvent(new Event('afterprint'));
  await settle();
  expect(sheet.isConnected).toBe(false);
});
