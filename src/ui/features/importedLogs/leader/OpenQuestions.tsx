/** Renders what the logs leave open about a leader change, and how to find out. */
import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../../components/Button.tsx';
import { IconButton } from '../../../components/Controls.tsx';
import { chooseFiles, copyToClipboard } from '../../../state/files.ts';
import { useImportedLogsState } from '../../../state/importedLogs/importedLogsStore.ts';
import { type LeaderChangeSelection } from '../../../state/importedLogs/leaderSelection.ts';
import { addDroppedLogFiles, addLogFiles } from '../../../state/importedLogs/importLogFiles.ts';
import { useImportedLogWords } from '../../../state/language.tsx';
import styles from './LeaderReportView.module.css';

export function OpenQuestions({ choice: { report, change } }: { choice: LeaderChangeSelection }) {
  const words = useImportedLogWords().lostLeader;
  const open = words.open(report, change);
  const absent = words.absent(report, change);
  const canAddFiles = useImportedLogsState(({ request }) => request !== null);
  if (open === null && absent === '') return null;
  return (
    <>
      <h3>{words.sections.open}</h3>
      {open !== null && <p className={styles.prose}>{open.text}</p>}
      {open?.command !== undefined && <CopyableCommand key={open.command} command={open.command} />}
      {absent !== '' && !canAddFiles && <p className={styles.prose}>{absent}</p>}
      {absent !== '' && canAddFiles && (
        <p
          className={styles.absent}
          onDrop={(event) => {
            event.preventDefault();
            void addDroppedLogFiles(event.dataTransfer);
          }}
        >
          {absent} <Button onClick={() => chooseFiles(addLogFiles)}>{words.addLogs}</Button> <span>{words.dropHere}</span>
        </p>
      )}
    </>
  );
}

/** Shows a shell command with a copy button. If the browser refuses to copy, a single click selects the command. */
function CopyableCommand({ command }: { command: string }) {
  const words = useImportedLogWords().lostLeader;
  const [isCopied, setCopied] = useState(false);
  const copy = (): void =>
    void copyToClipboard(command).then(
      () => setCopied(true),
      () => setCopied(false),
    );
  return (
    <p className={styles.command}>
      <code>{command}</code>
      <IconButton label={isCopied ? words.copied : words.copy} onClick={copy}>
        {isCopied ? <Check size={14} /> : <Copy size={14} />}
      </IconButton>
    </p>
  );
}
