// Measures the processor time of a process and all its descendants, on Linux.
//
// The kernel adds a child's time to its parent's when the parent waits for it, which is what `time` reports. Chromium doesn't
// wait for the process that starts its renderers, so `time` misses most of a browser test. Instead, the whole tree is summed
// several times a second. The sum only falls when a process ends that nobody waited for, so the rises add up to the total.

import { existsSync, readdirSync, readFileSync } from 'node:fs';

const SAMPLE_MS = 200;
/** The unit of times in /proc, which is the same on every Linux. */
const TICKS_PER_SECOND = 100;

/** @typedef {{ pid: number, parent: number, ticks: number }} ProcessTimes `ticks` includes the children that it has waited for */

/** Adds up samples of a process tree. A descendant stays in the tree when its parent ends. */
export class TreeTime {
  #members;
  /** Processes that were seen outside the tree. None of them can join it later. @type {Set<number>} */
  #outsiders = new Set();
  #lastSum = 0;
  ticks = 0;

  /** @param {number} rootPid */
  constructor(rootPid) {
    this.#members = new Set([rootPid]);
  }

  /**
   * Takes a sample. Reading every process of the machine each time would itself cost several percent of a core.
   * @param {number[]} pids all of the machine's
   * @param {(pid: number) => ProcessTimes | null} read null if the process has ended
   */
  add(pids, read) {
    const processes = pids.filter((pid) => !this.#outsiders.has(pid)).flatMap((pid) => read(pid) ?? []);
    const tree = new Set(processes.filter(({ pid }) => this.#members.has(pid)));
    for (const { pid } of tree) for (const child of processes) if (child.parent === pid) tree.add(child);
    this.#members = new Set([...tree].map(({ pid }) => pid));
    this.#outsiders = new Set(pids.filter((pid) => !this.#members.has(pid)));
    const sum = [...tree].reduce((total, { ticks }) => total + ticks, 0);
    this.ticks += Math.max(0, sum - this.#lastSum);
    this.#lastSum = sum;
  }
}

/**
 * @param {number} pid a process that has just started
 * @returns {() => number | null} stops measuring and returns the seconds; null on systems without /proc
 */
export function measureProcessorTime(pid) {
  if (!existsSync('/proc/self/stat')) return () => null;
  const time = new TreeTime(pid);
  const timer = setInterval(() => time.add(listPids(), readProcess), SAMPLE_MS);
  return () => {
    clearInterval(timer);
    return time.ticks / TICKS_PER_SECOND;
  };
}

function listPids() {
  return readdirSync('/proc').map(Number).filter(Number.isInteger);
}

/** @param {number} pid @returns {ProcessTimes | null} */
function readProcess(pid) {
  try {
    return parseStat(readFileSync(`/proc/${pid}/stat`, 'latin1'));
  } catch {
    // The process ended after the folder was listed.
    return null;
  }
}

/** @param {string} line the text of /proc/PID/stat; see proc(5) @returns {ProcessTimes} */
export function parseStat(line) {
  // The second field is the program's name, which may contain spaces and brackets.
  const fields = line.slice(line.lastIndexOf(')') + 2).split(' ');
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return { pid: Number.parseInt(line, 10), parent: Number(fields[1]), ticks };
}
