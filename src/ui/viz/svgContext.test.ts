import { expect, it } from 'vitest';
import { SvgContext } from './svgContext.ts';

const pen = (): SvgContext => new SvgContext((text) => text.length * 6);

it('stroke() applies translation and scale, and keeps dashes and opacity', () => {
  const at = pen();
  at.translate(10, 20);
  at.scale(2);
  at.strokeStyle = '#123456';
  at.globalAlpha = 0.5;
  at.setLineDash([1, 3]);
  at.beginPath();
  at.lineTo(1, 1);
  at.lineTo(3, 1);
  at.stroke();
  expect(at.drawn).toEqual([
    expect.objectContaining({
      name: 'path',
      attributes: expect.objectContaining({
        d: 'M12 22L16 22',
        stroke: '#123456',
        'stroke-width': 2,
        'stroke-dasharray': '1 3',
        opacity: 0.5,
      }) as unknown,
    }),
  ]);
});

it('nested clips intersect, and restore() removes them', () => {
  const at = pen();
  for (const x of [0, 5]) {
    at.save();
    at.beginPath();
    at.rect(x, 0, 10, 10);
    at.clip();
  }
  at.fillRect(0, 0, 100, 100);
  at.restore();
  at.fillRect(0, 0, 100, 100);
  at.restore();
  at.fillRect(0, 0, 100, 100);
  expect(at.drawn.map(({ clip }) => clip && [clip.left, clip.right])).toEqual([[5, 10], [0, 10], null]);
});

it('fillText() converts a middle baseline to a y offset, and keeps font and alignment', () => {
  const at = pen();
  at.font = '600 10px "Segoe UI", sans-serif';
  at.textAlign = 'center';
  at.textBaseline = 'middle';
  at.fillText('term 2', 50, 30);
  expect(at.drawn[0]).toMatchObject({
    name: 'text',
    text: 'term 2',
    attributes: {
      x: 50,
      y: 33.5,
      'font-family': '"Segoe UI", sans-serif',
      'font-size': '10',
      'font-weight': '600',
      'text-anchor': 'middle',
    },
  });
});

it('text keeps its measured width, whatever font the viewer has', () => {
  const context = new SvgContext((text) => 7 * text.length);
  context.fillText('term 1', 0, 0);
  expect(context.drawn).toMatchObject([{ attributes: { textLength: 42 } }]);
});
