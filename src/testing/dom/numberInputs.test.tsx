/** DOM tests of the fields in which a student answers a lesson's question with numbers. */
import { fireEvent, screen } from '@testing-library/dom';
import { expect, it, vi } from 'vitest';
import { NumberInputs } from '../../ui/features/lesson/NumberInputs.tsx';
import { openViewTab } from './support/singleView.tsx';

it.each([
  ['7', [7, 2]],
  ['１７', [17, 2]],
  ['', null],
])('changing the first field of a complete answer to %j reports %j', async (value, answer) => {
  const { show } = await openViewTab();
  const onChange = vi.fn();
  await show(<NumberInputs labels={['term', 'index']} numbers={[1, 2]} onChange={onChange} />);
  fireEvent.change(screen.getByLabelText('term'), { target: { value } });
  expect(onChange.mock.calls).toEqual([[answer]]);
});
