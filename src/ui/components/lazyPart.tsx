// Parts of the page that come in files of their own: fetching them, waiting for them, and doing without.

import {
  Component,
  type ComponentType,
  createElement,
  type FunctionComponent,
  lazy,
  type ReactNode,
  Suspense,
  useEffect,
  useLayoutEffect,
  useState,
} from 'react';
import { changePendingCount } from '../../session/page/busy.ts';
import { whenBrowserIdle, DEFERRED_LOAD_MS } from '../../session/page/idle.ts';
import { isMissingPart } from '../state/language.tsx';
import { usePage } from '../state/PageProvider.tsx';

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

/** Stands where a part of the page is still on its way: until it is there, the page isn't idle. */
export function Fetching({ children = null }: { children?: ReactNode }) {
  const { store } = usePage();
  useLayoutEffect(() => {
    changePendingCount(store, 1);
    return () => changePendingCount(store, -1);
  }, [store]);
  return children;
}

/** Mounts its children, and so fetches their files, once the browser is idle: the first picture and the first click don't wait for them. */
export function WhenIdle({ children }: { children: ReactNode }) {
  const [idle, setIdle] = useState(hasBeenIdle);
  useEffect(() => {
    if (!idle) void whenBrowserIdle(DEFERRED_LOAD_MS).then(() => setIdle((hasBeenIdle = true)));
  }, [idle]);
  return idle ? children : <Fetching />;
}

/** Only the page's start has to wait. */
let hasBeenIdle = false;

interface LateState {
  /** What was thrown; null as long as nothing was. */
  readonly error: Error | null;
}

/** A small part whose file comes later. If that can't be fetched the page says so, and goes on without it. */
export class Late extends Component<{ fallback?: ReactNode; children: ReactNode }, LateState> {
  override state: LateState = { error: null };

  static getDerivedStateFromError(error: Error): LateState {
    return { error };
  }

  override componentDidCatch(error: Error): void {
    if (isMissingPart(error)) reportError(error);
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null) return <Suspense fallback={<Fetching>{this.props.fallback}</Fetching>}>{this.props.children}</Suspense>;
    if (isMissingPart(error)) return null;
    throw error;
  }
}
