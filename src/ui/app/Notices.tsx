// Shows notices (toasts), which float above the page.

import { AnimatePresence } from 'framer-motion';
import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import type { Notice } from '../../session/contract/pageState.ts';
import { findAnchorButton } from '../components/AnchoredPopover.tsx';
import { NoticeLine } from '../components/NoticeLine.tsx';
import { noticeText } from '../components/noticeText.ts';
import { NoNextEventNotice } from '../features/transport/NoNextEventNotice.tsx';
import { useNoticeWords } from '../state/language.tsx';
import { useLayoutState } from '../state/layoutStore.ts';
import { isOverlayPageName } from '../state/address/historyEntry.ts';
import { screenStore } from '../state/mode.ts';
import { usePage, usePageState } from '../state/PageProvider.tsx';
import styles from './Notices.module.css';
import { ShortcutAnnouncements } from './ShortcutAnnouncements.tsx';
import { useDisabledReasonOnTap } from './useDisabledReasonOnTap.ts';

/** Renders a notice. If a step found no further event, the notice appears at the step button, where the layout has one. */
function PlacedNotice({ notice }: { notice: Notice }) {
  const words = useNoticeWords();
  const { id, message } = notice;
  if (typeof message !== 'string' && message.kind === 'refused' && message.reason.kind === 'noneAhead' && findAnchorButton('step') !== null)
    return <NoNextEventNotice notice={id} stepUnit={message.reason.grain} searched={noticeText(notice, words)} />;
  return <NoticeLine notice={notice} />;
}

/** Selectors of the layouts in which notices have a place of their own, by the name that Notices.module.css uses for each. */
const SPECIAL_PLACES = {
  toolbar: '[data-below-actions=false]',
  actions: '[data-below-actions=true]',
  suggestions: '#your-turn:not([inert] *)',
  embed: '[data-embed]',
  over: '[data-over=true][tabindex], [data-over][role=dialog]',
};

/**
 * While notices are visible, keeps them clear of the text column, and writes to the list's `data-place` attribute which of
 * `SPECIAL_PLACES` apply. `body:has()` could do that in CSS, but the browser would then recalculate styles for the whole page whenever
 * an element is added or removed, which happens with every message on the stage.
 */
function usePlacement(count: number): RefObject<HTMLUListElement | null> {
  const list = useRef<HTMLUListElement>(null);
  const phone = useLayoutState((state) => state.phone);
  useLayoutEffect(() => {
    const element = list.current;
    if (count === 0 || element === null) return undefined;
    const findActions = () => document.querySelector(SPECIAL_PLACES.suggestions)?.parentElement;
    const look = (): void => {
      const place = Object.entries(SPECIAL_PLACES).flatMap(([name, selector]) => (document.querySelector(selector) === null ? [] : [name]));
      if (element.dataset['place'] !== place.join(' ')) element.dataset['place'] = place.join(' ');
      if (phone) element.style.setProperty('--actions-height', `${findActions()?.offsetHeight ?? 0}px`);
    };
    look();
    const findViews = () => document.querySelector<HTMLElement>('[data-part=views]');
    const align = (): void => element.style.setProperty('--left', `${findViews()?.offsetLeft ?? 0}px`);
    align();
    const resizeObserver = new ResizeObserver(align);
    resizeObserver.observe(findViews() ?? document.body);
    const observer = new MutationObserver(look);
    observer.observe(document.body, { childList: true, subtree: true, attributeFilter: ['data-over'] });
    return () => {
      observer.disconnect();
      resizeObserver.disconnect();
    };
  }, [count, phone]);
  return list;
}

/** Dismisses the notice that presents the restored run once an overlay page hides that run. */
function useDismissRestoredRunNotice(notices: readonly Notice[]): void {
  const page = usePage();
  const isCovered = useStore(screenStore, isOverlayPageName);
  const id = notices.find(({ message }) => typeof message === 'object' && message.kind === 'whereYouWere')?.id;
  useEffect(() => {
    if (isCovered && id !== undefined) page.dismissNotice(id);
  }, [page, isCovered, id]);
}

/** Lists the current notices (short messages to the user) above the timeline, in a polite live region for screen readers. */
export function Notices() {
  const words = useNoticeWords();
  const notices = usePageState((state) => state.notices);
  const working = usePageState((state) => (state.work ?? null) !== null);
  useDismissRestoredRunNotice(notices);
  useDisabledReasonOnTap();
  const list = usePlacement(notices.length);
  return (
    <>
      <ShortcutAnnouncements />
      <div role="status" aria-label={words.label}>
        <ul ref={list} className={styles.list} data-raised={working || undefined}>
          <AnimatePresence>
            {notices.map((notice) => (
              <PlacedNotice key={notice.id} notice={notice} />
            ))}
          </AnimatePresence>
        </ul>
      </div>
    </>
  );
}
