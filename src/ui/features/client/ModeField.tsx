import { ruleBook, type RuleId } from '../../../raft/ruleBook.ts';
import type { ReadMode } from '../../../raft/types.ts';
import { pageTranslation, useWords } from '../../state/language.tsx';
import styles from './ClientBar.module.css';

/** The ways to read, and the rule that each goes by. */
const modes: Record<ReadMode, RuleId> = { log: 'leaderAppends', readIndex: 'confirmsLeadership', lease: 'leaseMs', local: 'readsLocally' };

/** How a read is made linearizable, or isn't. T6.4 */
export function ModeField({ mode, onChange }: { mode: ReadMode; onChange: (mode: ReadMode) => void }) {
  const words = useWords().client;
  const rule = ruleBook[modes[mode]];
  return (
    <select
      aria-label={words.read}
      className={styles.field}
      data-mode
      title={`${pageTranslation(rule.sentence)} ${rule.section}`}
      value={mode}
      onChange={(event) => onChange(event.target.value as ReadMode)}
    >
      {(Object.keys(modes) as ReadMode[]).map((each) => (
        <option key={each} value={each}>
          {words.modes[each]}
        </option>
      ))}
    </select>
  );
}
