import { StageField } from '../../features/stage/StagePanel.tsx';
import { CalmBar } from '../calm/CalmBar.tsx';
import { CalmFrame, type CalmFrameProps } from '../calm/CalmFrame.tsx';
import { Foot } from '../calm/Foot.tsx';
import { LogsSide } from '../calm/LogsSide.tsx';
import { TimeStrip } from '../calm/TimeSide.tsx';
import { Column } from '../Column.tsx';
import type { Panel } from '../panel.ts';

/** A story, a lesson or homework has the column. */
export function ToldLayout({ layout, panels }: { layout: CalmFrameProps['layout']; panels: readonly Panel[] }) {
  return (
    <CalmFrame
      layout={layout}
      wide
      bar={<CalmBar />}
      column={<Column side="left" panels={panels} />}
      foot={<Foot first={false} />}
      stage={<StageField />}
      logs={<LogsSide panels={panels} />}
      time={<TimeStrip />}
    />
  );
}
