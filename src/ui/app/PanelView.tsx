import { Suspense, type ComponentType } from 'react';
import { Fetching, lazyPart } from '../components/lazyPart.tsx';
import { useWords } from '../state/language.tsx';
import { ErrorBoundary } from './ErrorBoundary.tsx';
import type { PanelProps } from './panelParts.tsx';
import type { Panel } from './panel.ts';

const views = new WeakMap<Panel, ComponentType<PanelProps>>();

/** Its component; one in a file of its own is fetched when it is first shown. */
function viewOf(panel: Panel): ComponentType<PanelProps> {
  const known = views.get(panel);
  if (known !== undefined) return known;
  const { content } = panel;
  const view = 'View' in content ? content.View : lazyPart(() => content.load());
  views.set(panel, view);
  return view;
}

/** A panel, whatever its place: what it throws is said in its stead, and nothing else waits for its file. */
export function PanelView({ panel, half = false }: { panel: Panel; half?: boolean }) {
  const words = useWords();
  const View = viewOf(panel);
  return (
    <ErrorBoundary part={panel.words(words).part}>
      <Suspense fallback={<Fetching />}>
        <View half={half} />
      </Suspense>
    </ErrorBoundary>
  );
}
