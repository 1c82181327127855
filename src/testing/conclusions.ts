/**
 * Matches the phrases with which the page states a conclusion: what a majority can do, what will happen, or what was violated.
 * While a lesson asks a question, no text may match, because it could give away the answer.
 */
export const ANSWER_SPOILER_PATTERN = new RegExp(
  [
    'majority =',
    'are a majority',
    'no majority',
    'may fail',
    '(\\d|none) can fail',
    'too few left', // whether a majority is left
    'needs? (\\d|an?\\b)',
    'has enough copies',
    'can’t (commit|win|reach|lead)', // what a node still needs
    'old leader',
    'superseded',
    'replaced by',
    'cut off',
    'fires? first', // stale leaders and the next timeout
    'will be',
    'will try',
    'will time out first',
    'It takes \\w+ to win',
    'overwritten',
    'another log differs',
    'has other entries here', // predictions, and conflicting entries
    'violated',
    'is broken',
    'believes?\\b',
    'taken? for committed',
    'another entry is committed',
    '\\d (is|are) behind',
    'differs',
    'propert(y|ies) hold', // verdicts
  ].join('|'),
  'i',
);
