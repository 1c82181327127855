// Catches render errors and shows an error message in place of the part of the page that threw.

import { Component, type ErrorInfo, type ReactNode, useState } from 'react';
import { formatErrorWithStack } from '../../base/assert.ts';
import type { CoreUiWords } from '../../i18n/catalogue.ts';
import { reloadIfSiteAnswers } from '../../session/offline/reload.ts';
import { Button } from '../components/Button.tsx';
import { forgetFailedLoads } from '../components/lazyComponent.tsx';
import { copyErrorReport } from '../state/errorReport.ts';
import { isChunkLoadError } from '../../base/downloadError.ts';
import { useWords } from '../state/language.tsx';
import styles from './ErrorBoundary.module.css';

export interface ErrorPanelProps {
  /** The name of the part that failed. */
  what: string;
  sentence: string;
  details: string | null;
  words: CoreUiWords['failure'];
  /** Adds a Retry button, for a part that may work on a second attempt. */
  onRetry?: () => void;
}

/** Says what failed, with buttons to retry, to reload and to copy the details for a bug report. */
export function ErrorPanel({ what, sentence, details, words, onRetry }: ErrorPanelProps) {
  const [copied, setCopied] = useState<'copied' | 'refused' | null>(null);
  const copy = async () => setCopied((await copyErrorReport(what, details ?? sentence, words)) ? 'copied' : 'refused');
  const [isUnreachable, setUnreachable] = useState(false);
  const reload = async () => {
    setUnreachable(false);
    setUnreachable(!(await reloadIfSiteAnswers()));
  };
  return (
    <section className={styles.page} role="alert" aria-label={what}>
      <h2 className={styles.title}>{words.title(what)}</h2>
      <p className={styles.sentence}>{sentence}</p>
      <div className={styles.actions}>
        {onRetry !== undefined && (
          <Button look="strong" onClick={onRetry}>
            {words.retry}
          </Button>
        )}
        <Button look={onRetry === undefined ? 'strong' : 'plain'} onClick={() => void reload()}>
          {words.reload}
        </Button>
        <Button onClick={() => void copy()}>{copied === 'copied' ? words.copied : words.copy}</Button>
      </div>
      {isUnreachable && <p>{words.notReloaded}</p>}
      {details !== null && (
        <details className={styles.details} open={copied === 'refused'}>
          <summary>{words.details}</summary>
          <pre className={styles.trace}>{details}</pre>
        </details>
      )}
    </section>
  );
}

interface BoundaryState {
  /** The thrown value, or null if nothing has been thrown. */
  readonly error: {} | null;
  readonly stack: string;
}

interface Props {
  children: ReactNode;
  /** The part's name for the error message. Omit it for the boundary around the whole page, which offers only a reload. */
  part?: string;
}

/** Catches errors thrown while its children render, and shows a message in their place. The rest of the page keeps working. */
export class ErrorBoundary extends Component<Props, BoundaryState> {
  override state: BoundaryState = { error: null, stack: '' };

  static getDerivedStateFromError(error: unknown): BoundaryState {
    return { error: error ?? new Error('something threw nothing'), stack: '' };
  }

  override componentDidCatch(_error: unknown, info: ErrorInfo): void {
    forgetFailedLoads();
    this.setState({ stack: info.componentStack ?? '' });
    // If the run has user code, a reload must not open it again without asking (see session/page/code/codeRuns.ts).
    if (this.props.part === undefined) dispatchEvent(new Event('drawingfailed'));
  }

  override render(): ReactNode {
    if (this.state.error === null) return this.props.children;
    const retry = () => this.setState({ error: null, stack: '' });
    return <CaughtError {...this.state} error={this.state.error} part={this.props.part ?? null} onRetry={retry} />;
  }
}

function CaughtError({ error, stack, part, onRetry }: { error: unknown; stack: string; part: string | null; onRetry: () => void }) {
  const { failure: words } = useWords();
  const message = error instanceof Error ? error.message : String(error);
  const isMissing = isChunkLoadError(error);
  const shared = { sentence: isMissing ? words.missing : message, details: `${formatErrorWithStack(error)}\n${stack}`, words };
  const what = part === null ? words.page : words.part(part);
  // Not every browser fetches a failed chunk again until the page is reloaded, so only a reload is sure to help.
  return part === null || isMissing ? <ErrorPanel {...shared} what={what} /> : <ErrorPanel {...shared} what={what} onRetry={onRetry} />;
}
