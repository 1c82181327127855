import { expect, it } from 'vitest';
import { fontAttributesOf, parseSvgPaint, parseStripeGradient } from './inlineSvgStyles.ts';

it.each([
  ['rgb(58, 110, 165)', { colour: '#3a6ea5', opacity: 1 }],
  ['rgba(58, 110, 165, 0.5)', { colour: '#3a6ea5', opacity: 0.5 }],
  ['color(srgb 1 0.5 0)', { colour: '#ff8000', opacity: 1 }],
  ['color(srgb 1 0 0 / 0.62)', { colour: '#ff0000', opacity: 0.62 }],
  ['url("#stage-hatch-2")', { colour: 'url(#stage-hatch-2)', opacity: 1 }],
  ['rgba(0, 0, 0, 0)', null],
  ['none', null],
])('parses the computed paint %s to a portable SVG value', (computed, paint) => {
  expect(parseSvgPaint(computed)).toEqual(paint);
});

it('keeps negative word spacing in the font attributes', () => {
  const style = { letterSpacing: 'normal', wordSpacing: '-3.85px' } as CSSStyleDeclaration;
  expect(fontAttributesOf(style, 'serif')).toMatchObject({ 'letter-spacing': null, 'word-spacing': -3.85 });
});

it('parses a repeating gradient into stripes with the same angle, width and pitch', () => {
  const hatched =
    'repeating-linear-gradient(-45deg, color(srgb 0.2 0.4 0.6 / 0.62) 0px, color(srgb 0.2 0.4 0.6 / 0.62) 1.75px, rgba(0, 0, 0, 0) 1.75px, rgba(0, 0, 0, 0) 5.5px)';
  expect(parseStripeGradient(hatched)).toEqual({ paint: { colour: '#336699', opacity: 0.62 }, width: 1.75, pitch: 5.5, rotation: -135 });
  const dashed = 'repeating-linear-gradient(rgb(27, 28, 31) 0px, rgb(27, 28, 31) 5px, rgba(0, 0, 0, 0) 5px, rgba(0, 0, 0, 0) 9px)';
  expect(parseStripeGradient(dashed)).toMatchObject({ width: 5, pitch: 9, rotation: 90 });
  expect(parseStripeGradient('none')).toBeNull();
});
