/** Records what a screen reader would announce from the page's polite live regions. */
import { onTestFinished } from 'vitest';
import { drawFramesUntil } from './time.ts';

const REGIONS = '[aria-live=polite], [role=status]';
/** A screen reader announces only changes to a region that it already knows, and takes a moment to learn of a new one. */
const DISCOVERY_MS = 50;
/** Long enough for a new region to announce its first text. */
const LISTENING_MS = 150;

/**
 * Starts listening. The returned function waits a moment, in which playback doesn't advance, and returns what has been announced
 * since its last call.
 */
export function listen(): () => Promise<string> {
  const knownFrom = new Map([...document.querySelectorAll(REGIONS)].map((region) => [region, 0]));
  const heard: string[] = [];
  const observer = new MutationObserver((records) => {
    const changed = new Set(records.flatMap(({ type, target, addedNodes }) => (type === 'characterData' ? [target] : [...addedNodes])));
    for (const node of changed) {
      const region = node.parentElement?.closest(REGIONS);
      if (region && (knownFrom.get(region) ?? Infinity) <= performance.now()) heard.push(node.textContent ?? '');
    }
    for (const region of document.querySelectorAll(REGIONS))
      if (!knownFrom.has(region)) knownFrom.set(region, performance.now() + DISCOVERY_MS);
  });
  observer.observe(document.body, { childList: true, characterData: true, subtree: true });
  onTestFinished(() => observer.disconnect());
  return async () => {
    const end = performance.now() + LISTENING_MS;
    await drawFramesUntil(() => performance.now() >= end);
    return heard.splice(0).join(' ').replaceAll(/\s+/g, ' ').trim();
  };
}
