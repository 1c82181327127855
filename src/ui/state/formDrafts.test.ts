import { describe, expect, it } from 'vitest';
import { defaultRaftOptions } from '../../trace/run.ts';
import { englishWords } from '../../i18n/en/en.ts';
import { raftOptionsToDraft, FormValidator, type EditableRaftOptionKey, draftToRaftOptions } from './formDrafts.ts';

const read = (is: Partial<Record<EditableRaftOptionKey, boolean | string>>) => {
  const remarks = new FormValidator<EditableRaftOptionKey>(englishWords.forms);
  const options = draftToRaftOptions({ ...raftOptionsToDraft(defaultRaftOptions), ...is }, remarks, englishWords.options);
  return { options, errors: remarks.errors.map(({ text }) => text) };
};

describe('Raft options in a form', () => {
  it('convert to a draft and back unchanged', () => {
    const {
      electionTimeoutMs: _election,
      heartbeatMs: _heartbeat,
      ...rest
    } = {
      ...defaultRaftOptions,
      preVote: true,
      snapshotThreshold: 8,
      membership: 'single',
      clockDriftBound: 0.125,
    };
    const remarks = new FormValidator<EditableRaftOptionKey>(englishWords.forms);
    expect(
      draftToRaftOptions(
        raftOptionsToDraft({ ...defaultRaftOptions, ...rest } as typeof defaultRaftOptions),
        remarks,
        englishWords.options,
      ),
    ).toEqual(rest);
    expect(remarks.errors).toEqual([]);
  });

  it('accept a decimal comma, a thousands separator and full-width digits', () => {
    expect(read({ clockDriftBound: '12,5', snapshotThreshold: '1,000' })).toMatchObject({
      options: { clockDriftBound: 0.125, snapshotThreshold: 1000 },
      errors: [],
    });
    expect(read({ snapshotThreshold: '１２' }).options.snapshotThreshold).toBe(12);
    expect(read({ snapshotThreshold: '10³' }).errors).toEqual([expect.stringContaining('found “10³”')]);
    expect(read({ clockDriftBound: '1,2,3' }).errors).toEqual([expect.stringContaining('found “1,2,3”')]);
  });

  it('give errors for invalid values, and may be empty only if they are optional', () => {
    expect(read({ snapshotThreshold: '0' }).errors).toEqual([
      'Snapshot every: expected a whole number from 1 to 10000 (or nothing for never), found “0”.',
    ]);
    expect(read({ clockDriftBound: '' }).errors).toEqual(['Clock drift bound: expected a number from 0 to 90 %, found nothing.']);
    expect(read({ maxSessions: '' }).options.maxSessions).toBeNull();
  });
});
