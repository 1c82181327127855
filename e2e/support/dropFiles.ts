import type { Page } from './test.ts';

/** Drops text files on the page, in any mode and browser. */
export async function dropFiles(
  page: Page,
  files: readonly { readonly name: string; readonly text: string }[],
  onto = page.getByRole('main'),
): Promise<void> {
  const dataTransfer = await page.evaluateHandle((all) => {
    const transfer = new DataTransfer();
    for (const { name, text } of all) transfer.items.add(new File([text], name));
    return transfer;
  }, files);
  await onto.dispatchEvent('drop', { dataTransfer });
}
