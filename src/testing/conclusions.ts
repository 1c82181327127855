/**
 * How the page speaks where it concludes something: what a majority can do, what will happen, what was broken. While a lesson
 * asks, nothing on it may read like that, since one of these may be the answer.
 */
export const CONCLUSION = new RegExp(
  [
    'majority =',
    'are a majority',
    'no majority',
    'may fail',
    '(\\d|none) can fail',
    'too few left', // who can still decide
    'needs? (\\d|an?\\b)',
    'has enough copies',
    'can’t (commit|win|reach|lead)', // what is missing
    'old leader',
    'superseded',
    'replaced by',
    'cut off',
    'fires? first', // what somebody will do
    'will be',
    'will try',
    'will time out first',
    'It takes \\w+ to win',
    'overwritten',
    'another log differs',
    'has other entries here', // what will become of an entry
    'violated',
    'is broken',
    'believes?\\b',
    'taken? for committed',
    'another entry is committed',
    '\\d (is|are) behind',
    'differs',
    'propert(y|ies) hold', // what was judged
  ].join('|'),
  'i',
);
