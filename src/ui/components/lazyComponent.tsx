// Helpers for code splitting: load a component lazily, mark the page as busy while it loads, and carry on without it if loading fails.

import {
  Component,
  type ComponentType,
  createElement,
  type FunctionComponent,
  lazy,
  type ReactNode,
  useEffect,
  useLayoutEffect,
  useState,
} from 'react';
import { changePendingOperationCount } from '../../session/page/busy.ts';
import { whenBrowserIdle, MAX_SCRIPT_DEFERRAL_MS } from '../../session/page/idle.ts';
import { isChunkLoadError } from '../../base/downloadError.ts';
import { usePage } from '../state/PageProvider.tsx';
import { reportFailedAction } from '../state/uncaughtErrors.ts';
import { RetryingSuspense } from './RetryingSuspense.tsx';

interface LazyComponent<P> extends FunctionComponent<P> {
  /**
   * Loads the component's code ahead of time. It then renders immediately, whereas `React.lazy` alone would first show a fallback
   * and keep it for 300 ms.
   */
  readonly preload: () => Promise<unknown>;
}

/** For each component that failed to load, a function that replaces its `React.lazy`, which would remember the failure. */
const retries: (() => void)[] = [];

/**
 * Lets the components that failed to load try again when they are next mounted. Call it only once a boundary has caught the error,
 * or React would retry for ever instead of reporting it.
 */
export function forgetFailedLoads(): void {
  for (const retry of retries.splice(0)) retry();
}

/** Returns a component whose code is loaded when it is first rendered. Works like `React.lazy`, but adds a `preload` method. */
export function lazyComponent<P extends object>(load: () => Promise<ComponentType<P>>): LazyComponent<P> {
  let fetched: ComponentType<P> | null = null;
  const preload = async (): Promise<ComponentType<P>> => (fetched = await load());
  const createLazy = () =>
    lazy(async () => {
      try {
        return { default: await preload() };
      } catch (error) {
        retries.push(() => (awaited = createLazy()));
        throw error;
      }
    }) as ComponentType<P>;
  let awaited = createLazy();
  function Part(props: P) {
    // Keep the same component type for as long as this is mounted, because switching would discard its state.
    const [view] = useState(() => fetched ?? awaited);
    return createElement(view, props);
  }
  return Object.assign(Part, { preload });
}

/** A Suspense fallback that marks the page as busy for as long as it is mounted. Renders its children, if there are any. */
export function LoadingFallback({ children = null }: { children?: ReactNode }) {
  const { store } = usePage();
  useLayoutEffect(() => {
    changePendingOperationCount(store, 1);
    return () => changePendingOperationCount(store, -1);
  }, [store]);
  return children;
}

/**
 * Delays mounting its children, and therefore loading their code, until the browser is idle. This keeps them from delaying the
 * first paint and the first click.
 */
export function MountWhenIdle({ children }: { children: ReactNode }) {
  const [idle, setIdle] = useState(hasBeenIdle);
  useEffect(() => {
    if (!idle) void whenBrowserIdle(MAX_SCRIPT_DEFERRAL_MS).then(() => setIdle((hasBeenIdle = true)));
  }, [idle]);
  return idle ? children : <LoadingFallback />;
}

/** Set after the first idle period. Only components mounted during start-up have to wait. */
let hasBeenIdle = false;

interface LazyBoundaryProps {
  readonly fallback?: ReactNode;
  /** Called on an error, to close or remove the part. If this is given, every error gets a notice and none is rethrown. */
  readonly onError?: () => void;
  readonly children: ReactNode;
}

interface LazyBoundaryState {
  /** The error that a child threw, or null if there was none. */
  readonly error: Error | null;
}

/**
 * A Suspense and error boundary for a lazily loaded part that the page can do without. If its code can't be loaded, the error is
 * reported and the page continues without it. Other errors are rethrown, unless `onError` is given.
 */
export class LazyBoundary extends Component<LazyBoundaryProps, LazyBoundaryState> {
  override state: LazyBoundaryState = { error: null };

  static getDerivedStateFromError(error: Error): LazyBoundaryState {
    return { error };
  }

  override componentDidCatch(error: Error): void {
    forgetFailedLoads();
    this.props.onError?.();
    reportFailedAction(error);
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null)
      return <RetryingSuspense fallback={<LoadingFallback>{this.props.fallback}</LoadingFallback>}>{this.props.children}</RetryingSuspense>;
    if (isChunkLoadError(error) || this.props.onError !== undefined) return null;
    throw error;
  }
}
