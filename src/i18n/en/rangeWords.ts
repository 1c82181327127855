/** Labels of a range's two fields or slider handles. `to` is shown between the fields. */
export const rangeWords = {
  lowest: (where: string) => `${where}, lowest`,
  highest: (where: string) => `${where}, highest`,
  to: 'to',
};
