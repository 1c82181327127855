/**
 * Browser tests of the "Write Raft" course: solving a single-rule exercise, presenting it with a clicker, working on a step,
 * the ending, and handing in a Raft as homework.
 */
import { accessibilityViolations, accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, test } from './support/test.ts';
import { STUDENT_VOTE_HANDLER, EditorPageObject } from './support/editorPage.ts';
import { writeRaftCourseWords } from '../src/i18n/en/writeRaftWords.ts';

test.use({ everything: true });

test('a rule exercise shows a wrong answer’s violation and real-world bug, and accepts a right one', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.prepare(page);
  await page.goto('./#write=rule/followerCommit');
  const verdict = page.locator('[data-verdict]');
  const column = page.getByRole('region', { name: 'Task' });
  await expect(verdict).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  await expect(desk.text).toBeFocused();
  await page.keyboard.insertText('return Math.min(leaderCommit, lastIndex);');
  await expect(verdict).toContainText('Your rule gives 4, and should give 2. In this run that breaks State Machine Safety.');
  await expect(page.getByTestId('invariants-pill')).toContainText('State Machine Safety');
  await expect(page.getByRole('listitem').filter({ hasText: 'ScyllaDB' })).toContainText('#9965');
  expect(await accessibilityViolations(page)).toEqual([]);

  // Show the hints and the solution, then restore the user's code.
  for (const name of ['Hint', 'Hint', 'Solution']) await column.getByRole('button', { name, exact: true }).click();
  await expect(verdict).toContainText('That’s right.');
  await column.getByRole('button', { name: 'Bring my text back' }).click();
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await desk.text.getByText('Math').click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText('return lastNew < leaderCommit ? lastNew : leaderCommit;');
  await expect(verdict).toContainText('right in all');
  await expect(page.getByTestId('invariants-pill')).toContainText('properties hold');
  await expect(page.getByText('ScyllaDB')).toBeHidden();
  await desk.beforeAnyCheck(async () => {
    await page.keyboard.insertText(' ');
    await expect(verdict).toHaveAttribute('data-verdict', 'stale');
    await expect(verdict).not.toContainText('That’s right.');
    await expect(column.getByRole('button', { name: 'Next' })).toBeHidden();
  });

  await column.getByRole('button', { name: 'Next' }).click();
  await expect(page).toHaveURL(/#write=rule\/mayCommit$/);
  await expect(verdict).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  await desk.playground.idle();
  await desk.playground.chooseFromMore('Present to a room');
  const room = page.locator('[data-presenter]');
  await expect(room).toContainText(writeRaftCourseWords.rules.mayCommit.question);
  await page.keyboard.press('PageDown');
  await expect(room).toContainText('LogCabin');
  await page.keyboard.press('PageUp');
  await expect(room).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  // A rehearsal leaves neither the solution nor a passed exercise behind.
  for (let presses = 0; presses < 3; presses += 1) {
    await page.keyboard.press('PageDown');
    await desk.playground.idle();
  }
  await expect(room).toContainText('That’s right.');
  await room.getByRole('button', { name: /End|Leave/ }).click();
  await expect(verdict).toContainText(writeRaftCourseWords.rule.headlines.unwritten);

  // A single Back returns to the previous exercise, however many runs this one has shown.
  await expect(column).toBeVisible();
  await desk.playground.idle();
  await page.goBack();
  await expect(desk.text).toContainText('lastNew < leaderCommit');
  await expect(verdict).toContainText('That’s right.');

  // A passed exercise is presented unsolved, and only the notes have its solution.
  await desk.playground.chooseFromMore('Present to a room');
  await expect(room).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  const [notes] = await Promise.all([page.context().waitForEvent('page'), room.getByRole('button', { name: 'Notes' }).click()]);
  await expect(notes.getByRole('main')).toContainText('Math.min(');
  await notes.close();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(room.locator('[data-frame=phone]').getByText(writeRaftCourseWords.rules.followerCommit.question)).toBeVisible();
  await page.setViewportSize({ width: 1440, height: 900 });
  await room.getByRole('button', { name: 'Leave' }).click();
  await expect(desk.text).toContainText('lastNew < leaderCommit');
  await page.getByTitle('Parts').click();
  await page.getByRole('menuitem', { name: 'All parts' }).click();
  await expect(page.getByRole('region', { name: 'Start with one rule' })).toContainText('1 of 20');
});

test('Next leads on even while the run of the accepted solution is still opening', { tag: '@full' }, async ({ page }) => {
  const { playground } = await EditorPageObject.prepare(page);
  await page.goto('./#write=rule/quorumSize');
  const column = page.getByRole('region', { name: 'Task' });
  for (const name of ['Hint', 'Hint']) await column.getByRole('button', { name, exact: true }).click();
  await playground.idle();
  // The click is queued when Skip becomes Next, so it comes after the page has asked for the run and before a worker can answer.
  await column.getByRole('button', { name: 'Skip' }).evaluate((button: HTMLElement) => {
    new MutationObserver((_changes, observer) => {
      observer.disconnect();
      setTimeout(() => button.click());
    }).observe(button, { characterData: true, childList: true, subtree: true });
  });
  await column.getByRole('button', { name: 'Solution' }).click();
  await expect(page).toHaveURL(/#write=rule\/stepsDown$/);
  await playground.idle();
  await expect(page.locator('[data-verdict]')).toHaveAttribute('data-verdict', 'unwritten');
  await page.goBack();
  await expect(page).toHaveURL(/#write=rule\/quorumSize$/);
});

test('a step keeps its task in view, and later functions folded until they are asked for', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const { text, playground } = await EditorPageObject.prepare(page);
  await page.goto('./#write=stand');
  const column = page.getByRole('region', { name: 'Task' });
  const fold = text.getByRole('button', { name: 'onRequestVote you write this in part 2' });
  const gap = text.getByText('// Ask with');
  await expect(fold).toBeVisible();
  await expect(text).not.toContainText('isUpToDate');

  // With all nodes on the solution, the last event of the first election runs other functions than the task's.
  for (const name of ['Hint', 'Hint', 'Hint', 'Solution']) await column.getByRole('button', { name, exact: true }).click();
  await expect(column.getByRole('button', { name: 'Next' })).toBeVisible();
  await playground.pause();
  await playground.key('Home');
  await playground.cluster.leader();
  await playground.idle();
  await expect(text.getByText('onElectionTimeout')).toBeInViewport();
  await expect(text).not.toContainText('isUpToDate');

  await column.getByRole('button', { name: 'Bring my text back' }).click();
  await column.getByRole('listitem').last().scrollIntoViewIfNeeded();
  await expect(column.getByRole('heading')).toBeInViewport({ ratio: 1 });
  await fold.click();
  await expect(text).toContainText('isUpToDate');
  await text.press('ControlOrMeta+End');
  await expect(gap).not.toBeInViewport();
  await column.getByRole('button', { name: 'onElectionTimeout', exact: true }).click();
  await expect(gap).toBeInViewport();
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
});

test('the ending offers the code as a file and as a link, whose recipient can decline it', { tag: '@full' }, async ({ page, browser }) => {
  test.slow();
  await EditorPageObject.prepare(page);
  await page.goto('./#write=hold-out');
  const column = page.getByRole('region', { name: 'Task' });
  await column.getByRole('button', { name: 'Finish' }).click();
  const download = page.waitForEvent('download');
  await column.getByRole('button', { name: 'Download' }).click();
  expect((await download).suggestedFilename()).toBe('course-raft.js');
  await column.getByRole('button', { name: 'Get a link' }).click();
  const link = await column.getByRole('textbox', { name: 'Link' }).inputValue();
  expect(await accessibilityViolations(page)).toEqual([]);
  await column.getByRole('button', { name: 'Play with my Raft' }).click();
  await expect(page).toHaveURL(/#write$/);
  await page.close();

  const friend = await browser.newPage();
  await friend.goto(link);
  const consent = friend.getByRole('dialog', { name: 'This run comes with code' });
  await expect(consent).toContainText('.sort()');
  await consent.getByRole('button', { name: 'Don’t run it' }).click({ delay: 100 });
  await new Playground(friend).idle();
  await expect(consent).toBeHidden();
  await friend.close();
});

test(
  'a coding homework is handed in as a link, and its code runs only after the teacher confirms',
  { tag: '@full' },
  async ({ page, browser, baseURL }) => {
    test.slow();
    const playground = await Playground.open(page);
    await playground.find('homework', /set a task/);
    const form = page.getByRole('form', { name: 'Task' });
    await form.getByRole('radio', { name: 'Hand in a Raft' }).click();
    await form.getByRole('combobox', { name: 'what they write' }).selectOption({ label: 'Part 2: Vote' });
    await form.getByRole('button', { name: 'Copy the task’s link' }).click();
    const taskLink = await form.getByRole('textbox', { name: 'Link' }).inputValue();

    const home = await browser.newContext({ ...(baseURL === undefined ? {} : { baseURL }), viewport: { width: 1280, height: 720 } });
    const student = await EditorPageObject.prepare(await home.newPage());
    await student.page.goto(taskLink);
    const column = student.page.getByRole('region', { name: 'Task' });
    const handIn = async (name: string, verdict: RegExp): Promise<string> => {
      await column.getByRole('textbox', { name: 'Your name' }).fill(name);
      await column.getByRole('button', { name: 'Hand in' }).click();
      await expect(column.getByRole('status')).toHaveText(verdict);
      return column.getByRole('textbox', { name: 'Link' }).inputValue();
    };
    await student.write(STUDENT_VOTE_HANDLER);
    const half = await handIn('Ann', /^\d+ of \d+ tests pass/);
    await student.retype(
      "// The message's own handler runs after this.",
      "if (term > node.currentTerm) Object.assign(node, { currentTerm: term, votedFor: null, role: 'follower' });",
    );
    const whole = await handIn('Ben', /^All \d+ tests pass/);
    await student.beforeAnyCheck(async () => {
      await student.retype('if (yes) node.votedFor = from;', '// No vote is noted.');
      await handIn('Ben', /^Testing/);
    });
    await home.close();

    await page.getByRole('textbox', { name: 'Links or a table' }).fill(`${half}\n${whole}`);
    await page.getByRole('button', { name: 'Grade answers' }).click();
    await expect(page.getByRole('row', { name: 'Ben' })).toContainText('not run');
    await page.getByRole('button', { name: 'Open code of Ben' }).click();
    await page.getByRole('button', { name: 'Run it', exact: true }).click();
    const told = page.getByRole('region', { name: 'Task' });
    await expect(told).toContainText('Ben’s answer');
    await expect(told.getByRole('status')).toHaveText(/^All \d+ tests pass/);
    await told.getByRole('button', { name: 'All answers' }).click();
    await page.getByRole('button', { name: 'Run them' }).click();
    await expect(page.getByRole('row', { name: 'Ann' })).toContainText(/not yet.*first to fail/);
    await expect(page.getByRole('row', { name: 'Ben' })).toContainText('passed');
    expect(await accessibilityViolations(page)).toEqual([]);
  },
);

test('entries that user code has committed are filled in the small logs', { tag: '@full' }, async ({ page }) => {
  await EditorPageObject.prepare(page);
  await page.goto('./#write=forgotten');
  const square = page.locator('[data-mark=squares] [data-fate=believed]').first();
  const playground = new Playground(page);
  await expect(page.locator('[data-tests]')).toHaveAttribute('data-tests', 'failed');
  await page.getByRole('button', { name: 'Replay test' }).click();
  await playground.idle();
  await expect(square).not.toHaveCSS('fill', 'rgb(255, 255, 255)');
});

test('a failure or remark says which run and which function it is about', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await page.setViewportSize({ width: 1280, height: 720 });
  const desk = await EditorPageObject.prepare(page);
  await page.goto('./#write=count');
  const column = page.getByRole('region', { name: 'Task' });
  const otherRun = column.getByText('not the one on screen');
  await expect(otherRun).toBeVisible();
  await desk.write('if (!voteGranted) return;\nnode.votes.add(from);\nbecomeLeaderIfElected(node);');
  await desk.retype('// node.peers has all nodes but me.', 'return count > (node.peers.length + 1) / 2;');
  await expect(column.getByRole('button', { name: /missing near line \d+, in onRequestVoteReply/ })).toBeVisible();
  await expect(otherRun).toBeHidden();
  await column.getByRole('button', { name: 'Replay test' }).click();
  await desk.playground.idle();
  await expect(desk.text.locator('.cm-line.cm-tone-warn')).toBeInViewport();
  await expect(desk.decided).toHaveCount(0);
  await desk.text.press('ControlOrMeta+Home');
  await expect(desk.text.locator('.cm-line.cm-tone-warn')).not.toBeInViewport();
  await column.getByRole('button', { name: /missing near line/ }).click();
  await expect(desk.text.locator('.cm-line.cm-tone-warn')).toBeInViewport();

  // Without a check of the role, a late vote elects the leader again. That is harmless, and part 5 remarks on it.
  await desk.retype('if (!voteGranted)', 'if (!voteGranted || term !== node.currentTerm)');
  await expect(column.getByRole('button', { name: 'Next' })).toBeVisible();
  await page.goto('./#write=forgotten');
  await expect(column).toContainText('advanceCommitIndex');
  await column.locator('[data-tests=failed]').click();
  const remark = column.locator('[data-test=lateVoteChangesNothing]');
  await expect(remark.getByRole('term')).toHaveText(['Expected', 'What happened', /^Why it matters Remark/]);
  await expect(remark.getByRole('button', { name: /in onRequestVoteReply/ })).toBeVisible();
  await remark.getByRole('button', { name: /A vote that arrives/ }).click();
  await expect(remark).not.toContainText('not the one on screen');
  await desk.playground.idle();
  await expect(desk.strip).toContainText('matchIndex');
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
});

test('the task appears even if playback leaves React no idle time', { tag: '@full' }, async ({ page }) => {
  await EditorPageObject.prepare(page);
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(await scriptOfChunk('TaskColumn'), (route) => released.then(() => route.continue()));
  await page.goto('./#write=vote');
  const column = page.getByRole('region', { name: 'Task' });
  await expect(column).toHaveText('Loading…');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  // React schedules background work by posting `null` to a port. Without that, only the run's events cause renders.
  await page.evaluate(() => {
    const post = Reflect.get(MessagePort.prototype, 'postMessage') as (...all: unknown[]) => void;
    MessagePort.prototype.postMessage = function (message: unknown, ...rest: unknown[]) {
      if (message !== null) post.call(this, message, ...rest);
    };
  });
  release();
  await expect(column).toContainText('Who gets a node’s vote?');
});

test('a whole Raft is presented beside its code, and L shows the logs instead', { tag: '@full' }, async ({ page }) => {
  const { playground, text } = await EditorPageObject.prepare(page);
  await page.goto('./#write');
  await expect(text).toBeVisible();
  await playground.chooseFromMore('Present to a room');
  const presenter = page.locator('[data-presenter]');
  await expect(presenter.locator(text)).toBeVisible();
  await page.keyboard.press('l');
  await expect(presenter.getByRole('region', { name: 'Logs' })).toBeVisible();
});
