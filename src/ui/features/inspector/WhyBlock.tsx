import type { Why } from '../../../session/facts/why/why.ts';
import { plain } from '../../../words/text.ts';
import { Said } from '../../components/Said.tsx';
import { SectionTag } from '../../components/SectionTag.tsx';
import { useAllWords } from '../../state/WordsProvider.tsx';
import { CauseChain } from './CauseChain.tsx';
import { MoreClauses } from './MoreClauses.tsx';
import styles from './WhyBlock.module.css';
import { useCalm } from '../../state/calmPage.ts';
import { showTab } from '../../state/uiStore.ts';

/** A question, its answer, the rules with their numbers, how it came about, and what else followed. `answered`: the heading has said it. */
export function WhyBlock({ why, answered = false }: { why: Why; answered?: boolean }) {
  const { inspector, yourTurn, why: words } = useAllWords();
  const calm = useCalm();
  const { question, answer, sections, checks, remark, also } = words.told(why);
  return (
    <section aria-label={plain(question)} data-testid="why">
      <div className={styles.top}>
        <h3 className={styles.question}>
          <Said text={question} still />
        </h3>
        {calm && sections.some((section) => section.includes('Fig. 2')) ? (
          <button type="button" className={styles.figure} title={yourTurn.showFigure2} onClick={() => showTab('right', 'figure2')}>
            <SectionTag sections={sections} />
          </button>
        ) : (
          <SectionTag sections={sections} />
        )}
      </div>
      {!answered && (
        <p className={styles.answer}>
          <Said text={answer} />
        </p>
      )}
      {checks.length > 0 && (
        <ul className={styles.checks}>
          {checks.map(({ text, value, state, paper }, i) => (
            <li key={i} className={styles.check} data-state={state}>
              <span>
                <span className="spoken">{inspector.rules[state]}</span>
                <Said text={text} />
                {paper.length > 0 && (
                  <span className={styles.paper}>
                    <Said text={paper} />
                  </span>
                )}
              </span>
              {value.length > 0 && (
                <span className={styles.value}>
                  <Said text={value} />
                </span>
              )}
            </li>
          ))}
        </ul>
      )}
      {remark.length > 0 && (
        <p className={styles.remark}>
          <Said text={remark} />
        </p>
      )}
      <CauseChain links={why.chain} />
      {also.length > 0 && (
        <div className={styles.also}>
          <MoreClauses clauses={also} />
        </div>
      )}
    </section>
  );
}
