/** Draws the plot of an experiment onto a canvas or into an SVG. Both use this code, so exported images look like the page. */
import type { ExperimentVariantStatistics } from '../../../experiments/experimentResult.ts';
import type { PublishedReferenceStatistics } from '../../../experiments/experimentDefinition.ts';
import type { CatalogueChunkWords } from '../../../i18n/catalogue.ts';
import { getRecommendedSettingsIndex } from '../../state/experiments/experimentStore.ts';
import type { CanvasPalette, DrawingContext } from '../../viz/canvasPalette.ts';
import type { Point } from '../../viz/geometry.ts';
import {
  variesOnlyElectionTimeout,
  PLOT_LABEL_GAP,
  PLOT_LINE_HEIGHT,
  type PlotData,
  type PlotGeometry,
  quantileToY,
} from './plotGeometry.ts';

/** The drawing surface, colours and texts with which a plot is painted. */
export interface PlotPaintContext {
  readonly pen: DrawingContext;
  readonly palette: CanvasPalette;
  readonly words: CatalogueChunkWords<'numbers'>;
}

const DOT = { radius: 1.35, alpha: 0.2, among: 1000 };
const MAX_LABEL_LINES = 4;
const TURN = 2 * Math.PI;

interface TextStyle {
  readonly align?: CanvasTextAlign;
  readonly isStrong?: boolean;
  readonly isData?: boolean;
  /** True if the text is drawn over dots. It then gets an outline in the background colour, to stay legible. */
  readonly isOver?: boolean;
}

function drawText(
  { pen, palette }: PlotPaintContext,
  text: string,
  x: number,
  y: number,
  { align = 'center', ...is }: TextStyle = {},
): void {
  pen.font = `${is.isStrong === true ? '600 ' : ''}11px ${is.isData === true ? palette.fontData : palette.fontUi}`;
  pen.textAlign = align;
  pen.textBaseline = 'middle';
  if (is.isOver === true) {
    Object.assign(pen, { strokeStyle: palette.background, lineWidth: 4 });
    pen.strokeText(text, x, y);
  }
  pen.fillStyle = is.isStrong === true ? palette.foreground : palette.textSecondary;
  pen.fillText(text, x, y);
}

/**
 * Breaks `text` at spaces into lines of at most `maxWidth` px, measured in the pen's current font. A single word that is wider is
 * not broken.
 */
export function wrapText(pen: DrawingContext, text: string, maxWidth: number): string[] {
  const lines: string[] = [];
  // Never break between a number and its unit.
  for (const word of text.split(/ (?!m?s\b)/)) {
    const longer = `${lines.at(-1) ?? ''} ${word}`;
    if (lines.length > 0 && pen.measureText(longer).width <= maxWidth) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}

/** Returns the function with which a plot's layout breaks the label of a column into lines. It only measures with the pen. */
export function columnLabelWrapper({ pen, palette, words }: PlotPaintContext, data: PlotData) {
  return (column: number, maxWidth: number): string[] => {
    const label = words.column(data.plan, column);
    const usual = column === data.plan.usual ? [words.usualLabel(data.plan)] : [];
    if (variesOnlyElectionTimeout(data)) return [label.replace(/ ms$/, ''), ...usual];
    // Any column may become the advised one, whose label is bold.
    pen.font = `${data.plan.question.advice === 'compare' ? '' : '600 '}11px ${palette.fontUi}`;
    const fits = (text: string): boolean => pen.measureText(text).width <= maxWidth;
    const shorten = (text: string): string => (text === '' || fits(`${text}…`) ? `${text}…` : shorten(text.replace(/.$/su, '')));
    const lines = [label, ...usual]
      .flatMap((text) => wrapText(pen, text, maxWidth))
      // Break a word that is too wide after a hyphen or a dash, or between its parts, as in CheckQuorum.
      .flatMap((line) => (fits(line) ? line : line.split(/(?<=[-–])|(?<=[a-z])(?=[A-Z])/)))
      .flatMap((line) => (fits(line) ? line : line.split(' ')));
    const cutAt = lines.length > MAX_LABEL_LINES ? MAX_LABEL_LINES - 1 : null;
    return lines.slice(0, MAX_LABEL_LINES).map((line, i) => (fits(line) && i !== cutAt ? line : shorten(line)));
  };
}

/** Draws a line through `points`. A null point leaves a gap. */
function drawLine(pen: DrawingContext, points: readonly (Point | null)[], color: string, width: number, dash: number[] = []): void {
  pen.beginPath();
  points.forEach((point, i) => point !== null && (points[i - 1] ? pen.lineTo(point.x, point.y) : pen.moveTo(point.x, point.y)));
  Object.assign(pen, { strokeStyle: color, lineWidth: width });
  pen.setLineDash(dash);
  pen.stroke();
  pen.setLineDash([]);
}

function drawDisc(pen: DrawingContext, { x, y }: Point, radius: number): void {
  pen.beginPath();
  pen.arc(x, y, radius, 0, TURN);
  pen.fill();
}

export function paintPlot(context: PlotPaintContext, geometry: PlotGeometry): void {
  context.pen.lineJoin = 'round';
  if (geometry.form === 'curves') return paintCurves(context, geometry);
  paintBackground(context, geometry);
  paintDots(context, geometry);
  paintPercentiles(context, geometry);
  paintLabels(context, geometry);
  for (const { column, x } of geometry.visibleColumns)
    for (const [key, ms] of publishedInRange(geometry, column)) paintPublished(context, geometry, key, ms, { x, y: geometry.timeToPx(ms) });
}

function paintBackground(context: PlotPaintContext, geometry: PlotGeometry): void {
  const { pen, palette, words } = context;
  const { box, visibleColumns, spread, answer, ticks } = geometry;
  const advised = answer.advice.kind === 'compare' ? null : getRecommendedSettingsIndex(answer);
  for (const { column, x } of visibleColumns) {
    const summary = answer.columns[column];
    if (column !== advised && !allTrialsTimedOut(summary)) continue;
    pen.fillStyle = column === advised ? palette.subtle : palette.recessed;
    pen.fillRect(x - spread / 2 - 4, box.top - 4, spread + 8, box.bottom - box.top + 4);
  }
  const isEmpty = answer.columns.every(({ mean }) => mean === null);
  for (const ms of isEmpty ? ticks.slice(0, 1) : ticks) {
    const y = Math.round(geometry.timeToPx(ms)) + 0.5;
    const ends = [box.left, box.right].map((x) => ({ x, y }));
    drawLine(pen, ends, y >= box.bottom ? palette.guideLine : palette.subtle, 1);
    if (!isEmpty) drawText(context, ms === 0 ? '0' : words.time(ms), box.left - 6, y, { align: 'right', isData: !geometry.isNarrow });
  }
}

/**
 * Returns whether one of an experiment's compared settings (a column) has trials, and in all of them the awaited leader, commit
 * or reply never came.
 */
export function allTrialsTimedOut(summary: ExperimentVariantStatistics | undefined): boolean {
  return summary !== undefined && summary.dots > 0 && summary.never === summary.dots;
}

function paintDots({ pen, palette }: PlotPaintContext, geometry: PlotGeometry): void {
  const { visibleColumns, columns, answer, plan, spread } = geometry;
  pen.fillStyle = palette.foreground;
  // A few dots in a wide column must be darker to be visible. Many dots must be lighter to show where they cluster.
  pen.globalAlpha = Math.min(0.6, Math.max(0.1, DOT.alpha * Math.sqrt((DOT.among / plan.question.times) * (spread / 34))));
  for (const { column } of visibleColumns)
    columns[column]?.forEach(
      (dot, rank) => dot.ms !== null && dot.ms <= answer.axisMs && drawDisc(pen, geometry.positionOf(dot, rank), DOT.radius),
    );
  pen.globalAlpha = 1;
}

/**
 * Draws the median and the 95th percentile: as lines across the plot if the columns are steps of one numeric setting, otherwise
 * as a short stroke in each column.
 */
function paintPercentiles(context: PlotPaintContext, geometry: PlotGeometry): void {
  const { pen, palette, words } = context;
  const { visibleColumns, answer, plan, spread, box, isNarrow } = geometry;
  const isJoined = plan.question.varies.length === 1 && plan.columns.every(({ values }) => typeof Object.values(values)[0] === 'number');
  let taken = Infinity;
  for (const share of ['half', 'p95'] as const) {
    const points = visibleColumns.map(({ column, x }) => {
      const ms = answer.columns[column]?.[share] ?? null;
      return ms === null || ms > answer.axisMs ? null : { x, y: geometry.timeToPx(ms) };
    });
    const strokes = isJoined
      ? points
      : points.flatMap((at) => [...[-1, 1].map((way) => at && { ...at, x: at.x + way * (spread / 2 + 4) }), null]);
    if (share === 'half') drawLine(pen, strokes, palette.background, 4);
    drawLine(pen, strokes, palette.foreground, share === 'half' ? 1.75 : 1.25, share === 'half' ? [] : [4, 3]);
    const last = points.findLast((point) => point !== null);
    if (last !== undefined) {
      taken = Math.min(last.y - (isNarrow ? 10 : 0), taken - PLOT_LINE_HEIGHT);
      const isAtEnd = last === points.at(-1) && !isNarrow;
      const x = isAtEnd ? box.right + 6 : isNarrow ? last.x - spread / 2 : last.x + spread / 2 + 8;
      drawText(context, words.plot[share], x, taken, { align: isNarrow ? 'right' : 'left', isStrong: true, isOver: true });
    }
    const advised = isJoined ? points[visibleColumns.findIndex(({ column }) => column === getRecommendedSettingsIndex(answer))] : null;
    if (!advised) continue;
    pen.fillStyle = palette.foreground;
    drawDisc(pen, advised, 4.5);
    pen.fillStyle = palette.background;
    if (share === 'p95') drawDisc(pen, advised, 3);
  }
}

function paintLabels(context: PlotPaintContext, geometry: PlotGeometry): void {
  const { pen, palette, words } = context;
  const { visibleColumns, answer, plan, box, pitch, isNarrow, width, labels, figureY } = geometry;
  const isNumber = variesOnlyElectionTimeout(geometry);
  const measure = words.measures[plan.question.measure];
  for (const { column, x } of visibleColumns) {
    const summary = answer.columns[column];
    if (summary === undefined) continue;
    const isStrong = column === getRecommendedSettingsIndex(answer) && answer.advice.kind !== 'compare';
    labels[column]?.forEach((text, i) => {
      const inside = Math.min(x, width - 2 - pen.measureText(text).width / 2);
      drawText(context, text, i === 0 ? x : inside, box.bottom + 14 + i * PLOT_LINE_HEIGHT, {
        isStrong: isStrong && (i === 0 || !isNumber),
        isData: isNumber && i === 0 && !isNarrow,
      });
    });
    if (summary.figure !== null) drawText(context, words.about(summary.figure), x, figureY, { isStrong: true });
    const above = [summary.never > 0 && words.plot.never(plan, summary.never), summary.beyond > 0 && words.plot.longer(summary.beyond)];
    const overflowLabels = above.filter((text) => text !== false);
    // Where columns are narrow, split a label over two lines, and merge the two counts into one.
    const tight = overflowLabels.length === 2 ? words.plot.longer(summary.never + summary.beyond) : (overflowLabels[0] ?? '');
    pen.font = `11px ${palette.fontUi}`;
    const isTight = pitch < 58 || overflowLabels.some((text) => pen.measureText(text).width > pitch - PLOT_LABEL_GAP);
    (isTight ? tight.split(/(?<=\d) /).reverse() : overflowLabels).forEach((text, i) =>
      drawText(context, text, x, box.top - 14 - i * (PLOT_LINE_HEIGHT - 1)),
    );
  }
  if (measure.figure === null || answer.columns.every(({ figure }) => figure === null)) return;
  const style = { align: 'left', isStrong: true } as const;
  if (isNarrow) return drawText(context, measure.figure, box.left, figureY + PLOT_LINE_HEIGHT, style);
  pen.font = `600 11px ${palette.fontUi}`;
  wrapText(pen, measure.figure, 60).forEach((text, i, all) =>
    drawText(context, text, box.right + 6, figureY - (all.length - 1 - i) * PLOT_LINE_HEIGHT, style),
  );
}

function publishedInRange({ plan, answer }: PlotGeometry, column: number): [keyof PublishedReferenceStatistics, number][] {
  const printed = Object.entries(plan.columns[column]?.printed ?? {}) as [keyof PublishedReferenceStatistics, number][];
  return printed.filter(([, ms]) => ms <= answer.axisMs);
}

/** Marks a published statistic on the plot with a diamond and a label. */
function paintPublished(
  context: PlotPaintContext,
  { box, isNarrow }: PlotGeometry,
  key: keyof PublishedReferenceStatistics,
  ms: number,
  { x, y }: Point,
): void {
  const { pen, palette, words } = context;
  const corners = [0, 1, 2, 3, 4].map((i) => ({ x: x + 5 * Math.cos((i * TURN) / 4), y: y + 5 * Math.sin((i * TURN) / 4) }));
  drawLine(pen, corners, palette.background, 5);
  drawLine(pen, corners, palette.foreground, 1.5);
  if (isNarrow) return;
  const isLeft = x > box.right - 200;
  const style = { align: isLeft ? 'right' : 'left', isStrong: true, isOver: true } as const;
  drawText(context, words.plot.published(words.printed[key], ms), x + (isLeft ? -10 : 10), y + (y < box.top + 8 ? 11 : 0), style);
}

/**
 * The dash pattern of each curve. Colours are reserved for Raft terms, so curves differ only in dashes and shades of grey. The
 * length of this list is the maximum number of curves in a plot.
 */
export const CURVE_DASHES: readonly number[][] = [[], [], [1.5, 2.5], [3, 3], [9, 4], [12, 4]];

function paintCurves(context: PlotPaintContext, geometry: PlotGeometry): void {
  const { pen, palette, words } = context;
  const { box, ticks, columns, answer, plan } = geometry;
  for (const share of [0, 0.2, 0.4, 0.6, 0.8, 1]) {
    const y = Math.round(quantileToY(box, share)) + 0.5;
    const ends = [box.left, box.right].map((x) => ({ x, y }));
    drawLine(pen, ends, share === 0 ? palette.guideLine : palette.subtle, 1);
    drawText(context, words.plot.percent(share), box.left - 6, y, { align: 'right', isData: true });
  }
  for (const ms of ticks) {
    const x = Math.round(geometry.timeToPx(ms)) + 0.5;
    const ends = [box.top, box.bottom].map((y) => ({ x, y }));
    drawLine(pen, ends, palette.subtle, 1);
    drawText(context, ms === 0 ? '0' : words.time(ms), x, box.bottom + 14, {
      isData: true,
      align: x > geometry.width - 24 ? 'right' : 'center',
    });
  }
  const names = columns.map(
    (_, column) => words.column(plan, column) + (allTrialsTimedOut(answer.columns[column]) ? `: ${words.time(null)}` : ''),
  );
  pen.font = `11px ${palette.fontUi}`;
  const key = box.right - 12 - Math.max(...names.map((name) => pen.measureText(name).width));
  columns.forEach((columnTrials, column) => {
    // Thin out the points, because a dash pattern is lost on a line with a thousand corners.
    const every = Math.ceil(columnTrials.length / 250);
    const points = columnTrials.flatMap((dot, rank) =>
      dot.ms !== null && dot.ms <= answer.axisMs && (rank % every === 0 || rank >= columnTrials.length - every)
        ? geometry.positionOf(dot, rank)
        : [],
    );
    const dash = CURVE_DASHES[column] ?? [];
    const [color, weight] = column % 2 === 0 ? [palette.foreground, 1.5] : [palette.guideLine, 2.5];
    drawLine(pen, points, color, weight, dash);
    const y = box.bottom - 4 - 16 * (columns.length - column);
    const sample = [key - 46, key - 8].map((x) => ({ x, y }));
    drawLine(pen, sample, color, weight, dash);
    drawText(context, names[column] ?? '', key, y, { align: 'left', isOver: true });
  });
  columns.forEach((columnTrials, column) => {
    for (const [figure, ms] of publishedInRange(geometry, column)) {
      // A mean has no fixed percentile, so mark the published mean at the percentile of the simulated mean.
      const ofMean =
        columnTrials.findLastIndex((dot) => dot.ms !== null && dot.ms <= (answer.columns[column]?.mean ?? 0)) / columnTrials.length;
      const share = { half: 0.5, p999: 0.999, longest: 1, mean: ofMean }[figure];
      if (columnTrials.length > 0) paintPublished(context, geometry, figure, ms, { x: geometry.timeToPx(ms), y: quantileToY(box, share) });
    }
  });
}
