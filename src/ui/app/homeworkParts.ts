/** What homework shows, behind one door: what the page loads first names each file that it may fetch, and these are rarely wanted. */
export const homeworkParts = {
  page: async () => (await import('../features/homework/Homework.tsx')).HomeworkPage,
  panel: async () => (await import('../features/homework/TaskPanel.tsx')).HomeworkTaskPanel,
};
