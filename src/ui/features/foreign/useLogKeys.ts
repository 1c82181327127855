import { useEffect } from 'react';
import { chooseInAnswer, foreignStore, showAround, showFile, stepEvent, stepLine } from '../../state/foreign/foreignStore.ts';
import { numberedOf } from '../../state/foreign/leaderChoice.ts';

const OWN_KEYS = 'input, textarea, select, [role=dialog], [role=menu], [role=radiogroup], [data-run]';

/** ↑ ↓ go by line, ← → by event, 1–9 to a file, / to the search. */
export function useLogKeys(): void {
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if (event.defaultPrevented || event.isComposing || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.target instanceof Element && event.target.closest(OWN_KEYS) !== null) return;
      if (!actInAnswer(event) && !act(event.key)) return;
      event.preventDefault();
      // The page has other things on some of these.
      event.stopPropagation();
    };
    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, []);
}

/** In the answer ↑ ↓ go by change and 1–9 to a sentence. Enter and A show the lines around it. */
function actInAnswer({ key, target }: KeyboardEvent): boolean {
  const { answer, tab, beside } = foreignStore.getState();
  if (answer === null || tab !== 'leader' || beside) return false;
  const { changes } = answer.report;
  const isOnControl = target instanceof Element && target.closest('button, a') !== null;
  if (key.toLowerCase() === 'a') showAround(!answer.isAround);
  else if ((key === 'Enter' && !isOnControl) || (key === '/' && !answer.isAround)) showAround(true);
  else if (/^[1-9]$/.test(key)) chooseInAnswer({ sentence: numberedOf(answer)[Number(key) - 1] ?? answer.sentence });
  else if ((key === 'ArrowDown' || key === 'ArrowUp') && !answer.isAround) {
    const change = changes[changes.findIndex((each) => each === answer.change) + (key === 'ArrowDown' ? 1 : -1)];
    if (change !== undefined) chooseInAnswer({ change, sentence: null });
  } else return false;
  return true;
}

function act(key: string): boolean {
  switch (key) {
    case 'ArrowDown':
    case 'ArrowUp':
      stepLine(key === 'ArrowDown' ? 1 : -1);
      return true;
    case 'ArrowRight':
    case 'ArrowLeft':
      stepEvent(key === 'ArrowRight' ? 1 : -1);
      return true;
    case '/':
      document.querySelector<HTMLElement>('[data-find]')?.focus();
      return true;
    default:
      if (!/^[1-9]$/.test(key)) return false;
      showFile(Number(key) - 1);
      return true;
  }
}
