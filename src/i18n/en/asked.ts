/**
 * Collects the messages that are loaded only when the user opens a dialog or panel that needs them: help, glossary, Figure 2, the
 * forms for new runs and comparisons, automatic clients, consoles, the event list, and sharing.
 */
import { clients } from './clientDialogWords.ts';
import { compare } from './compareWords.ts';
import { console, feed } from './consoleWords.ts';
import { figure2, glossary } from './glossary.ts';
import { find, help } from './helpWords.ts';
import { members, options, run } from './runWords.ts';
import { embed, pictures, share } from './shareWords.ts';

export const asked = { clients, compare, console, embed, feed, figure2, find, glossary, help, members, options, pictures, run, share };
