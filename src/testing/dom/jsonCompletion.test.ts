/** DOM tests of the suggestions in the recorder's JSON editor. */
import { EditorView } from '@codemirror/view';
import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, onTestFinished } from 'vitest';
import { createJsonExtensions } from '../../ui/features/recorder/json/jsonEditorSetup.ts';
import { drawFramesUntil } from './support/time.ts';

const [BEFORE, AFTER] = ['{"version": 1, "steps": [{', '}]}'];

const suggestions = () => screen.queryAllByRole('option').map(({ textContent }) => textContent);

function type(view: EditorView, text: string): void {
  view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.type' });
}

/** Opens an editor, starts a step's key with `"c`, and waits for the suggestions. */
async function openSuggestions(): Promise<EditorView> {
  const view = new EditorView({
    doc: BEFORE + AFTER,
    selection: { anchor: BEFORE.length },
    extensions: createJsonExtensions('Scenario'),
    parent: document.body,
  });
  onTestFinished(() => view.destroy());
  view.focus();
  type(view, '"c');
  await drawFramesUntil(() => suggestions().length > 1);
  return view;
}

it('narrows the suggestions with each key, and accepts a click right after it', async () => {
  const view = await openSuggestions();

  type(view, 'r');
  type(view, 'a');
  expect(suggestions()).toEqual(['crash']);
  fireEvent.mouseDown(screen.getByRole('option'));
  expect(view.state.doc.toString()).toBe(`${BEFORE}"crash": ${AFTER}`);
});

it('closes the suggestions as soon as none matches', async () => {
  const view = await openSuggestions();

  type(view, 'x');
  expect(suggestions()).toEqual([]);
});
