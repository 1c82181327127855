/**
 * Loads the homework components through one intermediate module. The initial bundle lists every chunk that it can import
 * directly, and homework is used too rarely to deserve several entries.
 */
export const lazyHomeworkLoaders = {
  page: async () => (await import('../features/homework/HomeworkPage.tsx')).HomeworkPage,
  panel: async () => (await import('../features/homework/HomeworkTaskPanel.tsx')).HomeworkTaskPanel,
};
