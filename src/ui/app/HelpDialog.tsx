/** The Help dialog. Its table of keyboard shortcuts is generated from actions.ts. */
import { useStore } from 'zustand';
import { offlineStatusStore } from '../../session/offline/offlineStatus.ts';
import { Button, Kbd } from '../components/Button.tsx';
import { Dialog } from '../components/Dialog.tsx';
import { useLazyDialogWords, useNoticeWords } from '../state/language.tsx';
import { switchToNewerVersion } from '../state/siteUpdates.ts';
import { usePage } from '../state/PageProvider.tsx';
import { type PageActionGroup, allPageActions, shortcutLabel } from './actions.ts';
import styles from './HelpDialog.module.css';

const groups: readonly PageActionGroup[] = ['time', 'nodes', 'network', 'page'];

/** Explains how to read the cluster diagram, the pointer gestures and, last because a phone has no use for them, the keyboard shortcuts. */
export function HelpDialog({ onClose }: { onClose: () => void }) {
  const { help, actions: words } = useLazyDialogWords();
  return (
    <Dialog title={help.title} detail={help.detail} onClose={onClose} width={760} textOnly>
      <div className={styles.columns}>
        <section className={styles.group}>
          <h3>{help.reading}</h3>
          {help.readings.map((reading) => (
            <p key={reading}>{reading}</p>
          ))}
        </section>
        <section className={styles.group}>
          <h3>{help.pointer}</h3>
          <dl className={styles.pointer}>
            {help.gestures.map(({ what, sentence }) => (
              <div key={what}>
                <dt>{what}</dt>
                <dd>{sentence}</dd>
              </div>
            ))}
          </dl>
        </section>
        {groups.map((group) => (
          <section key={group} className={styles.group}>
            <h3>{words.groups[group]}</h3>
            <dl className={styles.keys}>
              {allPageActions
                .filter((action) => action.group === group && action.keys.length > 0)
                .map((action) => (
                  <div key={action.id}>
                    <dt>
                      <Kbd>{shortcutLabel(action)}</Kbd>
                    </dt>
                    <dd>{words.sentence(words.names[action.id])}</dd>
                  </div>
                ))}
            </dl>
          </section>
        ))}
        <OfflineSection className={styles.group} />
        <section className={styles.group}>
          <p>{help.version(String(import.meta.env.PLAYGROUND_VERSION))}</p>
        </section>
      </div>
    </Dialog>
  );
}

/** Says that the site works offline if all of it is cached, and offers a newer version if there is one. */
function OfflineSection({ className }: { className: string | undefined }) {
  const page = usePage();
  const notices = useNoticeWords();
  const { help } = useLazyDialogWords();
  const { worksOffline, hasUpdate } = useStore(offlineStatusStore);
  if (!worksOffline && !hasUpdate) return null;
  return (
    <section className={className}>
      <h3>{help.offline}</h3>
      {worksOffline && <p>{help.kept}</p>}
      {hasUpdate && (
        <p>
          {notices.text({ kind: 'newerVersion' })}{' '}
          <Button onClick={() => switchToNewerVersion(page)}>{notices.actionLabel({ kind: 'takeNewer' })}</Button>
        </p>
      )}
    </section>
  );
}
