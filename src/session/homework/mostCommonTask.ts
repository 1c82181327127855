// Guesses which homework task a class was given, for grading answers without the task's link.

/**
 * Returns the homework task that occurs most often (the earliest in a tie), or null if there are none. Tasks with equal keys
 * count as the same.
 */
export function mostCommonTask<Task>(tasks: readonly Task[], keyOf: (task: Task) => string): Task | null {
  const alike = new Map<string, Task[]>();
  for (const task of tasks) {
    const key = keyOf(task);
    if (alike.get(key)?.push(task) === undefined) alike.set(key, [task]);
  }
  return [...alike.values()].sort((a, b) => b.length - a.length)[0]?.[0] ?? null;
}
