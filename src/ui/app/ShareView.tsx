/**
 * Gives the Share dialog the components that it draws into exported images. They are wired up here because features may not
 * import each other.
 */
import { lazy } from 'react';
import { LogsPicture } from '../features/logs/LogsPicture.tsx';
import type { ExportableViews } from '../features/share/picture/OffscreenImageContent.tsx';
import { ShareDialog } from '../features/share/ShareDialog.tsx';
import { TimelinePicture } from '../features/timeline/TimelinePicture.tsx';
import { useLazyDialogWords } from '../state/language.tsx';

interface LogsProps {
  readonly width: number;
}

const Logs = lazy(async () => {
  const parts = await import('./LogsView.tsx');
  return {
    default: function Logs({ width }: LogsProps) {
      return <LogsPicture width={width} formatOmitted={useLazyDialogWords().pictures.cut} parts={parts} />;
    },
  };
});

/**
 * Returns the Share dialog's component. The caller passes in the components of the cluster diagram, which are part of the initial
 * bundle.
 */
export function createShareDialog(stage: Pick<ExportableViews, 'Headline' | 'Stage'>) {
  const parts: ExportableViews = { ...stage, Logs, Timeline: TimelinePicture };
  return function Share({ onClose }: { onClose: () => void }) {
    return <ShareDialog onClose={onClose} pictured={parts} />;
  };
}
