/** The answer: one sentence of advice, the plot, and the ways to take them along. */
import { Check, Copy, Download, Link } from 'lucide-react';
import { Suspense, useEffect, useRef, useState } from 'react';
import type { AskSettings } from '../../../ask/askSettings.ts';
import { FLAG_SYSTEMS, flagsFor, type FlagSystem } from '../../../ask/systemFlags.ts';
import { askLink } from '../../../session/numbers/asking.ts';
import { Button } from '../../components/Button.tsx';
import { Segmented } from '../../components/Controls.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { LinkField, useCopying } from '../../components/LinkField.tsx';
import { Menu } from '../../components/Menu.tsx';
import { Spoken } from '../../components/Said.tsx';
import { useNumbersWords } from '../../state/language.tsx';
import { advisedColumn, askStore, useAsk } from '../../state/numbers/askStore.ts';
import { usePage } from '../../state/PageProvider.tsx';
import { answerFormats, saveAnswer } from './answerFiles.ts';
import { DotPlot, FigureTable } from './DotPlot.tsx';
import { CURVE_DASHES } from './paintPlot.ts';
import type { PlotForm } from './plotGeometry.ts';
import styles from './Numbers.module.css';

type AnswerView = PlotForm | 'table';

export function AnswerPanel() {
  const words = useNumbersWords();
  const { question } = useAsk((state) => state.asking);
  const plan = useAsk((state) => state.plan);
  const answer = useAsk((state) => state.answer);
  const count = useAsk((state) => state.count);
  const [chosen, setChosen] = useState<{ readonly of: unknown; readonly view: AnswerView } | null>(null);
  const hasCurves = plan.columns.length <= CURVE_DASHES.length;
  const views: readonly AnswerView[] = hasCurves ? ['dots', 'curves', 'table'] : ['dots', 'table'];
  // Publications print curves, so that is how their figures are known.
  const usual = hasCurves && plan.columns.some(({ printed }) => Object.keys(printed).length > 0) ? 'curves' : 'dots';
  const view = chosen?.of === question && views.includes(chosen.view) ? chosen.view : usual;
  const { headline, detail } =
    typeof count === 'object'
      ? words.count.failed(count.failed)
      : count === 'stopped' && answer.advice.kind === 'counting'
        ? words.count.stopped
        : words.advice(plan, answer);
  const isBusy = count === 'counting' || count === 'waiting';
  return (
    <section className={styles.answer} aria-label={words.answer} data-counting={isBusy || undefined}>
      <h2>{headline}</h2>
      <p className={styles.detail}>{detail}</p>
      <Spoken text={isBusy ? '' : `${headline} ${detail}`} quietMs={0} />
      <div className={styles.tools}>
        <Segmented
          label={words.views.label}
          value={view}
          options={views.map((value) => ({ value, label: words.views[value] }))}
          onChange={(next) => setChosen({ of: question, view: next })}
        />
        <TakeAlong form={view === 'table' ? usual : view} />
      </div>
      <div className={styles.figure}>{view === 'table' ? <FigureTable /> : <DotPlot form={view} />}</div>
    </section>
  );
}

function TakeAlong({ form }: { form: PlotForm }) {
  const page = usePage();
  const words = useNumbersWords();
  const [open, setOpen] = useState<{ readonly flags: AskSettings } | { readonly link: string } | null>(null);
  const isComplete = useAsk(({ count }) => count === 'complete' || count === 'stopped');
  const hasFlags = useAsk(({ plan }) => plan.question.advice === 'timeout' || plan.question.advice === 'fewElections');
  const advised = useAsk(({ plan, answer }) => plan.columns[advisedColumn(answer) ?? -1]?.settings);
  const close = (): void => setOpen(null);
  return (
    <>
      {hasFlags && (
        <Button
          icon={<Copy size={14} />}
          title={words.flags.buttonTitle}
          disabled={advised === undefined}
          onClick={() => advised && setOpen({ flags: advised })}
        >
          {words.flags.button}
        </Button>
      )}
      <Menu
        label={words.save.label}
        align="end"
        trigger={<Button icon={<Download size={14} />}>{words.save.label}</Button>}
        entries={answerFormats.map((format) => ({
          ...words.save[format],
          disabledReason: isComplete || format === 'json' ? null : words.save.incomplete,
          run: () =>
            void saveAnswer(format, form, words).catch((error: unknown) =>
              page.notify('bad', words.save.failed(error instanceof Error ? error.message : String(error))),
            ),
        }))}
      />
      <Button
        icon={<Link size={14} />}
        onClick={() => setOpen({ link: location.origin + location.pathname + askLink(askStore.getState().asking) })}
      >
        {words.link.button}
      </Button>
      <Suspense>
        {open !== null && 'flags' in open && <FlagsDialog settings={open.flags} onClose={close} />}
        {open !== null && 'link' in open && (
          <Dialog title={words.link.title} detail={words.link.detail} onClose={close}>
            <LinkField link={open.link} />
          </Dialog>
        )}
      </Suspense>
    </>
  );
}

/** The advised timeout in the words of one system, copied at once. */
function FlagsDialog({ settings, onClose }: { settings: AskSettings; onClose: () => void }) {
  const words = useNumbersWords();
  const [system, setSystem] = useState<FlagSystem>(() => askStore.getState().asking.system ?? 'etcd');
  const flags = flagsFor(system, settings);
  const field = useRef<HTMLTextAreaElement>(null);
  const { copy, copied, said } = useCopying(flags.text, field);
  // oxlint-disable-next-line react/exhaustive-deps -- `copy` is of this very text
  useEffect(() => void copy(), [flags.text]);
  return (
    <Dialog
      title={words.flags.title(words.value('timeoutMs', settings.timeoutMs))}
      onClose={onClose}
      footer={
        <Button look="strong" icon={copied ? <Check size={14} /> : <Copy size={14} />} onClick={() => void copy()}>
          <span aria-live="polite">{said}</span>
        </Button>
      }
    >
      <div className={styles.flags}>
        <Segmented
          label={words.flags.system}
          value={system}
          options={FLAG_SYSTEMS.map((value) => ({ value, label: value }))}
          onChange={setSystem}
        />
        <textarea ref={field} value={flags.text} rows={5} readOnly aria-label={words.flags.text} />
        <p>
          {words.flagsNote(flags)} {words.flags.everyNode}
        </p>
      </div>
    </Dialog>
  );
}
