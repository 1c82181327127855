/** Renders a link to a line of the imported logs. */
import type { ReactNode } from 'react';
import type { LineRef } from '../../../importers/references.ts';
import { selectLogLine, selectLogsTab, useCurrentImportedLogs } from '../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords } from '../../state/language.tsx';
import { useLayoutBreakpoint } from '../../state/layoutStore.ts';
import textColumnStyles from './LogTextPanel.module.css';

/**
 * Renders a link that selects a log line, labelled like `n1.log:163` unless `children` are given. On a phone it also switches to
 * the text tab.
 */
export function LogLineLink({ to, children }: { to: LineRef; children?: ReactNode }) {
  const words = useImportedLogWords();
  const { trace } = useCurrentImportedLogs().read;
  const isPhone = useLayoutBreakpoint() === 'mobile';
  const go = (): void => {
    selectLogLine(to);
    if (isPhone) selectLogsTab('text');
  };
  return (
    <button type="button" className={textColumnStyles.place} onClick={go}>
      {children ?? words.place(trace, to)}
    </button>
  );
}
