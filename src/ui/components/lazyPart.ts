import { type ComponentType, createElement, type FunctionComponent, lazy, useState } from 'react';

interface LazyPart<P> extends FunctionComponent<P> {
  /** Fetches its file ahead. From then on it is drawn at once: React would show a fallback first, and keep that for 300 ms. */
  readonly preload: () => Promise<unknown>;
}

/** A component whose file is fetched when it is first shown. */
export function lazyPart<P extends object>(load: () => Promise<ComponentType<P>>): LazyPart<P> {
  let fetched: ComponentType<P> | null = null;
  const preload = async (): Promise<ComponentType<P>> => (fetched = await load());
  const awaited = lazy(async () => ({ default: await preload() })) as ComponentType<P>;
  function Part(props: P) {
    // One of the two for as long as it is shown, or it would lose its state.
    const [view] = useState(() => fetched ?? awaited);
    return createElement(view, props);
  }
  return Object.assign(Part, { preload });
}
