/** Pictures of a run: how they are made, what stands on them, and what is said when one is opened. */
import { grouped } from '../../base/grouped.ts';
import { counted } from './nouns.ts';

export const pictures = {
  title: 'Picture',
  detail: 'The picture contains the run. Drop it on this page to open it.',
  shows: 'Shows',
  parts: { stage: 'Stage', logs: 'Logs', timeline: 'Timeline', whole: 'Whole' },
  theme: 'Theme',
  themes: { light: 'Light', dark: 'Dark' },
  width: 'Width',
  /** Beside the width. */
  height: (height: number) => `× ${grouped(height)} px`,
  wrongWidth: (least: number, most: number) => `Expected ${grouped(least)} to ${grouped(most)} px.`,
  format: 'Format',
  code: 'QR code',
  noCode: 'This link’s QR code needs a wider picture.',
  save: 'Save',
  copy: 'Copy picture',
  copied: 'Copied. A pasted picture may lose its run. Save the picture to keep the run in it.',
  notCopied: 'Your browser blocked the clipboard. Save the picture instead.',
  notMade: 'This browser can’t make a picture that large. Choose a smaller width, or SVG.',
  /** The picture for those who don't see it. */
  alt: (headline: string, name: string, time: string) => `${name}, at ${time}. ${headline}`,
  untitled: 'A Raft cluster',
  /** On the picture; one that was copied or sent may be no more than a picture, so it is the file that opens. */
  opensAt: (address: string) => `This picture’s file opens the run at ${address}`,
  /** Under logs: entries before and after those in the picture. */
  cut: (before: number, after: number) => {
    const earlier = before === 0 ? [] : [`… ${counted(before, 'earlier entry', 'earlier entries')}`];
    const later = after === 0 ? [] : [`… ${after} more after these`];
    return [...earlier, ...later].join('   ');
  },
  noRun: 'This picture contains no run. Some programs remove the run when they send pictures. Ask for the file or the link.',
};
