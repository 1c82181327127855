/** Share, with what its pictures can show: no feature knows another. */
import { lazy } from 'react';
import { LogsPicture } from '../features/logs/LogsPicture.tsx';
import type { ExportableViews } from '../features/share/picture/Sheet.tsx';
import { ShareDialog } from '../features/share/ShareDialog.tsx';
import { TimelinePicture } from '../features/timeline/TimelinePicture.tsx';
import { useAskedWords } from '../state/language.tsx';

interface LogsProps {
  readonly width: number;
}

const Logs = lazy(async () => {
  const parts = await import('./LogsView.tsx');
  return {
    default: function Logs({ width }: LogsProps) {
      return <LogsPicture width={width} sayCut={useAskedWords().pictures.cut} parts={parts} />;
    },
  };
});

/** `stage`: its parts, which the page has from the first. */
export function shareWith(stage: Pick<ExportableViews, 'Headline' | 'Stage'>) {
  const parts: ExportableViews = { ...stage, Logs, Timeline: TimelinePicture };
  return function Share({ onClose }: { onClose: () => void }) {
    return <ShareDialog onClose={onClose} pictured={parts} />;
  };
}
