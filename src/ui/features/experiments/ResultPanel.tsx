/** Shows the result of an experiment: the advice, the plot or table, and buttons to export or link to them. */
import { Download } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { describeError } from '../../../base/downloadError.ts';
import { recommendsElectionTimeout, isPublishedExperiment } from '../../../experiments/experimentDefinition.ts';
import { experimentLink } from '../../../session/experiments/experimentInput.ts';
import { Button } from '../../components/Button.tsx';
import { TextMenu } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { CopyableLinkField } from '../../components/CopyableLinkField.tsx';
import { Menu } from '../../components/Menu.tsx';
import { LiveAnnouncement } from '../../components/RichTextView.tsx';
import { ContinueButton } from '../../components/ScrollableTextPane.tsx';
import { RetryingSuspense } from '../../components/RetryingSuspense.tsx';
import { useExperimentWords } from '../../state/language.tsx';
import { experimentStore, setModelledRaftSystem, useExperiment } from '../../state/experiments/experimentStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { RESULT_EXPORT_FORMATS, downloadExperimentResult } from './exportResult.ts';
import { DotPlot, StatisticsTable } from './DotPlot.tsx';
import { RealSystemConfigDialog } from './RealSystemConfigDialog.tsx';
import { CURVE_DASHES } from './paintPlot.ts';
import type { PlotChartType } from './plotGeometry.ts';
import { CanvasBlockedError } from '../../viz/canvasPixels.ts';
import styles from './Experiments.module.css';

type ResultView = PlotChartType | 'table';

interface ResultViewChoice {
  readonly available: readonly ResultView[];
  readonly selected: ResultView;
  /** The chart that is exported as a picture: the selected one, or the default while the table is shown. */
  readonly chart: PlotChartType;
  readonly select: (view: ResultView) => void;
}

/** Holds the user's choice between the dots, the curves and the table. Another question starts with its own default. */
export function useResultView(): ResultViewChoice {
  const { question } = useExperiment((state) => state.input);
  const hasCurves = useExperiment(({ plan }) => plan.columns.length <= CURVE_DASHES.length);
  const [chosen, setChosen] = useState<{ readonly of: unknown; readonly view: ResultView } | null>(null);
  const available: readonly ResultView[] = hasCurves ? ['dots', 'curves', 'table'] : ['dots', 'table'];
  // Publications print cumulative curves, so an experiment that reproduces one opens in the same form.
  const defaultView = hasCurves && isPublishedExperiment(question) ? 'curves' : 'dots';
  const selected = chosen?.of === question && available.includes(chosen.view) ? chosen.view : defaultView;
  return { available, selected, chart: selected === 'table' ? defaultView : selected, select: (view) => setChosen({ of: question, view }) };
}

export function ExperimentAdvice() {
  const words = useExperimentWords();
  const plan = useExperiment((state) => state.plan);
  const result = useExperiment((state) => state.answer);
  const count = useExperiment((state) => state.count);
  const invalid = useExperiment((state) => state.input.question.fields.find(({ name }) => state.invalid.includes(name)));
  const { headline, detail } = invalid === undefined ? words.status(plan, result, count) : words.fields.invalid(invalid.label);
  const warnings = invalid === undefined && typeof count === 'string' ? words.warnings(plan, result) : [];
  const isBusy = count === 'counting' || count === 'waiting';
  return (
    <section className={styles.answer} aria-label={words.answer} data-counting={isBusy || undefined}>
      <h2>{headline}</h2>
      {warnings.map((warning) => (
        <p key={warning} className={styles.warning}>
          <strong>{words.flags.warning}</strong> {warning}
        </p>
      ))}
      <p>{detail.replace(/(?<=\d) (?=m?s\b)/g, '\u00a0')}</p>
      <LiveAnnouncement text={isBusy ? '' : [headline, ...warnings, detail].join(' ')} minIntervalMs={0} />
    </section>
  );
}

/** Renders the plot or the table, with `line` and the menu of views above it. */
export function ExperimentFigure({ view, line }: { view: ResultViewChoice; line: ReactNode }) {
  const { views: words } = useExperimentWords();
  const isInvalid = useExperiment(({ invalid }) => invalid.length > 0);
  const { available, selected, select } = view;
  return (
    <div className={styles.figure} data-invalid={isInvalid || undefined}>
      <div className={styles.line}>
        {line}
        <TextMenu
          label={words.label}
          entries={available.map((each) => ({ label: words[each], checked: each === selected, run: () => select(each) }))}
        >
          {words[selected]}
        </TextMenu>
      </div>
      {selected === 'table' ? <StatisticsTable /> : <DotPlot form={selected} />}
    </div>
  );
}

export function ExportButtons({ form }: { form: PlotChartType }) {
  const page = usePage();
  const words = useExperimentWords();
  const [open, setOpen] = useState<'flags' | { readonly link: string } | null>(null);
  const isComplete = useExperiment(({ count }) => count === 'complete' || count === 'stopped');
  const hasFlags = useExperiment(({ plan }) => recommendsElectionTimeout(plan.question));
  const system = useExperiment(({ plan }) => plan.system) ?? 'etcd';
  const isInvalid = useExperiment(({ invalid }) => invalid.length > 0);
  const close = (): void => setOpen(null);
  const showFailure = (error: unknown): void => {
    page.notify('bad', error instanceof CanvasBlockedError ? words.save.canvasBlocked : words.save.failed(describeError(error)));
  };
  return (
    <>
      <Menu
        label={words.save.label}
        align="start"
        trigger={
          <Button look="quiet" icon={<Download size={14} />}>
            {words.save.label}
          </Button>
        }
        entries={[
          ...RESULT_EXPORT_FORMATS.map((format) => ({
            ...words.save[format],
            disabledReason: isInvalid ? words.save.invalid : isComplete || format === 'json' ? null : words.save.incomplete,
            run: () => void downloadExperimentResult(format, form, words).catch(showFailure),
          })),
          'separator',
          {
            label: words.link.button,
            detail: words.link.detail,
            disabledReason: isInvalid ? words.save.invalid : null,
            run: () => setOpen({ link: location.origin + location.pathname + experimentLink(experimentStore.getState().input) }),
          },
        ]}
      />
      {hasFlags && (
        <ContinueButton
          ready
          title={words.flags.buttonTitle}
          disabled={isInvalid}
          onClick={() => {
            setModelledRaftSystem(system);
            setOpen('flags');
          }}
        >
          {words.flags.button(system)}
        </ContinueButton>
      )}
      <RetryingSuspense>
        {open === 'flags' && <RealSystemConfigDialog system={system} onClose={close} />}
        {open !== null && open !== 'flags' && (
          <Dialog title={words.link.title} detail={words.link.detail} onClose={close}>
            <CopyableLinkField link={open.link} />
          </Dialog>
        )}
      </RetryingSuspense>
    </>
  );
}
