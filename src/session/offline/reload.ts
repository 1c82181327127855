/** Reloads the page only if the site answers. Otherwise the browser would replace the open run with its own error page. */

const ANSWER_TIMEOUT_MS = 5000;

/** Resolves to false if the site didn't answer, and the page wasn't reloaded. */
export async function reloadIfSiteAnswers(): Promise<boolean> {
  const answered = await new Promise<boolean>((resolve) => {
    // The content security policy forbids `fetch`, so load an image. The query skips the HTTP cache, but not the offline copy.
    const icon = new Image();
    icon.onload = () => resolve(true);
    icon.onerror = () => resolve(false);
    icon.src = `favicon.svg?${Date.now()}`;
    setTimeout(resolve, ANSWER_TIMEOUT_MS, false);
  });
  if (answered) location.reload();
  return answered;
}
