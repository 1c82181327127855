/**
 * What is said only when somebody asks: how the page is worked, what a word means, the page of rules, the forms of runs and comparisons,
 * clients that act by themselves, consoles, the list of events, links and pictures.
 */
import { clients } from './clients.ts';
import { compare } from './compare.ts';
import { console } from './console.ts';
import { feed } from './feed.ts';
import { figure2 } from './figure2.ts';
import { find } from './find.ts';
import { glossary } from './glossary.ts';
import { help } from './help.ts';
import { members } from './members.ts';
import { options } from './options.ts';
import { pictures } from './pictures.ts';
import { run } from './run.ts';
import { share } from './share.ts';

export const asked = { clients, compare, console, feed, figure2, find, glossary, help, members, options, pictures, run, share };
