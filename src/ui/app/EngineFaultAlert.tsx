// Reports failures of the engine's worker.

import { CircleAlert } from 'lucide-react';
import type { EngineOutage } from '../../session/contract/pageState.ts';
import { Button } from '../components/Button.tsx';
import { useWords } from '../state/language.tsx';
import { useClusterState, usePage, usePageState } from '../state/PageProvider.tsx';
import { openDialog } from '../state/uiStore.ts';
import styles from './EngineFaultAlert.module.css';

/** Shows a card when the engine has died or stopped responding, with ways to recover. The page beneath it is left unchanged. */
export function EngineFaultAlert() {
  const trouble = usePageState((state) => state.trouble ?? null);
  return trouble === null ? null : <EngineFaultCard trouble={trouble} />;
}

function EngineFaultCard({ trouble }: { trouble: EngineOutage }) {
  const words = useWords().engine;
  const page = usePage();
  const events = useClusterState((state) => state.frame.eventCount);
  const silent = trouble.is === 'silent';
  const [reason = '', ...details] = silent ? [] : trouble.reason.split('\n');
  return (
    <section className={styles.card} role="alert" aria-label={words.label}>
      <CircleAlert size={16} aria-hidden className={styles.icon} />
      <div className={styles.text}>
        <h2 className={styles.what}>{silent ? words.silent(trouble.seconds) : words.died}</h2>
        {!silent && <p className={styles.reason}>{reason}</p>}
        <p>
          {silent && `${words.maybe} `}
          {words.kept(events)}
        </p>
        {details.length > 0 && (
          <details>
            <summary>{words.details}</summary>
            <pre className={styles.trace}>{details.join('\n')}</pre>
          </details>
        )}
      </div>
      <div className={styles.actions}>
        {silent && <Button onClick={() => page.keepWaiting()}>{words.wait}</Button>}
        <Button look="strong" onClick={() => void page.restartEngine()}>
          {words.goBack}
        </Button>
        <Button onClick={() => openDialog('newRun')}>{words.newRun}</Button>
      </div>
    </section>
  );
}
