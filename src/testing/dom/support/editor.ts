/** Opens the page's code editor, and reads and edits its code. */
import { EditorView } from '@codemirror/view';
import { screen } from '@testing-library/dom';
import { createElement, Fragment } from 'react';
import { expect, vi } from 'vitest';
import * as stageArea from '../../../ui/app/frame/StageArea.tsx';
import * as timeBar from '../../../ui/app/frame/TimeBar.tsx';
import * as freePlay from '../../../ui/app/freePlay/FreePlay.tsx';
import { computeMinimalTextEdit } from '../../../ui/components/codeMirror.ts';
import { drawFramesUntil } from './time.ts';
import { choose, user } from './input.ts';
import { type OpenPage, openPage, settle } from './page.tsx';

const NOTHING = createElement(Fragment);

/** Opens the page without the stage, the time bar and the narration. They have their own tests, and take much of each render. */
export function openEditorPage(address = '#write'): Promise<OpenPage> {
  vi.spyOn(stageArea, 'StageArea').mockReturnValue(NOTHING);
  vi.spyOn(timeBar, 'TimeBar').mockReturnValue(NOTHING);
  vi.spyOn(freePlay, 'NarrationColumn').mockReturnValue(NOTHING);
  return openPage({ address });
}

function findEditor(label: string | RegExp = /^Code of/): EditorView {
  return EditorView.findFromDOM(screen.getByLabelText(label)) ?? expect.unreachable();
}

/** Returns the whole text of an editor, by default the one in the *Code* tab. The DOM has only some of its lines. */
export function readCode(label?: string): string {
  return findEditor(label).state.doc.toString();
}

export function cursorLine(): number {
  const { doc, selection } = findEditor().state;
  return doc.lineAt(selection.main.head).number;
}

/** Replaces the first occurrence of `before`, without waiting for the page. An empty `before` inserts at the start. */
export function typeInCode(before: string, after: string): void {
  const code = readCode();
  if (!code.includes(before)) throw new Error(`The code has no “${before}”.`);
  findEditor().dispatch({ changes: computeMinimalTextEdit(code, code.replace(before, after)), userEvent: 'input.type' });
}

/** Like `typeInCode`, but waits for the run and the tests. */
export async function editCode(before: string, after: string): Promise<void> {
  typeInCode(before, after);
  await settle();
}

/** Returns the name of the open document, which is also the label of its menu. */
export function fileName(): string {
  return screen.getByTitle(/^This text:/).textContent;
}

export async function chooseFromFileMenu(label: string): Promise<void> {
  await user.click(screen.getByTitle(/^This text:/));
  await choose(label);
}

/** Returns the dialog that asks before a link's code runs. `settle` doesn't wait for it, because the page is idle while it asks. */
export async function findConsentDialog(): Promise<HTMLElement> {
  await drawFramesUntil(() => document.querySelector('[role=dialog] .cm-content'));
  return screen.getByRole('dialog', { name: 'This run comes with code' });
}
