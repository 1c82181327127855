/** Moves files into and out of the page: by dropping or pasting them, and as downloads. */
import { fireEvent, screen } from '@testing-library/dom';
import { vi } from 'vitest';
import { settle } from './page.tsx';

/** The text of each file, by its name. */
type TextFiles = Readonly<Record<string, string>>;

const toFiles = (files: TextFiles): File[] => Object.entries(files).map(([name, text]) => new File([text], name));

export async function dropFiles(files: TextFiles): Promise<void> {
  const dataTransfer = { files: toFiles(files), items: [], types: ['Files'], getData: () => '' };
  fireEvent(screen.getByRole('main'), Object.assign(new Event('drop', { bubbles: true, cancelable: true }), { dataTransfer }));
  await settle();
}

/** Pastes text on the page, outside any field. */
export async function pasteText(text: string): Promise<void> {
  const clipboardData = { files: [], items: [], getData: () => text };
  fireEvent(document.body, Object.assign(new Event('paste', { bubbles: true, cancelable: true }), { clipboardData }));
  await settle();
}

/** Returns the file that `action` downloads, and throws unless there is exactly one. */
export async function downloadFrom(action: () => Promise<void>): Promise<{ name: string; text: string }> {
  const urls = vi.spyOn(URL, 'createObjectURL').mockReturnValue('blob:download');
  const clicks = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockReturnValue();
  await action();
  const links = [...clicks.mock.contexts];
  const [link] = links;
  const content = urls.mock.lastCall?.[0];
  urls.mockRestore();
  clicks.mockRestore();
  if (links.length !== 1 || !(link instanceof HTMLAnchorElement) || !(content instanceof Blob))
    throw new Error(`Expected one download, but there were ${links.length}.`);
  return { name: link.download, text: await content.text() };
}
