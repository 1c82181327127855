/**
 * Records which Raft rules the user has seen being applied, across all runs on this device. A rule counts once a node has applied
 * it at or before a playback position that the page displayed.
 */
import { useStore } from 'zustand';
import { ruleDescriptions, type RuleId } from '../../raft/ruleDescriptions.ts';
import { createLocalStorageItem } from '../../session/page/storage/deviceStorage.ts';
import type { PageController } from '../../session/contract/page.ts';
import type { FiringStatsByRule } from '../../trace/ruleFirings.ts';
import { PersistentStore } from './persistentStore.ts';

type RulesSeen = ReadonlySet<RuleId>;

/** Parses the saved list of rule ids. Unknown ids and malformed data are ignored. */
export function parseSeenRaftRules(saved: unknown): RulesSeen {
  return new Set(listIn(saved).filter(isRule));
}

function listIn(saved: unknown): readonly unknown[] {
  return Array.isArray(saved) ? saved : [];
}

function isRule(value: unknown): value is RuleId {
  return typeof value === 'string' && Object.hasOwn(ruleDescriptions, value);
}

const seen = new PersistentStore<RulesSeen>(createLocalStorageItem('rules'), parseSeenRaftRules);

export function useSeenRaftRules(): RulesSeen {
  return useStore(seen.store);
}

/** Starts recording which Raft rules have fired in the displayed run, to track which ones the user has seen. */
export function recordSeenRaftRules({ first }: PageController): void {
  const take = (firings: FiringStatsByRule): void => {
    const known = seen.store.getState();
    const fresh = Object.keys(firings).filter((rule) => isRule(rule) && !known.has(rule));
    if (fresh.length > 0) seen.change((saved) => [...new Set([...listIn(saved), ...fresh])]);
  };
  take(first.store.getState().frame.firings);
  first.store.subscribe(({ frame }, before) => {
    if (frame.firings !== before.frame.firings) take(frame.firings);
  });
}
