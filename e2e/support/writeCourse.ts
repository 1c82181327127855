/** Works through the *Write Raft* course using the solutions that the page offers. */
import { courseSteps } from '../../src/grader/course/courseSteps.ts';
import { ruleExercises } from '../../src/grader/rules/ruleExercises.ts';
import { expect } from './test.ts';
import type { Visitor } from './visitor.ts';

/** The part of the URL after `#write=` for each exercise, in course order. */
export const exerciseRoutes: readonly string[] = [...ruleExercises.map(({ rule }) => `rule/${rule}`), ...courseSteps.map(({ id }) => id)];

/** Takes every hint of the exercise at `place` and then its solution, and waits until that is accepted. */
export async function solve(visitor: Visitor, place: string): Promise<void> {
  const { page } = visitor;
  const task = page.getByRole('region', { name: 'Task' });
  await expect(page).toHaveURL(new RegExp(`#write=${place}$`));
  await expect(visitor.button('Hint', task)).toBeVisible();
  for (let hint = 1; await visitor.button('Hint', task).isVisible(); hint += 1) {
    await visitor.press('Hint', task);
    await expect(task).toContainText(`Hint ${hint}`);
  }
  await visitor.press('Solution', task);
  await expect(task).toContainText('Our solution is in the editor now.');
  const isLast = place === exerciseRoutes.at(-1);
  // The button says *Skip* until the code is accepted. The last step runs the long tests.
  const accepted = isLast ? page.locator('[data-tests=passed], [data-tests=remark]') : visitor.button('Next', task);
  await expect(accepted).toBeVisible({ timeout: 240_000 });
}

/** Solves the exercise at `place`, and goes on to the next one or to the ending. */
export async function solveAndContinue(visitor: Visitor, place: string): Promise<void> {
  await solve(visitor, place);
  await visitor.press(place === exerciseRoutes.at(-1) ? 'Finish' : 'Next', visitor.page.getByRole('region', { name: 'Task' }));
  visitor.expectNoErrors();
}

/** Checks the screen that follows the last step, for a learner who has passed every step, and goes from there to the list of parts. */
export async function expectCompleteEnding(visitor: Visitor): Promise<void> {
  const task = visitor.page.getByRole('region', { name: 'Task' });
  await expect(task.getByRole('heading')).toHaveText('Your Raft passes every test.');
  await expect(task).not.toContainText(/left out|skipped|still saves/);
  await visitor.press('Back', task);
  await visitor.input.press(visitor.page.getByTitle('Parts'));
  await visitor.input.press(visitor.page.getByRole('menuitem', { name: 'All parts' }));
}
