// Renders the Share dialog's section for exporting the current moment as a PNG or SVG image, and builds the file. The run's link
// is embedded in the file, so that the page can reopen it.

import { Copy, Download } from 'lucide-react';
import { useCallback, useMemo, useState } from 'react';
import { timelineAxisOf, cursorAxisPosition } from '../../../../session/facts/timeline/timelineData.ts';
import { embedRunInPng } from '../../../../session/links/runInImage.ts';
import { Button } from '../../../components/Button.tsx';
import { SegmentedControl } from '../../../components/Controls.tsx';
import { encodedRunHashOf, type ShareLinkOptions } from '../../../state/address/shareLinks.ts';
import { runFileName, downloadBlob, copyToClipboard } from '../../../state/files.ts';
import { useAllWords, useLazyDialogWords } from '../../../state/language.tsx';
import { usePage } from '../../../state/PageProvider.tsx';
import {
  fitQrCode,
  type ImageContentKind,
  type ExportableViews,
  IMAGE_LAYOUT_WIDTHS,
  OffscreenImageContent,
  imageContentKinds,
  type Theme,
} from './OffscreenImageContent.tsx';
import { domToSvg } from './domToSvg.ts';
import { loadSvgImage, svgDataUrl } from './svgImage.ts';
import { createSvgElement } from '../../../viz/svgElement.ts';
import { normalizeTypedNumbers } from '../../../../base/typedNumbers.ts';
import { assertCanvasReadable, CanvasBlockedError, canvasToPng } from '../../../viz/canvasPixels.ts';
import styles from './ImageExport.module.css';

interface ImageSettingsFormProps {
  readonly choice: ImageSettings;
  readonly onChange: (changed: Partial<ImageSettings>) => void;
  /** The image's height in px, which follows from its width. Null until the image has been drawn. */
  readonly height: number | null;
}

function ImageSettingsForm({ choice, onChange, height }: ImageSettingsFormProps) {
  const words = useLazyDialogWords().pictures;
  const isWidth = parseWidth(choice) !== null;
  return (
    <div className={styles.choices}>
      <span>{words.shows}</span>
      <SegmentedControl
        label={words.shows}
        value={choice.shows}
        onChange={(shows) => onChange({ shows })}
        options={imageContentKinds.map((value) => ({ value, label: words.parts[value] }))}
      />
      <span>{words.theme}</span>
      <SegmentedControl
        label={words.theme}
        value={choice.theme}
        onChange={(theme) => onChange({ theme })}
        options={(['light', 'dark'] as const).map((value) => ({ value, label: words.themes[value] }))}
      />
      <label htmlFor="picture-width">{words.width}</label>
      <div className={styles.line}>
        <input
          id="picture-width"
          className={styles.width}
          inputMode="numeric"
          autoComplete="off"
          value={choice.width}
          aria-invalid={!isWidth || undefined}
          aria-describedby="picture-height"
          onChange={(event) => onChange({ width: event.target.value })}
        />
        <span id="picture-height" data-wrong={!isWidth || undefined}>
          {isWidth ? height !== null && words.height(height) : words.wrongWidth(MIN_WIDTH, MAX_WIDTH)}
        </span>
      </div>
      <span>{words.format}</span>
      <div className={styles.line}>
        <SegmentedControl
          label={words.format}
          value={choice.format}
          onChange={(format) => onChange({ format })}
          options={formats.map((value) => ({ value, label: value.toUpperCase() }))}
        />
        <label className={styles.code}>
          <input type="checkbox" checked={choice.code} onChange={(event) => onChange({ code: event.target.checked })} />
          {words.code}
        </label>
      </div>
    </div>
  );
}

/** The longest address that can be read from a slide, in characters. */
const MAX_READABLE_ADDRESS = 72;

interface ImageExportProps {
  /** The link to encode in the QR code. */
  readonly link: string;
  readonly held: ShareLinkOptions;
  readonly parts: ExportableViews;
}

/** Lets the user preview, download or copy an image of the current moment, with the run embedded in it. */
export function ImageExport({ link, held, parts }: ImageExportProps) {
  const words = useLazyDialogWords().pictures;
  const { run, name, time, describe, fileOf } = useImageMetadata(held);
  const [choice, setChoice] = useState<ImageSettings>(defaultImageSettings);
  const [picture, setPicture] = useState<SvgImage | null>(null);
  const [statusText, setStatusText] = useState<string | null>(null);
  const { shows, theme, format } = choice;
  // Keep the last valid width while the user types a new one.
  const [width, setWidth] = useState(() => parseWidth(choice) ?? 0);
  const change = (changed: Partial<ImageSettings>): void => {
    const next = { ...choice, ...changed };
    setChoice(next);
    setWidth(parseWidth(next) ?? width);
    setStatusText(null);
  };
  const code = useMemo(() => (choice.code ? fitQrCode(link, IMAGE_LAYOUT_WIDTHS[shows], width) : null), [choice.code, link, shows, width]);
  const onDrawn = useCallback(
    (sheet: HTMLElement | null) => {
      if (sheet === null) return setPicture(null);
      const drawn = captureSvgImage(sheet, { width, run, description: describe(sheet.querySelector('h2')?.textContent ?? '') });
      setPicture((before) => (before?.svg === drawn.svg ? before : drawn));
    },
    [width, run, describe],
  );
  const isReady = picture !== null && parseWidth(choice) !== null;
  const showFailure = (otherwise: string) => (error: unknown) =>
    setStatusText(error instanceof CanvasBlockedError ? words.canvasBlocked : otherwise);
  const save = (): void => {
    setStatusText(null);
    imageFile(picture, format).then((file) => downloadBlob(file, fileOf(format)), showFailure(words.notMade));
  };
  const copy = (): void => {
    const file = imageFile(picture, 'png');
    // The clipboard replaces the file's error with its own.
    const copied = copyToClipboard(file, 'image/png').finally(() => file);
    copied.then(() => setStatusText(words.copied), showFailure(words.notCopied));
  };
  return (
    <section className={styles.part} aria-labelledby="share-picture">
      <header>
        <h3 id="share-picture">{words.title}</h3>
        <span>{words.detail}</span>
      </header>
      <div className={styles.sides}>
        <ImageSettingsForm choice={choice} onChange={change} height={picture?.height ?? null} />
        <div className={styles.buttons}>
          <Button icon={<Download size={14} />} disabled={!isReady} onClick={save}>
            {words.save}
          </Button>
          {'ClipboardItem' in window && (
            <Button icon={<Copy size={14} />} disabled={!isReady} onClick={copy}>
              {words.copy}
            </Button>
          )}
          <p role="status">{statusText ?? (choice.code && code === null ? words.noCode : null)}</p>
        </div>
        <figure className={styles.preview}>
          {picture !== null && <img src={svgDataUrl(picture.svg)} alt={picture.description} />}
          <figcaption>{fileOf(format)}</figcaption>
        </figure>
      </div>
      <OffscreenImageContent
        parts={parts}
        shows={shows}
        theme={theme}
        name={name}
        time={time}
        address={shortAddressOf(link, words.opensAt)}
        code={code}
        onDrawn={onDrawn}
      />
    </section>
  );
}

/** Returns an address short enough to read and type. For a long link, that is only the page's address. */
function shortAddressOf(link: string, opensAt: (address: string) => string): string {
  const address = link.replace(/^\w+:\/\//, '');
  return address.length <= MAX_READABLE_ADDRESS ? address : opensAt(address.replace(/#.*$/, '').replace(/\/$/, ''));
}

/**
 * Returns the image's caption, alt text, file name and embedded run. `held` says which parts of the run to embed; the moment is
 * always included, since the image shows it.
 */
function useImageMetadata(held: ShareLinkOptions) {
  const page = usePage();
  const all = useAllWords();
  const words = useLazyDialogWords().pictures;
  return useMemo(() => {
    const state = page.first.store.getState();
    const { title, setup } = state;
    const runName = title ?? words.untitled;
    const name = page.store.getState().second === null ? runName : all.frame.ofFirstCluster(runName);
    const time = all.ui.place(timelineAxisOf(state), cursorAxisPosition(state, page.clock.now()));
    return {
      name,
      time,
      run: encodedRunHashOf(page, { ...held, moment: true }),
      describe: (headline: string) => words.alt(headline, name, time),
      fileOf: (format: string) => runFileName(title, setup.seed, format),
    };
  }, [page, all, words, held]);
}

// An SVG image of the page, with the run to embed in its file.

interface SvgImage {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
  /** The run's link, from the `#` on. */
  readonly run: string;
  /** The alt text. */
  readonly description: string;
}

/** Converts the element `sheet`, as it is currently laid out, to an SVG image that is `width` px wide. */
function captureSvgImage(sheet: HTMLElement, { width, run, description }: Pick<SvgImage, 'width' | 'run' | 'description'>): SvgImage {
  const picture = domToSvg(sheet);
  // Rounding the height changes the aspect ratio slightly, so the image is stretched to leave no empty edge.
  const height = Math.round((width * sheet.offsetHeight) / sheet.offsetWidth);
  for (const [name, value] of Object.entries({ width, height, role: 'img', preserveAspectRatio: 'none' }))
    picture.setAttribute(name, String(value));
  picture.prepend(createSvgElement('title', {}, description), createSvgElement('metadata', {}, run));
  return { svg: new XMLSerializer().serializeToString(picture), width, height, run, description };
}

async function imageFile(picture: SvgImage | null, format: ImageFormat): Promise<Blob> {
  if (picture === null) throw new Error('the picture isn’t drawn yet');
  if (format === 'png') return pngFile(picture);
  // Hundreds of messages are embedded as a bitmap, which was read from a canvas.
  if (picture.svg.includes('<image ')) assertCanvasReadable();
  return new Blob([picture.svg], { type: 'image/svg+xml' });
}

/** Rasterises the image as a PNG with the run embedded. */
async function pngFile({ svg, width, height, run, description }: SvgImage): Promise<Blob> {
  const image = await loadSvgImage(svg);
  const canvas = document.createElement('canvas');
  canvas.width = width;
  canvas.height = height;
  canvas.getContext('2d')?.drawImage(image, 0, 0, width, height);
  return new Blob([embedRunInPng(await canvasToPng(canvas), run, description)], { type: 'image/png' });
}

const formats = ['png', 'svg'] as const;
export type ImageFormat = (typeof formats)[number];

/** The settings of the image export form. */
export interface ImageSettings {
  readonly shows: ImageContentKind;
  readonly theme: Theme;
  /** The width in px, as typed. */
  readonly width: string;
  readonly format: ImageFormat;
  readonly code: boolean;
}

/** The range of allowed image widths, in px. Some browsers can't draw larger images. */
const [MIN_WIDTH, MAX_WIDTH] = [400, 4000];
const DEFAULT_WIDTH = 1600;

function defaultImageSettings(): ImageSettings {
  const theme = document.documentElement.dataset['theme'] === 'dark' ? 'dark' : 'light';
  return { shows: imageContentKinds[0], theme, width: String(DEFAULT_WIDTH), format: 'png', code: true };
}

/** Parses the typed width, in px. Returns null if it isn't a whole number in the allowed range. */
function parseWidth({ width }: Pick<ImageSettings, 'width'>): number | null {
  const digits = normalizeTypedNumbers(width);
  const parsed = /^\d{1,5}$/.test(digits) ? Number(digits) : 0;
  return parsed >= MIN_WIDTH && parsed <= MAX_WIDTH ? parsed : null;
}
