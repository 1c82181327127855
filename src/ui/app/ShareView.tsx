/**
 * Gives the Share dialog the components that it draws into exported images. They are wired up here because features may not
 * import each other.
 */
import type { ExportableViews } from '../features/share/picture/OffscreenImageContent.tsx';
import { ShareDialog } from '../features/share/ShareDialog.tsx';
import { TimelinePicture } from '../features/timeline/TimelinePicture.tsx';
import { LogsPicture } from './LogsView.tsx';

/**
 * Returns the Share dialog's component. The caller passes in the components of the cluster diagram, which are part of the initial
 * bundle.
 */
export function createShareDialog(stage: Pick<ExportableViews, 'Headline' | 'Stage'>) {
  const parts: ExportableViews = { ...stage, Logs: LogsPicture, Timeline: TimelinePicture };
  return function Share({ onClose }: { onClose: () => void }) {
    return <ShareDialog onClose={onClose} pictured={parts} />;
  };
}
