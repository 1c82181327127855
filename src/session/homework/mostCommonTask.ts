// Guesses which homework task a class was given, for grading answers without the task's link.

/**
 * Returns the homework task that occurs most often, or null if there are none. Tasks with equal keys count as the same. A tie goes
 * to the earliest, and `tiedTask` is then the title of the next.
 */
export function mostCommonTask<Task extends { readonly title: string }>(
  tasks: readonly Task[],
  keyOf: (task: Task) => string,
): { readonly task: Task | null; readonly tiedTask: string | null } {
  const alike = new Map<string, Task[]>();
  for (const task of tasks) {
    const key = keyOf(task);
    if (alike.get(key)?.push(task) === undefined) alike.set(key, [task]);
  }
  const [first = [], second = []] = [...alike.values()].sort((a, b) => b.length - a.length);
  return { task: first[0] ?? null, tiedTask: first.length === second.length ? (second[0]?.title ?? null) : null };
}
