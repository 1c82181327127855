// Defines the UI texts for saving a stretch of the run as a GIF or a video.

import { playbackWords } from './transportWords.ts';

export const clipWords = {
  title: 'Clip for slides',
  detail: 'A stretch of this run as an animated GIF or a video.',
  oneCluster: (name: string) => `The clip shows only cluster A: ${name}.`,
  notImportedLogs: 'Imported logs can’t be saved as a clip. This is a simulated run.',
  open: 'Make a clip…',
  preview: 'Preview',
  stop: 'Stop',
  stretch: 'Stretch of the run',
  chapter: { label: 'Chapter', all: 'The whole story', custom: 'Custom stretch' },
  edges: { time: { from: 'From (s)', to: 'To (s)' }, events: { from: 'From event', to: 'To event' } },
  speed: 'Speed',
  speedName: playbackWords.speedWords,
  formats: { gif: 'GIF', video: 'Video', mp4: 'MP4', webm: 'WebM' },
  advice: 'A GIF suits a README or a chat. Video is sharper on a slide.',
  withoutMp4: {
    webm: 'This browser can’t encode MP4. If your slides don’t play WebM, use the GIF.',
    none: 'This browser can’t encode MP4 or WebM here. A GIF plays in slides too.',
  },
  summary: (seconds: number, { width, height, framesPerSecond }: { width: number; height: number; framesPerSecond: number }) =>
    `${seconds.toFixed(1)} seconds, ${width} × ${height} px, ${framesPerSecond} frames per second`,
  problems: (end: string, maxSeconds: number) => ({
    empty: 'Nothing has happened in this run yet.',
    range: `Choose a start and a later end, between 0 and ${end}.`,
    tooLong: `A clip can last ${maxSeconds} seconds. Choose a shorter stretch or a higher speed.`,
  }),
  save: (format: string) => `Save ${format}`,
  saving: 'Drawing the frames…',
  saved: (name: string, bytes: number) => `Saved ${name} (${(bytes / 1e6).toFixed(2)} MB).`,
  largeGif: (targetBytes: number, seconds: number) => `To stay under ${targetBytes / 1e6} MB, shorten the clip to about ${seconds} s.`,
  failed: (reason: string) => `The clip couldn’t be made: ${reason.replace(/\.$/, '')}.`,
};
