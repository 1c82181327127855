import type { ReactElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it, vi } from 'vitest';
import { NumberInputs } from './NumberInputs.tsx';

type Input = ReactElement<{ onChange: (event: { target: { value: string } }) => void }>;
type Fields = ReactElement<{ children: ReactElement<{ children: [unknown, Input] }>[] }>;

it.each([
  ['7', [7, 2]],
  ['１７', [17, 2]],
  ['', null],
])('changing the first field of a complete answer to %j reports %j', (value, answer) => {
  const onChange = vi.fn();
  const rendered: Fields[] = [];
  function Probe(): null {
    rendered.push(NumberInputs({ labels: ['term', 'index'], numbers: [1, 2], onChange }));
    return null;
  }
  renderToStaticMarkup(<Probe />);
  rendered[0]?.props.children[0]?.props.children[1].props.onChange({ target: { value } });
  expect(onChange.mock.calls).toEqual([[answer]]);
});
