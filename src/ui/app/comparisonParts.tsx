/** Panels that show both clusters of a comparison; loaded when somebody compares. */
import { Download } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../components/Button.tsx';
import { ComparePanel } from '../features/compare/ComparePanel.tsx';
import { CompareTimeline } from '../features/compare/CompareTimeline.tsx';
import { useRunFiles } from '../features/run/useRunFiles.ts';
import { ClusterProvider } from '../state/PageProvider.tsx';
import { openDialog } from '../state/uiStore.ts';
import { usePageState } from '../state/usePageState.ts';
import { useWords } from '../state/WordsProvider.tsx';

/** px for the names of the two rows. */
const GUTTER = 168;

/** What differs, and what came of it. */
export function FiguresView() {
  const { downloadB } = useWords().app;
  const second = usePageState((state) => state.second);
  if (second === null) return null;
  return (
    <ComparePanel
      second={second}
      onChange={() => openDialog('compare')}
      exports={
        <ClusterProvider cluster={second}>
          <ExportButton>{downloadB}</ExportButton>
        </ClusterProvider>
      }
    />
  );
}

/** Both runs under one axis. */
export function BothTimesView() {
  const second = usePageState((state) => state.second);
  return second === null ? null : <CompareTimeline second={second} gutter={GUTTER} />;
}

/** Saves the run of the cluster that is shown here as a scenario. */
function ExportButton({ children }: { children: ReactNode }) {
  const files = useRunFiles();
  return (
    <Button icon={<Download size={15} />} onClick={files.download}>
      {children}
    </Button>
  );
}
