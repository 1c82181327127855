import { useRef } from 'react';
import { plain } from '../../../words/text.ts';
import { Said } from '../../components/Said.tsx';
import { Spoken } from '../../components/Spoken.tsx';
import styles from './Caption.module.css';
import { HeadlineTitle } from './HeadlineTitle.tsx';
import { useHeadline } from './useHeadline.ts';
import { useAreaSize } from './useAreaSize.ts';

const QUIET_MS = 1000;
/** A title that is higher has two lines. */
const LINE_PX = 36;

/** The algorithm in one sentence, and why. */
export function Caption() {
  const { title, detail } = useHeadline();
  const titleText = title.map(({ text }) => plain(text)).join(' ');
  const whole = `${titleText} ${plain(detail)}`;
  const heading = useRef<HTMLHeadingElement>(null);
  const long = (useAreaSize(heading)?.height ?? 0) > LINE_PX;
  return (
    <div className={styles.caption}>
      <h2 ref={heading} data-long={long || undefined} className={styles.title} title={titleText}>
        <HeadlineTitle title={title} />
      </h2>
      <p className={styles.detail} title={plain(detail)}>
        <Said text={detail} />
      </p>
      <Spoken text={whole} quietMs={QUIET_MS} first={whole} />
    </div>
  );
}
