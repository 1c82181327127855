// The dialog that saves a stretch of the run as an animated GIF or a video.

import { Download, Play, Square } from 'lucide-react';
import { useCallback, useEffect, useRef, useState } from 'react';
import { describeError, isChunkLoadError } from '../../../../base/downloadError.ts';
import { assertDefined } from '../../../../base/assert.ts';
import { TimelineBuilder } from '../../../../session/facts/timeline/timelineBuilder.ts';
import type { SavedRun } from '../../../../session/contract/engineProtocol.ts';
import { Button } from '../../../components/Button.tsx';
import { SegmentedControl } from '../../../components/Controls.tsx';
import { Dialog } from '../../../components/Dialog.tsx';
import { downloadBlob, runFileName } from '../../../state/files.ts';
import { useAllWords, useLazyDialogWords, useWords } from '../../../state/language.tsx';
import { useMode } from '../../../state/mode.ts';
import { usePage } from '../../../state/PageProvider.tsx';
import { reportFailedAction } from '../../../state/uncaughtErrors.ts';
import type { Theme } from '../picture/OffscreenImageContent.tsx';
import { CLIP_FORMATS, type ClipFormat, type ClipVideoFormat, findVideoFormat } from './clipFormats.ts';
import {
  type ClipPlan,
  clipSeconds,
  clipSpeeds,
  findClipPlanProblem,
  GIF_TARGET_BYTES,
  listClipChapters,
  MAX_CLIP_SECONDS,
  secondsWithinGifTarget,
  suggestClipPlan,
} from './clipPlan.ts';
import { ClipPreview, type ClipPreviewMode } from './ClipPreview.tsx';
import { ClipRange } from './ClipRange.tsx';
import { ClipRenderer } from './ClipRenderer.tsx';
import type { ClipViews } from './ClipSheet.tsx';
import { encodeClip } from './encodeClip.ts';
import { CanvasBlockedError } from '../../../viz/canvasPixels.ts';
import styles from './ClipDialog.module.css';

interface ClipSettings {
  readonly plan: ClipPlan;
  readonly theme: Theme;
  readonly format: ClipFormat;
}

export function ClipDialog({ onClose, views }: { onClose: () => void; views: ClipViews }) {
  const page = usePage();
  const words = useLazyDialogWords().clip;
  const { ui } = useAllWords();
  const showsImportedLogs = useMode() === 'foreign';
  const [run] = useState(() => assertDefined(page.toSavedRun(), 'the open run'));
  const [suggested] = useState(() =>
    suggestClipPlan(run, page.store.getState().speed, new TimelineBuilder().update(page.first.store.getState()).terms),
  );
  const [settings, setSettings] = useState<ClipSettings>({
    plan: suggested,
    theme: document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light',
    format: 'gif',
  });
  const [mode, setMode] = useState<ClipPreviewMode>('to');
  const { renderer, percent, outcome, save, reset, fail } = useClipExport(run, suggested.end, views);
  const { plan, theme, format } = settings;
  const change = (changed: Partial<ClipSettings>): void => {
    setSettings((before) => ({ ...before, ...changed }));
    reset();
  };
  const problem = findClipPlanProblem(plan);
  const refusal = problem === null ? null : words.problems(ui.place(plan.axis, plan.end), MAX_CLIP_SECONDS)[problem];
  const isSaving = percent !== null;
  const isPlaying = mode === 'playing';
  const start = (): void => {
    if (isPlaying) setMode('to');
    void save(settings);
  };
  const subject = views.comparedCluster === undefined ? words.detail : words.oneCluster(views.comparedCluster);
  const footer = (
    <div className={styles.footer}>
      <p role="status" data-wrong={refusal !== null || outcome?.failed || undefined}>
        {isSaving ? words.saving : (refusal ?? outcome?.text ?? words.summary(clipSeconds(plan), CLIP_FORMATS[format]))}
      </p>
      {isSaving ? (
        <progress aria-label={words.saving} max={100} value={percent} />
      ) : (
        <Button
          icon={isPlaying ? <Square size={14} /> : <Play size={14} />}
          disabled={problem === 'empty' || problem === 'range'}
          onClick={() => setMode(isPlaying ? 'to' : 'playing')}
        >
          {isPlaying ? words.stop : words.preview}
        </Button>
      )}
      <Button
        look={isSaving ? 'plain' : 'strong'}
        icon={!isSaving && <Download size={14} />}
        disabledReason={refusal}
        onClick={({ detail }) => {
          // The second click of a double click would cancel what the first has started.
          if (detail < 2) (isSaving ? reset : start)();
        }}
      >
        {isSaving ? ui.cancel : words.save(words.formats[format])}
      </Button>
    </div>
  );
  return (
    <Dialog title={words.title} detail={showsImportedLogs ? words.notImportedLogs : subject} width={760} onClose={onClose} footer={footer}>
      <ClipPreview renderer={renderer} plan={plan} theme={theme} mode={mode} onError={fail} />
      <fieldset className={styles.settings} disabled={isSaving}>
        <ClipRange
          plan={plan}
          chapters={listClipChapters(run, suggested)}
          disabled={isSaving}
          onChange={(next, moved) => {
            change({ plan: next });
            setMode(moved);
          }}
        />
        <ClipOptions settings={settings} speeds={clipSpeeds(suggested)} onChange={change} />
      </fieldset>
    </Dialog>
  );
}

interface ClipOptionsProps {
  readonly settings: ClipSettings;
  readonly speeds: readonly number[];
  readonly onChange: (changed: Partial<ClipSettings>) => void;
}

function ClipOptions({ settings: { plan, theme, format }, speeds, onChange }: ClipOptionsProps) {
  const { clip: words, pictures } = useLazyDialogWords();
  // Undefined until the browser has answered.
  const [video, setVideo] = useState<ClipVideoFormat | null>();
  // The browser is asked only now, because the question loads its media libraries, which a GIF doesn't need.
  const chooseVideo = async (): Promise<void> => {
    const found = await findVideoFormat();
    setVideo(found);
    if (found !== null) onChange({ format: found });
  };
  return (
    <div className={styles.options}>
      <select
        aria-label={words.speed}
        value={plan.speed}
        onChange={(event) => onChange({ plan: { ...plan, speed: Number(event.target.value) } })}
      >
        {speeds.map((speed) => (
          <option key={speed} value={speed}>
            {words.speedName(speed)}
          </option>
        ))}
      </select>
      <SegmentedControl
        label={pictures.theme}
        value={theme}
        onChange={(value) => onChange({ theme: value })}
        options={(['light', 'dark'] as const).map((value) => ({ value, label: pictures.themes[value] }))}
      />
      <SegmentedControl
        label={pictures.format}
        value={format === 'gif' ? 'gif' : 'video'}
        onChange={(value) => (value === 'gif' ? onChange({ format: value }) : void chooseVideo())}
        options={(['gif', 'video'] as const).map((value) => ({ value, label: words.formats[value] }))}
      />
      <p aria-live="polite">{video === undefined || video === 'mp4' ? words.advice : words.withoutMp4[video ?? 'none']}</p>
    </div>
  );
}

/** Owns the renderer and the export in progress. Both end when the dialog closes. */
function useClipExport(run: SavedRun, end: number, views: ClipViews) {
  const firstWords = useWords();
  const { clip: words, pictures } = useLazyDialogWords();
  const [renderer, setRenderer] = useState<ClipRenderer | null>(null);
  const [percent, setPercent] = useState<number | null>(null);
  const [outcome, setOutcome] = useState<{ readonly text: string; readonly failed: boolean } | null>(null);
  const job = useRef<AbortController>(null);
  const reset = useCallback(() => {
    job.current?.abort();
    setPercent(null);
    setOutcome(null);
  }, []);
  const fail = useCallback(
    (error: unknown) => {
      // The notice about a failed download has the Reload button that it needs.
      if (isChunkLoadError(error)) reportFailedAction(error);
      else setOutcome({ text: words.failed(describeError(error)), failed: true });
    },
    [words],
  );
  useEffect(() => {
    const created = new ClipRenderer(run, end, views, firstWords);
    setRenderer(created);
    return () => {
      reset();
      created.close();
    };
  }, [run, end, views, firstWords, reset]);
  const save = async (settings: ClipSettings): Promise<void> => {
    if (renderer === null) return;
    const { signal } = (job.current = new AbortController());
    const onProgress = (done: number | null): void => {
      if (!signal.aborted) setPercent(done);
    };
    onProgress(0);
    try {
      const file = await encodeClip(renderer, { ...settings, signal, onProgress });
      // `.raft` marks the files that the page can open again.
      const name = runFileName(run.title, run.setup.seed, settings.format).replace('.raft.', '.');
      downloadBlob(file, name);
      const fitting = settings.format === 'gif' ? secondsWithinGifTarget(settings.plan, file.size) : null;
      const advice = fitting === null ? '' : ` ${words.largeGif(GIF_TARGET_BYTES, fitting)}`;
      setOutcome({ text: words.saved(name, file.size) + advice, failed: false });
    } catch (error) {
      if (error instanceof CanvasBlockedError) setOutcome({ text: pictures.canvasBlocked, failed: true });
      else if (!signal.aborted) fail(error);
    }
    onProgress(null);
  };
  return { renderer, percent, outcome, save, reset, fail };
}
