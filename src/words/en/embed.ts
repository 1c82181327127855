/** A run inside another page, and the lines that put it there. */
export const embed = {
  title: 'Embed',
  detail: 'for slides, course pages and docs',
  lines: 'Lines for another page',
  shows: 'What it shows',
  panels: { stage: 'Stage', logs: 'Logs', timeline: 'Timeline' },
  last: 'At least one part has to be shown',
  open: 'Open in Raft Playground',
  openTitle: 'Open this moment in Raft Playground, in a new tab',
};
