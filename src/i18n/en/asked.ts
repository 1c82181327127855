/**
 * What is said only when somebody asks: how the page is worked, what a word means, the page of rules, the forms of runs and comparisons,
 * clients that act by themselves, consoles, the list of events, links and pictures.
 */
import { clients } from './clientDialogWords.ts';
import { compare } from './compareWords.ts';
import { console, feed } from './consoleWords.ts';
import { figure2, glossary } from './glossary.ts';
import { find, help } from './helpWords.ts';
import { members, options, run } from './runWords.ts';
import { embed, pictures, share } from './shareWords.ts';

export const asked = { clients, compare, console, embed, feed, figure2, find, glossary, help, members, options, pictures, run, share };
