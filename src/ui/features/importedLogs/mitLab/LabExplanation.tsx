// Renders the text column of a failed lab run: the report that the terminal shows, with steps that lead to their moments.

import { Copy } from 'lucide-react';
import type { LabReport } from '../../../../session/importedLogs/lab/labReport.ts';
import { Button } from '../../../components/Button.tsx';
import { ContinueButton, ScrollableTextPane } from '../../../components/ScrollableTextPane.tsx';
import { copyToClipboard } from '../../../state/files.ts';
import { selectInLabReport, useImportedLogsState } from '../../../state/importedLogs/importedLogsStore.ts';
import { useImportedLogWords, useWords } from '../../../state/language.tsx';
import { useLayoutState } from '../../../state/layoutStore.ts';
import { usePage } from '../../../state/PageProvider.tsx';
import { scrollIntoView } from '../../../components/scrollIntoView.ts';
import styles from './LabExplanation.module.css';

export function LabExplanation({ report }: { report: LabReport }) {
  const words = useImportedLogWords().mitLab;
  const { sections, testPassed, testSays } = words.report;
  const { invariant, test } = report;
  const footer = (
    <>
      <CopyButton report={report} />
      <NextStepButton report={report} />
    </>
  );
  return (
    <ScrollableTextPane page={report.text} footer={footer}>
      <div className={styles.report}>
        <p className={styles.property}>
          <strong>{invariant ?? words.testFailed}</strong> {invariant !== null && words.firstBroken}
        </p>
        <h2 data-heading tabIndex={-1}>
          {report.title}
        </h2>
        <h3>{sections.expected}</h3>
        <p>{report.expected}</p>
        <h3>{sections.happened}</h3>
        <Steps report={report} />
        <h3>{sections.matters}</h3>
        <p>
          {report.matters} {test.passed ? testPassed : test.message !== null && testSays}
        </p>
        {test.message !== null && <pre>{test.message}</pre>}
        <Fields report={report} />
      </div>
    </ScrollableTextPane>
  );
}

function Steps({ report }: { report: LabReport }) {
  const selection = useImportedLogsState((state) => state.labSelection);
  // On a phone the button in the footer goes through the steps, to keep the controls few.
  const phone = useLayoutState((state) => state.phone);
  return (
    <ol>
      {report.happened.map(({ text, traceLine }, i) => {
        const isButton = traceLine !== null && !phone;
        const Step = isButton ? 'button' : 'div';
        return (
          <li key={i}>
            <Step
              {...(isButton && { type: 'button' })}
              className={styles.step}
              aria-current={selection === i && 'step'}
              onClick={traceLine === null ? undefined : () => selectInLabReport(i)}
              ref={phone && selection === i ? scrollIntoView : null}
            >
              <span className={styles.number}>{i + 1}</span> <span className={styles.text}>{text}</span>
            </Step>
          </li>
        );
      })}
    </ol>
  );
}

const MAIN_FIELDS = ['term', 'vote', 'role', 'log', 'commit'];

function Fields({ report: { fields, doubts } }: { report: LabReport }) {
  const words = useImportedLogWords().mitLab;
  const skipped = useImportedLogsState(({ request }) => (request?.lab && 'skipped' in request.lab ? request.lab.skipped : 0));
  const paths = fields.filter(({ name }) => MAIN_FIELDS.includes(name)).map(({ path }) => path);
  return (
    <div className={styles.fields}>
      {[...doubts, ...(skipped === 0 ? [] : [words.skipped(skipped)])].map((doubt) => (
        <p key={doubt} className={styles.doubt}>
          {doubt}
        </p>
      ))}
      {paths.length > 0 && <p>{words.readFrom(paths)}</p>}
      {fields.length > 0 && (
        <details>
          <summary>{words.fields.open}</summary>
          <dl>
            {fields.map(({ name, path }) => (
              <div key={name}>
                <dt>{name}</dt>
                <dd>{path}</dd>
              </div>
            ))}
          </dl>
          <p>{words.fields.correct}</p>
        </details>
      )}
    </div>
  );
}

function CopyButton({ report }: { report: LabReport }) {
  const words = useImportedLogWords().mitLab;
  const { notCopied } = useWords().files;
  const page = usePage();
  const copy = (): void =>
    void copyToClipboard([report.text, ...report.doubts].join('\n')).then(
      () => page.notify('good', words.copied),
      () => page.notify('bad', notCopied),
    );
  return (
    <Button icon={<Copy size={15} aria-hidden />} onClick={copy}>
      {words.copy}
    </Button>
  );
}

/** Goes from the failure through the steps, and from the last step or any other moment back to the failure. */
function NextStepButton({ report }: { report: LabReport }) {
  const words = useImportedLogWords().mitLab;
  const selection = useImportedLogsState((state) => state.labSelection);
  const after = selection === 'failure' ? -1 : (selection ?? Infinity);
  const next = report.happened.findIndex(({ traceLine }, i) => i > after && traceLine !== null);
  return (
    <ContinueButton ready onClick={() => selectInLabReport(next < 0 ? 'failure' : next)}>
      {next < 0 ? words.toFailure : words.toStep(next + 1)}
    </ContinueButton>
  );
}
