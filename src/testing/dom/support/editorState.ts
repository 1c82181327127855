/** Keeps what the code editor's modules remember outside their stores from reaching the next page. */
import { vi } from 'vitest';
import * as codeEditor from '../../../ui/features/editor/CodeEditor.tsx';
import { getBackgroundFuzzer } from '../../../ui/features/fuzzer/backgroundFuzzer.ts';
import { cancelFuzzTest } from '../../../ui/features/fuzzer/fuzzStore.ts';
import * as savedSources from '../../../ui/state/editor/savedSources.ts';

const { CodeEditor } = codeEditor;
let pageCount = 0;

/** Gives a new page its own documents, cursors and undo histories. */
export function isolateEditorState(): void {
  const documents = new Map<string, savedSources.SavedCodeDocument>();
  vi.spyOn(savedSources, 'getSavedCodeDocument').mockImplementation((name, start) => {
    const saved = documents.get(name) ?? savedSources.loadCodeDocument(name, start);
    documents.set(name, saved);
    return saved;
  });
  const page = (pageCount += 1);
  vi.spyOn(codeEditor, 'CodeEditor').mockImplementation((props) => CodeEditor({ ...props, name: `${page} ${props.name}` }));
}

/** Stops both fuzzers. The one in the background forgets its results when it is given another document's name. */
export function stopFuzzers(): void {
  cancelFuzzTest();
  getBackgroundFuzzer().setCode('closed', null, false);
}
