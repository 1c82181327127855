// Shows one frame of a clip, or plays it. Unlike the saved file, the preview skips frames to keep its speed.

import { useEffect, useRef, useState } from 'react';
import { animationFrameLoop } from '../../../../session/page/animationFrameLoop.ts';
import { useLazyDialogWords } from '../../../state/language.tsx';
import type { Theme } from '../picture/OffscreenImageContent.tsx';
import { CLIP_FORMATS } from './clipFormats.ts';
import { type ClipPlan, clipPositionAt, clipSeconds } from './clipPlan.ts';
import type { ClipRenderer } from './ClipRenderer.tsx';
import styles from './ClipDialog.module.css';

/** The first frame, the last frame, or all of them in a loop. */
export type ClipPreviewMode = 'from' | 'to' | 'playing';

interface ClipPreviewProps {
  readonly renderer: ClipRenderer | null;
  readonly plan: ClipPlan;
  readonly theme: Theme;
  readonly mode: ClipPreviewMode;
  readonly onError: (error: unknown) => void;
}

const nextFrame = () => new Promise<number>((resolve) => void animationFrameLoop.onFrame('dom', resolve));

export function ClipPreview({ renderer, plan, theme, mode, onError }: ClipPreviewProps) {
  const words = useLazyDialogWords().clip;
  const canvas = useRef<HTMLCanvasElement>(null);
  const [isDrawn, setDrawn] = useState(false);
  useEffect(() => {
    const context = canvas.current?.getContext('2d') ?? null;
    if (renderer === null || context === null) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    const show = async (position: number): Promise<void> => {
      if (!(position >= 0 && position <= plan.end)) return;
      await renderer.draw(context, { position, lastEvent: plan.lastEvent, speed: plan.speed, theme }, signal);
      setDrawn(true);
    };
    const play = async (): Promise<void> => {
      const began = await nextFrame();
      for (let now = began; !signal.aborted; now = await nextFrame())
        await show(clipPositionAt(plan, ((now - began) / 1000 / clipSeconds(plan)) % 1));
    };
    (mode === 'playing' ? play() : show(plan[mode])).catch((error: unknown) => {
      if (!signal.aborted) onError(error);
    });
    return () => controller.abort();
  }, [renderer, plan, theme, mode, onError]);
  const { width, height } = CLIP_FORMATS.gif;
  return (
    <canvas
      ref={canvas}
      className={styles.preview}
      width={width}
      height={height}
      role="img"
      aria-label={words.preview}
      aria-busy={!isDrawn}
    />
  );
}
