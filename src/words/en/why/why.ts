/** Answers to "why?" in sentences. */
import { ruleBook } from '../../../raft/ruleBook.ts';
import type { WhyQuestion, WhyQuestions } from '../../../session/facts/why/whyQuestions.ts';
import type { CauseLink, Remark, Unsure, Why } from '../../../session/facts/why/why.ts';
import { messageNoun } from '../messages.ts';
import { joined, say, type Text } from '../../text.ts';
import { agree, capital, entry, node, nodes, term } from '../nouns.ts';
import { checkSaid, type CheckSaid } from './checks.ts';
import { commandLabel, ofEntries } from './entries.ts';
import { besides } from './besides.ts';
import { ofEvents, sendersMessage } from './events.ts';
import { briefly, decided, followed, type SideEffect } from '../happened/happened.ts';
import { ofMembers } from './members.ts';
import { ofNodes } from './nodes.ts';
import type { AnswerSentences, Sayings } from './sentences.ts';

/** An answer as the inspector lays it out. */
export interface WhySaid {
  readonly question: Text;
  readonly answer: Text;
  readonly checks: readonly CheckSaid[];
  /** Of the rules that settled it, each once, for the heading; of all when none did. */
  readonly sections: readonly string[];
  readonly remark: Text;
  /** What else followed from the same event. */
  readonly also: readonly SideEffect[];
}

export const why = { told: whySaid, question, link, command: commandLabel, others: 'Other questions' };

const sayings: Sayings<WhyQuestions> = { ...ofNodes, ...ofMembers, ...ofEntries, ...ofEvents };

function sentencesOf(question: WhyQuestion): AnswerSentences {
  return (sayings[question.kind] as (question: WhyQuestion) => AnswerSentences)(question);
}

function question({ about }: Why): Text {
  return sentencesOf(about).question;
}

function whySaid(answer: Why): WhySaid {
  const { about, unsure } = answer;
  const { question, answer: text, remark = [], promise } = sentencesOf(about);
  const checks = answer.checks.length === 0 ? ownRule(about) : answer.checks.map(checkSaid);
  const expected = promise === undefined ? [] : unsure === null ? promise : [unsureOf[unsure]];
  return {
    question,
    answer: text,
    checks,
    sections: sectionsOf(checks),
    remark: joined([...answer.remarks.map(remarkText), remark, expected]),
    also: alsoOf(about),
  };
}

const unsureOf: Record<Unsure, string> = {
  bug: 'A bug is on, so Raft’s promises may not hold.',
  broken: 'A property is broken, so Raft’s promises no longer hold.',
};

/** An event's sentence names the rule that decided. */
function ownRule(about: WhyQuestion): readonly CheckSaid[] {
  if (about.kind !== 'event') return [];
  const { rule, numbers } = decided(about.only === undefined ? about.event : { ...about.event, notes: [about.only] });
  if (rule === null) return [];
  const { sentence, section } = ruleBook[rule];
  return [{ text: [sentence], section, value: numbers === null ? [] : [numbers], state: 'decides', paper: [] }];
}

function sectionsOf(checks: readonly CheckSaid[]): string[] {
  const decided = checks.filter(({ state }) => state === 'decides');
  return [...new Set((decided.length > 0 ? decided : checks).flatMap(({ section }) => section ?? []))];
}

function alsoOf(about: WhyQuestion): readonly SideEffect[] {
  if (about.kind === 'event') return about.only === undefined ? followed(about.event) : [];
  return about.kind === 'arrives' || about.kind === 'whatIf' ? followed(about.foresight.event) : [];
}

function remarkText(remark: Remark): Text {
  switch (remark.kind) {
    case 'inForce':
      return say`${nodes(remark.nodes)} ${agree(remark.nodes.length, 'uses', 'use')} this list of members: it counts as soon as it’s in the log, even before it’s committed.`;
    case 'read':
      return say`A read changes nothing. Its place in the log says which writes it has to see.`;
    case 'repeats':
      if (remark.again)
        return say`It repeats a command that ${entry(remark.index)} has already carried out, and with this bug it is applied again.`;
      return remark.later === null
        ? say`It repeats ${entry(remark.index)}, so nothing is applied twice: the client gets the same answer again.`
        : say`Command ${remark.later} of ${remark.client} came before it, in ${entry(remark.index)}, so it is refused.`;
    case 'foreseen':
      return besides(remark);
  }
}

/** One line of the chain of causes. */
function link(of: CauseLink): Text {
  switch (of.kind) {
    case 'event':
    case 'foreseen':
      return briefly(of.event);
    case 'sent': {
      const { message } = of.envelope;
      return say`${capital(messageNoun(message))}, ${node(message.from)} to ${node(message.to)}`;
    }
    case 'arrives':
      return say`${sendersMessage(of.envelope)}${of.brings === undefined ? '' : say` from ${term(of.brings)}`} reaches ${node(of.envelope.message.to)}`;
    case 'lostOnItsWay':
      return say`It is lost on its way`;
    case 'campaigns':
      return of.unlessHeard
        ? say`Unless it hears a leader, ${node(of.node)} starts an election`
        : say`${node(of.node)} becomes a candidate`;
  }
}
