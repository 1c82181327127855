// Defines the text that the exports of pictures, clips and experiments have in common.

export const canvasBlocked =
  'Your browser’s fingerprinting protection would garble this file. Allow canvas access for this page, and reload it.';
