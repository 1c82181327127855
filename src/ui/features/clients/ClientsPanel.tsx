import { UserRoundPlus } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useAskedWords } from '../../state/language.ts';
import { Button } from '../../components/Button.tsx';
import { Segmented } from '../../components/Segmented.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { useClusterState } from '../../state/useClusterState.ts';
import { stopClients } from '../../state/stopClients.ts';
import { openDialog } from '../../state/uiStore.ts';
import { spans, type WindowSpan } from './clientLanes.ts';
import { Lanes } from './Lanes.tsx';
import { OperationDetail } from './OperationDetail.tsx';
import styles from './ClientsPanel.module.css';

/** The history of the clients that act by themselves: a lane for each, an interval for each thing that it asked for. `own`: the reader's requests. */
export function ClientsPanel({ own }: { own: ReactNode }) {
  const words = useAskedWords().clients;
  const page = usePage();
  const cluster = useCluster();
  const [span, setSpan] = useState<WindowSpan>(2000);
  const any = useClusterState((state) => state.frame.clients.length > 0);
  const acting = useClusterState((state) => state.frame.clients.some(({ phase }) => phase !== 'stopped'));
  return (
    <div className={styles.panel}>
      <div className={styles.bar}>
        <Button icon={<UserRoundPlus size={15} aria-hidden />} onClick={() => openDialog('client')}>
          {words.add}
        </Button>
        {acting && (
          <Button look="quiet" onClick={() => stopClients(page, cluster)}>
            {words.stopAll}
          </Button>
        )}
        <span className={styles.space} />
        {any && (
          <Segmented
            label={words.timeShown}
            value={String(span)}
            options={spans.map((ms) => ({ value: String(ms), ...words.span(ms) }))}
            onChange={(value) => setSpan(spans.find((each) => String(each) === value) ?? span)}
          />
        )}
      </div>
      <div className={styles.scroll}>
        {any && <Lanes span={span} />}
        {any && <OperationDetail />}
        {own}
        {!any && <p className={styles.empty}>{words.nobody}</p>}
      </div>
    </div>
  );
}
