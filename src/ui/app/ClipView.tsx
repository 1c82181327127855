/** Gives the clip dialog the views that it draws. They are wired up here because features may not import each other. */
import { useMemo } from 'react';
import { plainText } from '../../i18n/text.ts';
import type { ClusterHandle } from '../../session/contract/cluster.ts';
import { RichTextView } from '../components/RichTextView.tsx';
import { useComparisonLabels } from '../features/compare/useComparison.ts';
import { ClipDialog } from '../features/share/clip/ClipDialog.tsx';
import { ClipHeadline, type ClipViews } from '../features/share/clip/ClipSheet.tsx';
import { MiniLogsContext, Stage } from '../features/stage/Stage.tsx';
import { HeadlineTitle } from '../features/stage/StageHeadline.tsx';
import { useWords } from '../state/language.tsx';
import { usePageState } from '../state/PageProvider.tsx';
import { LogsPicture } from './LogsView.tsx';
import { useStandaloneNarration } from './StandaloneHeadline.tsx';

/** Renders the headline that the page has while it plays, without the hints on operating a run that has no clock. */
function Headline() {
  const { title, paragraphs, cluster } = useStandaloneNarration({ asIfPlaying: true });
  const { facts } = cluster;
  const words = useWords();
  const [detail = []] = paragraphs;
  const isHint = facts.kind === 'quiet' && facts.detail.kind === 'manual' && plainText(detail) === plainText(words.headline(facts).detail);
  return <ClipHeadline title={<HeadlineTitle title={title} />} detail={<RichTextView text={isHint ? [] : detail} />} />;
}

const views: ClipViews = {
  Headline,
  Logs: LogsPicture,
  Stage: (size) => (
    <MiniLogsContext value={false}>
      <Stage {...size} inClip />
    </MiniLogsContext>
  ),
};

export function ClipView({ onClose }: { onClose: () => void }) {
  const second = usePageState((state) => state.second);
  return second === null ? <ClipDialog onClose={onClose} views={views} /> : <ComparisonClip second={second} onClose={onClose} />;
}

function ComparisonClip({ second, onClose }: { second: ClusterHandle; onClose: () => void }) {
  const comparedCluster = useComparisonLabels(second).a;
  const named = useMemo(() => ({ ...views, comparedCluster }), [comparedCluster]);
  return <ClipDialog onClose={onClose} views={named} />;
}
