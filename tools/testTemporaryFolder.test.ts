import { existsSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { setup } from './testTemporaryFolder.mjs';

describe.skipIf(process.platform === 'win32')('the unit tests’ temporary folder', () => {
  test('is in use in this run', () => {
    expect(basename(tmpdir())).toMatch(/^unit-\w{6}$/);
  });

  test('is removed with its files, and the earlier folder applies again', () => {
    const earlier = tmpdir();
    const teardown = setup();
    const folder = tmpdir();
    writeFileSync(join(folder, 'left behind'), '');
    teardown();
    expect({ exists: existsSync(folder), current: tmpdir() }).toEqual({ exists: false, current: earlier });
  });
});
