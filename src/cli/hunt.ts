/**
 * `npm run --silent hunt -- [BUG | FILE] …`
 *
 * Looks for a run in which something goes wrong, makes it small, and prints it. docs/hunt.md
 */
import { huntProgram } from './huntProgram.ts';
import { printWhole } from './terminal.ts';

process.exitCode = huntProgram(process.argv.slice(2), { print: printWhole, complain: (line) => console.error(line) });
