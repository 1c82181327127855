/**
 * Gives the Share dialog the components that it draws into exported images. They are wired up here because features may not
 * import each other.
 */
import type { ExportableViews } from '../features/share/picture/OffscreenImageContent.tsx';
import { ShareDialog } from '../features/share/ShareDialog.tsx';
import { TimelinePicture } from '../features/timeline/TimelinePicture.tsx';
import { LogsPicture } from './LogsView.tsx';
import { StandaloneHeadline } from './StandaloneHeadline.tsx';

/** Returns the Share dialog's component. The caller passes in the cluster diagram, which is part of the initial bundle. */
export function createShareDialog(Stage: ExportableViews['Stage']) {
  const parts: ExportableViews = { Headline: StandaloneHeadline, Stage, Logs: LogsPicture, Timeline: TimelinePicture };
  return function Share({ onClose }: { onClose: () => void }) {
    return <ShareDialog onClose={onClose} pictured={parts} />;
  };
}
