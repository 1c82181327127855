/**
 * Exports an experiment as a file: all trials as CSV, the plot with its advice and assumptions as SVG or PNG, or the experiment's
 * definition as JSON. Images embed a link to the experiment.
 */
import { builtInExperimentJson } from '../../../experiments/builtInExperiments.ts';
import { embedRunInPng } from '../../../session/links/runInImage.ts';
import { experimentLink } from '../../../session/experiments/experimentInput.ts';
import { formatExperimentFile } from '../../../experiments/experimentFile.ts';
import type { CatalogueChunkWords } from '../../../i18n/catalogue.ts';
import { runFileName, downloadBlob, downloadTextFile } from '../../state/files.ts';
import { type ExperimentState, experimentStore } from '../../state/experiments/experimentStore.ts';
import { type CanvasPalette, type DrawingContext, readCanvasPalette } from '../../viz/canvasPalette.ts';
import { createSvgElement } from '../../viz/svgElement.ts';
import { SvgContext } from '../../viz/svgContext.ts';
import { columnLabelWrapper, paintPlot, type PlotPaintContext, wrapText } from './paintPlot.ts';
import { type PlotChartType, computePlotGeometry } from './plotGeometry.ts';
import { canvasToPng } from '../../viz/canvasPixels.ts';

export const RESULT_EXPORT_FORMATS = ['csv', 'svg', 'png', 'json'] as const;

const SHEET = { width: 1100, plot: 520, margin: 24, sharpness: 2 };

/**
 * Downloads the current experiment's result in the given format, or its definition if the format is `json`.
 * @throws Error if the browser can't draw the image
 */
export async function downloadExperimentResult(
  format: (typeof RESULT_EXPORT_FORMATS)[number],
  form: PlotChartType,
  words: CatalogueChunkWords<'numbers'>,
): Promise<void> {
  const state = experimentStore.getState();
  const { input, plan, columns, answer } = state;
  const name = runFileName(input.question.name, input.question.seed, format).replace('.raft.', format === 'json' ? '.question.' : '.');
  if (format === 'json') {
    const source = typeof input.source === 'string' ? builtInExperimentJson[input.source] : input.source;
    // The plan may have fewer trials than the file asks for.
    return downloadTextFile(formatExperimentFile(source, { ...plan, question: input.question }), name, 'application/json');
  }
  if (format === 'csv') {
    const { formatCsv } = await import('../../../session/homework/submissions.ts');
    return downloadTextFile(formatCsv(words.dotTable(plan, columns.flat())), name, 'text/csv');
  }
  const canvas = document.createElement('canvas');
  const ctx = canvas.getContext('2d');
  if (ctx === null) throw new Error('the browser has no canvas');
  const palette = lightPalette();
  const sheet = layOutSheet(state, form, { pen: ctx, palette, words });
  const link = experimentLink(input);
  const { headline } = words.advice(plan, answer);
  if (format === 'svg') {
    const pen = new SvgContext((text, font) => Object.assign(ctx, { font }).measureText(text).width);
    sheet.draw(pen);
    return downloadTextFile(svgText(pen, sheet.height, headline, link), name, 'image/svg+xml');
  }
  Object.assign(canvas, { width: SHEET.sharpness * SHEET.width, height: SHEET.sharpness * sheet.height });
  ctx.scale(SHEET.sharpness, SHEET.sharpness);
  sheet.draw(ctx);
  return downloadBlob(new Blob([embedRunInPng(await canvasToPng(canvas), link, headline)], { type: 'image/png' }), name);
}

/**
 * Returns the light theme's colours, because exported images go on paper and slides. Only the root element defines them, so this
 * briefly switches the root to the light theme.
 */
function lightPalette(): CanvasPalette {
  const root = document.documentElement;
  const { theme = 'light' } = root.dataset;
  root.dataset['theme'] = 'light';
  const palette = readCanvasPalette(root, { isExport: true });
  root.dataset['theme'] = theme;
  return palette;
}

/**
 * Lays out the exported image: the field values and the advice above the plot, and the caption and the model's limitations below
 * it. `measuringContext` is only used to measure text.
 */
function layOutSheet(
  state: ExperimentState,
  form: PlotChartType,
  measuringContext: PlotPaintContext,
): { readonly height: number; draw(pen: DrawingContext): void } {
  const { palette, words } = measuringContext;
  const { plan, answer } = state;
  const { name, fields } = plan.question;
  const { headline, detail } = words.advice(plan, answer);
  const textWidth = SHEET.width - 2 * SHEET.margin;
  const lines: { readonly text: string; readonly font: string; readonly y: number }[] = [];
  let y = SHEET.margin - 8;
  const add = (paragraph: string, px: number, weight = ''): void => {
    const font = (measuringContext.pen.font = `${weight}${px}px ${palette.fontUi}`);
    for (const text of wrapText(measuringContext.pen, paragraph, textWidth)) lines.push({ text, font, y: (y += Math.round(1.45 * px)) });
  };
  add(
    `${name}${plan.system === null ? '' : ` · ${plan.system}`} ${fields.map((field) => `· ${field.label} ${words.value(field.name, plan.values[field.name] ?? field.value)}`).join(' ')}`,
    13,
  );
  add(headline, 20, '600 ');
  for (const warning of words.warnings(plan, answer)) add(`${words.flags.warning} ${warning}`, 13, '600 ');
  add(detail, 13);
  const top = y + 12;
  y = top + SHEET.plot;
  add(form === 'curves' ? words.plot.curvesCaption(plan) : words.plot.caption(plan), 12);
  y += 6;
  add(`${words.leavesOut}: ${words.leftOut(plan).join(' ') || words.alwaysLeftOut}`, 11);
  const height = y + SHEET.margin;
  const room = { width: textWidth, height: SHEET.plot, canScroll: false };
  const geometry = computePlotGeometry(state, form, room, columnLabelWrapper(measuringContext, state));
  const draw = (pen: DrawingContext): void => {
    pen.fillStyle = palette.background;
    pen.fillRect(0, 0, SHEET.width, height);
    for (const line of lines) {
      Object.assign(pen, { font: line.font, fillStyle: line.font.startsWith('600') ? palette.foreground : palette.textSecondary });
      pen.fillText(line.text, SHEET.margin, line.y);
    }
    pen.translate(SHEET.margin, top);
    paintPlot({ pen, palette, words }, geometry);
  };
  return { height, draw };
}

function svgText({ drawn }: SvgContext, height: number, title: string, link: string): string {
  const svg = createSvgElement('svg', { width: SHEET.width, height, viewBox: `0 0 ${SHEET.width} ${height}`, role: 'img' });
  svg.append(createSvgElement('metadata', {}, link), createSvgElement('title', {}, title));
  for (const { name, attributes, text } of drawn) svg.append(createSvgElement(name, attributes, text));
  return new XMLSerializer().serializeToString(svg);
}
