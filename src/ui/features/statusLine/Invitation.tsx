import { X } from 'lucide-react';
import { IconButton } from '../../components/IconButton.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { useWords } from '../../state/WordsProvider.tsx';
import { endInvitation } from '../../state/statusLineStore.ts';
import styles from './Invitation.module.css';
import { WayPicture } from './WayPicture.tsx';
import { takeWay, ways } from './invitationWays.ts';

/** Before anything has happened, for who is here for the first time. */
export function Invitation() {
  const page = usePage();
  const all = useWords();
  const words = all.statusLine.invitation;
  return (
    <section className={styles.invitation} aria-label={words.label}>
      <p className={styles.head}>
        <strong>{words.label}</strong> <span>{words.or}</span>
      </p>
      {ways.map((way) => {
        const { name, sentence, length } = words.ways[way];
        return (
          <button key={way} type="button" className={styles.way} onClick={() => void takeWay(page, all, way)}>
            <WayPicture way={way} />
            <span className={styles.text}>
              <strong className="clip">{name}</strong>
              <span className={`${styles.sentence} clip`}>{sentence}</span>
            </span>
            <span className={styles.length}>{length}</span>
          </button>
        );
      })}
      <IconButton label={words.putAway} className={styles.away} onClick={() => endInvitation()}>
        <X size={16} />
      </IconButton>
    </section>
  );
}
