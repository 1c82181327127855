import { CircleDot, Ellipsis, PanelBottom, X } from 'lucide-react';
import { firstRun } from '../../../session/page/firstRun.ts';
import { Button } from '../../components/Button.tsx';
import { IconButton } from '../../components/IconButton.tsx';
import { IconMenu } from '../../components/IconMenu.tsx';
import { Menu } from '../../components/Menu.tsx';
import type { MenuEntry } from '../../components/menuEntry.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { present } from '../../state/roomStore.ts';
import { openDialog, showTab } from '../../state/uiStore.ts';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { BugChip } from '../BugChip.tsx';
import { Logo } from '../Logo.tsx';
import { MoreMenu } from '../MobileHeader.tsx';
import { toggleEverything } from '../partKeys.ts';
import { useActionMenu } from '../useActionMenu.ts';
import styles from './ToldBar.module.css';

/** What is told, and how far it is. */
export interface ToldHead {
  /** `Lesson 3`, `Story`. */
  readonly kind: string;
  readonly name: string;
  /** From 0; -1 before the first step, and `of` after the last. */
  readonly at: number;
  readonly of: number;
  /** To jump to. */
  readonly chapters?: readonly MenuEntry[];
  /** Its own lines in the menu. */
  readonly more?: readonly MenuEntry[];
}

/** The name, the steps, the way out, and a menu for the rest. */
export function ToldBar({ head, more }: { head: ToldHead; more: readonly MenuEntry[] }) {
  const page = usePage();
  const { app, calm, told } = useAllWords();
  const menu = useActionMenu('wide');
  return (
    <header className={styles.bar}>
      <Logo />
      <h1 className={styles.product}>{app.name}</h1>
      <p className={`${styles.name} clip`} title={head.name}>
        <span>{head.kind}</span> <strong>{head.name}</strong>
      </p>
      <BugChip />
      <span className={styles.space} />
      <Steps head={head} />
      <IconMenu
        label={app.bar.more}
        icon={<Ellipsis size={16} />}
        entries={[
          ...more,
          'separator',
          ...menu('runs'),
          ...menu('export').filter(({ action }) => action.id === 'share'),
          { label: app.bar.present, shortcut: 'Shift P', run: () => present(true) },
          'separator',
          { label: calm.find, shortcut: 'Ctrl K', run: () => openDialog('palette') },
          { label: calm.everything.label, shortcut: 'Shift E', run: toggleEverything },
        ]}
      />
      <Button look="quiet" title={told.leaveTitle} onClick={() => void page.newRun(firstRun)}>
        {told.leave}
        <X size={15} aria-hidden />
      </Button>
    </header>
  );
}

/** On a phone. `side`: the name of what can take the stage's place; null: something has. */
export function PhoneBar({ more, side }: { more: readonly MenuEntry[]; side: string | null }) {
  const page = usePage();
  const { app, told } = useAllWords();
  const other = side ?? told.nodes;
  return (
    <header className={styles.bar} data-phone>
      <h1 className={styles.product}>{app.name}</h1>
      <span className={styles.space} />
      <Button look="quiet" aria-label={told.show(other)} onClick={() => showTab('phone', side === null ? 'stage' : 'logs')}>
        {other}
        {side === null ? <CircleDot size={17} aria-hidden /> : <PanelBottom size={17} aria-hidden />}
      </Button>
      <MoreMenu own={more} />
      <IconButton label={told.leave} onClick={() => void page.newRun(firstRun)}>
        <X size={18} />
      </IconButton>
    </header>
  );
}

/** A phone has name and steps over the text. */
export function PhoneHead({ head }: { head: ToldHead }) {
  return (
    <div className={styles.head}>
      <p className="clip">{head.name}</p>
      <Steps head={head} />
    </div>
  );
}

function Steps({ head: { at, of, chapters } }: { head: ToldHead }) {
  const { told, story } = useAllWords();
  if (of < 2) return null;
  const steps = (
    <span className={styles.steps}>
      <span className={styles.ticks} aria-hidden>
        {Array.from({ length: of }, (_, i) => (
          <i key={i} data-is={i < at ? 'done' : i === at ? 'now' : 'ahead'} />
        ))}
      </span>
      {at < 0 ? story.chapters : told.place(Math.min(at + 1, of), of)}
    </span>
  );
  if (chapters === undefined) return steps;
  return (
    <Menu
      label={story.chapters}
      entries={chapters}
      trigger={
        <Button look="quiet" title={story.chapters}>
          {steps}
        </Button>
      }
    />
  );
}
