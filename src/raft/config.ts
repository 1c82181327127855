/**
 * Switches a node's cluster configuration. A configuration takes effect when its entry is appended, and is reverted if that entry
 * is truncated (paper §6).
 */
import { configAt } from './configAt.ts';
import { entryAt, lastIndex } from './log.ts';
import { note } from './notes.ts';
import { updateRoleForConfig } from './roles.ts';
import { recordDecisionNote, type StepInProgress } from './step.ts';
import type { ActiveConfig, LogIndex } from './types.ts';

/** Makes `config`, from log entry `index`, the node's active configuration, and updates the node's role to match. */
export function adoptConfig(step: StepInProgress, { config, index }: ActiveConfig): void {
  const { node } = step;
  const before = node.config;
  node.config = config;
  node.configIndex = index;
  recordDecisionNote(step, note('configInForce', 'configTakesEffect', { index, config, before }));
  updateRoleForConfig(step);
}

/** Adopts the last configuration among the newly appended entries, which start at index `first`. Does nothing if they contain none. */
export function adoptAppendedConfig(step: StepInProgress, first: LogIndex): void {
  const { log } = step.node;
  for (let index = lastIndex(log); index >= first; index -= 1) {
    const command = entryAt(log, index)?.command ?? null;
    if (command === null || !('config' in command)) continue;
    adoptConfig(step, { config: command.config, index });
    return;
  }
}

/** Restores the previous configuration if a log truncation has removed the entry of the active one. */
export function revertTruncatedConfig(step: StepInProgress): void {
  const { node } = step;
  if (node.configIndex <= lastIndex(node.log)) return;
  const before = node.config;
  const { config, index } = configAt(node.log, node.snapshot, node.bootConfig, lastIndex(node.log));
  node.config = config;
  node.configIndex = index;
  recordDecisionNote(step, note('configReverted', 'configTakesEffect', { index, config, before }));
  updateRoleForConfig(step);
}
