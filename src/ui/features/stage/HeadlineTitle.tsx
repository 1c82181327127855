import type { FirstWords } from '../../../words/catalogue.ts';
import { Said } from '../../components/Said.tsx';
import { termColours } from '../../components/term.ts';
import styles from './Caption.module.css';
import { Explained } from '../../components/Explained.tsx';

/** The sentences of a headline, each in the colour of its term. `explained`: the first one's term says what a term is. */
export function HeadlineTitle({ title, explained = false }: Pick<ReturnType<FirstWords['headline']>, 'title'> & { explained?: boolean }) {
  return title.map(({ text, term, tone }, i) => (
    <span key={i}>
      {i > 0 && ' '}
      <span className={styles.part} data-tone={tone} style={term === null ? undefined : { color: termColours(term).ink }}>
        {text.map((part, at) =>
          explained && i === 0 && typeof part !== 'string' && 'term' in part.names ? (
            <Explained key={at} what="term" now={String(part.names.term)} inText>
              {part.text}
            </Explained>
          ) : (
            <Said key={at} text={[part]} />
          ),
        )}
      </span>
    </span>
  ));
}
