// Configures CodeMirror for a scenario: highlighting, completion from the schema, and an error message under its line.

import {
  acceptCompletion,
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  type CompletionContext,
  type CompletionResult,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { typescriptLanguage } from '@codemirror/lang-javascript';
import { bracketMatching, syntaxHighlighting } from '@codemirror/language';
import { type Extension, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, keymap, lineNumbers, tooltips, WidgetType } from '@codemirror/view';
import { highlightStyle } from '../../../components/codeMirror.ts';
import { completeScenario } from './schemaCompletion.ts';

export interface JsonEditorError {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

export const showErrorEffect = StateEffect.define<JsonEditorError | null>();

class ErrorMessage extends WidgetType {
  readonly message: string;

  constructor(message: string) {
    super();
    this.message = message;
  }

  toDOM(): HTMLElement {
    return Object.assign(document.createElement('div'), { className: 'cm-jsonMessage', role: 'alert', textContent: this.message });
  }
}

const errorField = StateField.define({
  create: () => Decoration.none,
  update(shown, { effects, changes, newDoc }) {
    const error = effects.find((each): each is StateEffect<JsonEditorError | null> => each.is(showErrorEffect))?.value;
    if (error === undefined) return shown.map(changes);
    if (error === null) return Decoration.none;
    const { from, to, message } = error;
    const note = Decoration.widget({ widget: new ErrorMessage(message), block: true, side: 1 }).range(newDoc.lineAt(from).to);
    return Decoration.set(from < to ? [Decoration.mark({ class: 'cm-jsonError' }).range(from, to), note] : [note], true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

function schemaCompletions(context: CompletionContext): CompletionResult | null {
  const found = context.explicit || context.matchBefore(/["\w]/) ? completeScenario(context.state.doc.toString(), context.pos) : null;
  // Without `update`, CodeMirror shows the old suggestions for 100 ms after each key, and ignores a click or Tab in that time.
  return found && { ...found, filter: false, update: (_result, _from, _to, next) => schemaCompletions(next) };
}

export function createJsonExtensions(label: string): Extension {
  return [
    // JSON with comments is a JavaScript expression, so the code editor's parser serves here too.
    typescriptLanguage.configure({ top: 'SingleExpression' }),
    syntaxHighlighting(highlightStyle),
    lineNumbers(),
    history(),
    bracketMatching(),
    closeBrackets(),
    errorField,
    autocompletion({ override: [schemaCompletions], icons: false }),
    tooltips({ position: 'absolute', tooltipSpace: ({ dom }) => dom.getBoundingClientRect() }),
    EditorView.lineWrapping,
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, { key: 'Tab', run: acceptCompletion }]),
  ];
}
