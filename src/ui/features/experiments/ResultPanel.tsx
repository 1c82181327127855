/** Shows the result of an experiment: the advice, the plot or table, and buttons to export or link to them. */
import { Copy, Download, Link } from 'lucide-react';
import { Suspense, useState } from 'react';
import { recommendsElectionTimeout, isPublishedExperiment } from '../../../experiments/experimentDefinition.ts';
import { experimentLink } from '../../../session/experiments/experimentInput.ts';
import { Button } from '../../components/Button.tsx';
import { SegmentedControl } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { Menu } from '../../components/Menu.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { useExperimentWords } from '../../state/language.tsx';
import { experimentStore, setModelledRaftSystem, useExperiment } from '../../state/experiments/experimentStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { RESULT_EXPORT_FORMATS, downloadExperimentResult } from './exportResult.ts';
import { DotPlot, StatisticsTable } from './DotPlot.tsx';
import { RealSystemConfigDialog } from './RealSystemConfigDialog.tsx';
import { CURVE_DASHES } from './paintPlot.ts';
import type { PlotChartType } from './plotGeometry.ts';
import styles from './Experiments.module.css';

type ResultView = PlotChartType | 'table';

export function ExperimentResultPanel() {
  const words = useExperimentWords();
  const { question } = useExperiment((state) => state.input);
  const plan = useExperiment((state) => state.plan);
  const result = useExperiment((state) => state.answer);
  const count = useExperiment((state) => state.count);
  const [chosen, setChosen] = useState<{ readonly of: unknown; readonly view: ResultView } | null>(null);
  const hasCurves = plan.columns.length <= CURVE_DASHES.length;
  const views: readonly ResultView[] = hasCurves ? ['dots', 'curves', 'table'] : ['dots', 'table'];
  // Publications print cumulative curves, so an experiment that reproduces one opens in the same form.
  const defaultView = hasCurves && isPublishedExperiment(question) ? 'curves' : 'dots';
  const view = chosen?.of === question && views.includes(chosen.view) ? chosen.view : defaultView;
  const invalid = useExperiment((state) => question.fields.find(({ name }) => state.invalid.includes(name)));
  const { headline, detail } = invalid === undefined ? words.status(plan, result, count) : words.fields.invalid(invalid.label);
  const warnings = invalid === undefined && typeof count === 'string' ? words.warnings(plan, result) : [];
  const isBusy = count === 'counting' || count === 'waiting';
  return (
    <section
      className={styles.answer}
      aria-label={words.answer}
      data-counting={isBusy || undefined}
      data-invalid={invalid !== undefined || undefined}
    >
      <h2>{headline}</h2>
      <div className={styles.detail}>
        {warnings.map((warning) => (
          <p key={warning} className={styles.warning}>
            <strong>{words.flags.warning}</strong> {warning}
          </p>
        ))}
        <p>{detail}</p>
      </div>
      <LiveAnnouncement text={isBusy ? '' : [headline, ...warnings, detail].join(' ')} minIntervalMs={0} />
      <div className={styles.tools}>
        <SegmentedControl
          label={words.views.label}
          value={view}
          options={views.map((value) => ({ value, label: words.views[value] }))}
          onChange={(next) => setChosen({ of: question, view: next })}
        />
        <ExportButtons form={view === 'table' ? defaultView : view} />
      </div>
      <div className={styles.figure}>{view === 'table' ? <StatisticsTable /> : <DotPlot form={view} />}</div>
    </section>
  );
}

function ExportButtons({ form }: { form: PlotChartType }) {
  const page = usePage();
  const words = useExperimentWords();
  const [open, setOpen] = useState<'flags' | { readonly link: string } | null>(null);
  const isComplete = useExperiment(({ count }) => count === 'complete' || count === 'stopped');
  const hasFlags = useExperiment(({ plan }) => recommendsElectionTimeout(plan.question));
  const system = useExperiment(({ plan }) => plan.system ?? 'etcd');
  const isInvalid = useExperiment(({ invalid }) => invalid.length > 0);
  const close = (): void => setOpen(null);
  return (
    <>
      {hasFlags && (
        <Button
          icon={<Copy size={14} />}
          title={words.flags.buttonTitle}
          disabled={isInvalid}
          onClick={() => {
            setModelledRaftSystem(system);
            setOpen('flags');
          }}
        >
          {words.flags.button(system)}
        </Button>
      )}
      <Menu
        label={words.save.label}
        align="end"
        trigger={<Button icon={<Download size={14} />}>{words.save.label}</Button>}
        entries={RESULT_EXPORT_FORMATS.map((format) => ({
          ...words.save[format],
          disabledReason: isInvalid ? words.save.invalid : isComplete || format === 'json' ? null : words.save.incomplete,
          run: () =>
            void downloadExperimentResult(format, form, words).catch((error: unknown) =>
              page.notify('bad', words.save.failed(error instanceof Error ? error.message : String(error))),
            ),
        }))}
      />
      <Button
        icon={<Link size={14} />}
        disabled={isInvalid}
        onClick={() => setOpen({ link: location.origin + location.pathname + experimentLink(experimentStore.getState().input) })}
      >
        {words.link.button}
      </Button>
      <Suspense>
        {open === 'flags' && <RealSystemConfigDialog system={system} onClose={close} />}
        {open !== null && open !== 'flags' && (
          <Dialog title={words.link.title} detail={words.link.detail} onClose={close}>
            <CopyableLinkField link={open.link} />
          </Dialog>
        )}
      </Suspense>
    </>
  );
}
