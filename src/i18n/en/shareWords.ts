// Defines the UI texts for sharing a run as a link, as an image, or as HTML to embed in another page.

import { formatWithCommas, formatMsAsSeconds } from '../../base/numberFormat.ts';
import type { NodeId } from '../../raft/types.ts';
import type { RunBranchInfo } from '../../session/contract/frame.ts';
import type { RunFingerprint, ShareLinkErrorReason } from '../../session/links/linkContents.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { plainText, say, type SentenceBuildersByKind, buildSentenceForKind } from '../text.ts';
import { canvasBlocked } from './exportWords.ts';
import { countWithNoun } from './nouns.ts';
import { formatFailureReason } from './refusals.ts';
import { playbackWords } from './transportWords.ts';

// Explains why a shared link can't be opened.

export function describeShareLinkError(of: ShareLinkErrorReason): string {
  return plainText(buildSentenceForKind(linkErrors, of));
}

const linkErrors: SentenceBuildersByKind<ShareLinkErrorReason> = {
  noRun: () => say`This address doesn’t contain a run.`,
  newer: ({ version }) => say`This link was made by a later version of the page (its format is ${version}).`,
  cutOff: () => say`This link was cut off: its end is missing. Copy the whole link again.`,
  altered: () => say`Some characters of this link were changed on the way. Copy it again.`,
  tooLarge: ({ most }) => say`This link is too large. The page reads at most ${formatWithCommas(most)} characters.`,
  impossible: ({ defect }) => say`This link isn’t valid. ${defect}.`,
};

// Labels of the share dialog, and the messages shown when a link can't be opened or plays differently.

export const shareWords = {
  title: 'Share',
  detail: 'This link opens your run, ready to be continued.',
  notImportedLogs:
    'Imported logs can’t be shared. This link opens a simulated run. For a report on the logs, run raft-playground check-logs.',
  localOnly: 'This address works only on this device. On another, replace the part before # with the playground’s address there.',
  link: 'Link',
  copied: 'Copied',
  copy: 'Copy',
  /** The button's label if the clipboard is unavailable, in which case the button selects the text. */
  select: 'Select',
  send: 'Send…',
  length: {
    label: 'Length of the link',
    of: (most: number) => `of ${formatWithCommas(most)} characters`,
    fits: 'fits a QR code',
    tooLong: 'too long for some chats',
    without: (length: number) => `without branches ${formatWithCommas(length)}`,
    noCode: (length: number) =>
      `A QR code has room for 2,953 characters, and this link has ${formatWithCommas(length)}. Send the link instead.`,
  },
  code: {
    label: 'QR code of the link',
    title: 'Scan to open this run',
    scan: 'scan to open',
    larger: 'Larger',
  },
  holds: 'What it holds',
  characters: 'characters',
  parts: { run: 'Run', story: 'Story', branches: 'Branches', moment: 'Moment', view: 'View' },
  story: 'its texts and assertions',
  otherCode: 'The link has the code that the nodes run, which differs from the code in the editor.',
  always: 'A link always holds the run',
  run: (seed: number, nodes: number, acts: number, hasCode: boolean) =>
    `${hasCode ? 'the code, ' : ''}seed ${seed}, ${countWithNoun(nodes, 'node')}, ${countWithNoun(acts, 'command')}`,
  offered: (title: string) => `“${title}”, which comes with the page`,
  branches: (branches: readonly RunBranchInfo[], shown: number) =>
    branches.map((branch) => `${playbackWords.branch(branch)}${branch.id === shown ? ' (open)' : ''}`).join(' · '),
  /** `time` is null if the run has no clock and counts events instead. */
  moment: (event: EventId, time: VirtualMs | null) => {
    if (event === 0 && (time ?? 0) === 0) return 'the beginning';
    return `${time === null ? '' : `${formatMsAsSeconds(time)} s, `}event ${event}`;
  },
  view: (panel: string | null, selected: string | null, speed: number, compared: boolean) =>
    [panel, selected === null ? null : `${selected} selected`, playbackWords.speedText(speed), compared ? 'second cluster' : null]
      .filter((part) => part !== null)
      .join(', '),
  selected: {
    node: (id: NodeId) => id,
    message: 'a message',
    entry: (index: number) => `entry ${index}`,
    event: (event: EventId) => `event ${event}`,
    link: (a: NodeId, b: NodeId) => `link ${a}–${b}`,
  },
  core: (version: number) => `Made by version ${version} of the core. If another version plays this run differently, it will say so.`,

  // A site that is cached for offline use keeps its version on a reload.
  trouble: (reason: ShareLinkErrorReason) =>
    describeShareLinkError(reason) + (reason.kind === 'newer' ? ' Reload the page, and choose Update if it is offered.' : ''),
  notOpened: formatFailureReason,
  gone: 'The run that was here has changed or isn’t saved any more. Saved runs are in the library.',
  noLesson: (name: string) => `This version of the page has no lesson named ${name}.`,
  noChapter: (at: string) => `This run has no chapter and no event ${at}, so it opened at the beginning.`,
  /**
   * Warns that a linked run differs from what its author saw. `core` is the version of the core that made the link, and `here` is
   * this page's version.
   */
  playsDifferently: (core: number, here: number, { term, leader, commitIndex }: RunFingerprint) => {
    const why =
      core === here
        ? 'This run plays differently here than where its link was made.'
        : `This link was made by version ${core} of the core; version ${here} plays its run differently.`;
    const led = leader === null ? `no leader in term ${term}` : `${leader} lead term ${term}`;
    return `${why} Its author saw ${led}, with ${commitIndex === 0 ? 'nothing' : `entries up to ${commitIndex}`} committed.`;
  },
};

// Labels of the dialog that exports a run as an image, the captions in the image, and the messages shown when one is opened.

export const imageExportWords = {
  title: 'Picture',
  detail: 'The picture contains the run. Drop it on this page to open it.',
  shows: 'Shows',
  parts: { stage: 'Stage', logs: 'Logs', timeline: 'Timeline', whole: 'Whole' },
  theme: 'Theme',
  themes: { light: 'Light', dark: 'Dark' },
  width: 'Width',
  /** Formats the image's height, which is shown beside the width field. */
  height: (height: number) => `× ${formatWithCommas(height)} px`,
  wrongWidth: (least: number, most: number) => `Expected ${formatWithCommas(least)} to ${formatWithCommas(most)} px.`,
  format: 'Format',
  code: 'QR code',
  noCode: 'This link’s QR code needs a wider picture.',
  save: 'Save',
  copy: 'Copy picture',
  copied: 'Copied. A pasted picture may lose its run. Save the picture to keep the run in it.',
  notCopied: 'Your browser blocked the clipboard. Save the picture instead.',
  canvasBlocked,
  notMade: 'This browser can’t make a picture that large. Choose a smaller width, or SVG.',
  /** Returns the image's alternative text. */
  alt: (headline: string, name: string, time: string) => `${name}, at ${time}. ${headline}`,
  untitled: 'A Raft cluster',
  /** The caption in the image. It refers to the file, because copying or sending an image may strip the embedded run. */
  opensAt: (address: string) => `This picture’s file opens the run at ${address}`,
  /** The caption under the logs, which counts the entries that were cut off on either side. */
  cut: (before: number, after: number) => {
    const earlier = before === 0 ? [] : [`… ${countWithNoun(before, 'earlier entry', 'earlier entries')}`];
    const later = after === 0 ? [] : [`… ${after} more after these`];
    return [...earlier, ...later].join('   ');
  },
  noRun: 'This picture contains no run. Some programs remove the run when they send pictures. Ask for the file or the link.',
  noRunInClip: 'A GIF or a video doesn’t contain a run. Ask for the link, or for a PNG or SVG saved from Share.',
};

/** Labels of the dialog that shows the HTML for embedding a run in another page. */
export const embedWords = {
  title: 'Embed',
  detail: 'one cluster, without the text column',
  lines: 'Lines for another page',
  shows: 'What it shows',
  panels: { stage: 'Stage', logs: 'Logs', timeline: 'Timeline' },
  last: 'At least one part has to be shown',
};
