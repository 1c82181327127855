import { Segmented } from './Segmented.tsx';
import { messageFilters, setMessageFilter, useTimelineState } from '../state/timelineStore.ts';
import { useWords } from '../state/WordsProvider.tsx';

/** Which messages the timeline shows. */
export function MessageFilterControl() {
  const { messages: words } = useWords().ui;
  const filter = useTimelineState((state) => state.filter);
  const options = messageFilters.map((value) => ({ value, ...words.filters[value] }));
  return <Segmented label={words.label} value={filter} options={options} onChange={setMessageFilter} />;
}
