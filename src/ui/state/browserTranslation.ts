// Lets React update a page that the browser translates. A translator merges and replaces text nodes, so React would write to nodes that
// are no longer shown, or fail to remove them (facebook/react#11538). Before the page changes such an element, the element gets its
// original children back, and the translator then sees new text.

const originalChildren = new WeakMap<Node, readonly Node[]>();
const originalParents = new WeakMap<Node, Node>();
const originalTexts = new WeakMap<Node, string>();

/**
 * Wraps the DOM operations that React uses. Translators run outside the page's JavaScript world and bypass the wrappers, which tells
 * their changes from the page's own.
 */
export function supportBrowserTranslation(): void {
  const observer = new MutationObserver(rememberOriginals);
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
  for (const name of ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent']) {
    const descriptor = Object.getOwnPropertyDescriptor(Node.prototype, name) as Record<'value' | 'set', (...args: unknown[]) => unknown>;
    const kind = 'set' in descriptor ? 'set' : 'value';
    Object.defineProperty(Node.prototype, name, {
      [kind](this: Node, ...args: unknown[]) {
        rememberOriginals(observer.takeRecords());
        restoreChildren(originalParents.get(this) ?? this, observer);
        originalTexts.delete(this);
        const result = descriptor[kind].apply(this, args);
        observer.takeRecords();
        return result;
      },
    });
  }
}

function rememberOriginals(records: readonly MutationRecord[]): void {
  for (const { target, oldValue, removedNodes } of records) {
    if (oldValue !== null && !originalTexts.has(target)) originalTexts.set(target, oldValue);
    const hasLostContent = [...removedNodes].some((node) => isText(node) || isRenderedByReact(node));
    if (!hasLostContent || originalChildren.has(target) || !isRenderedByReact(target)) continue;
    const children = childrenBefore(records, target);
    originalChildren.set(target, children);
    for (const text of children.filter(isText)) originalParents.set(text, target);
  }
}

const isText = (node: Node): node is Text => node instanceof Text;

/** CodeMirror removes text with operations that aren't wrapped, and mustn't get it back. */
const isRenderedByReact = (node: Node): boolean => Object.keys(node).some((key) => key.startsWith('__reactFiber'));

/** Returns the children that `parent` had before the changes in `records`. */
function childrenBefore(records: readonly MutationRecord[], parent: Node): Node[] {
  const children: Node[] = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of records.filter(({ target }) => target === parent).reverse())
    children.splice(children.indexOf(previousSibling as Node) + 1, addedNodes.length, ...removedNodes);
  return children;
}

/** Undoes the translation of `parent`. A child that is in place isn't moved, so that it keeps the focus. */
function restoreChildren(parent: Node, observer: MutationObserver): void {
  const children = originalChildren.get(parent);
  if (children === undefined) return;
  originalChildren.delete(parent);
  for (const child of Array.from(parent.childNodes)) if (!children.includes(child)) child.remove();
  children.forEach((child, i) => {
    if (isText(child)) child.data = originalTexts.get(child) ?? child.data;
    const current = parent.childNodes[i];
    if (current === undefined) (parent as Element).append(child);
    else if (current !== child) current.before(child);
  });
  observer.takeRecords();
}
