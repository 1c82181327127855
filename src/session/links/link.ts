// What an address can hold: `#v1.r.` (the version of what follows, and its kind: a run), four characters that tell
// whether the rest came whole, and the rest. Each version has a reader of its own, for ever; only the newest is written.

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { fromBase64Url, toBase64Url } from '../../base/base64url.ts';
import { createHash, hashDigest, hashText } from '../../base/hash.ts';
import { WHOLE_RAFT } from '../../userCode/texts/wholeRaft.ts';
import { parseJson } from '../../scenarios/decode/json.ts';
import { type DocumentValue, ScenarioDefect } from '../../scenarios/decode/reader.ts';
import { type LinkContents, LinkDefect } from './linkContents.ts';
import { readVersion1, writeVersion1 } from './version1.ts';

const NEWEST = 1;
const SHAPE = /^#v(\d{1,6})\.([a-z]+)\.([\s\S]*)$/;

/** A run; a task, and an answer to one; a Raft to write, and the code that answers it; a question with its numbers. */
const linkKinds = ['r', 't', 'a', 'w', 'c', 'q'] as const;
export type LinkKind = (typeof linkKinds)[number];

/** Does this part of an address, from its `#` on, say that it holds something? */
export function isLink(hash: string): boolean {
  return SHAPE.test(hash);
}

/** What it says that it holds; null: nothing that this page knows. */
export function kindOf(hash: string): LinkKind | null {
  const kind = SHAPE.exec(hash)?.[2];
  return linkKinds.find((known) => known === kind) ?? null;
}

/** The part of an address from its `#` on. */
export function writeLink(link: LinkContents): string {
  return packLink('r', writeVersion1(link));
}

/** @throws LinkDefect naming the part that is wrong */
export function readLink(hash: string): LinkContents {
  return unpackLink(hash, 'r', readVersion1);
}

/** What is written in the newest version, as an address holds it. */
export function packLink(kind: LinkKind, contents: readonly unknown[]): string {
  return `#v${NEWEST}.${kind}.${squeeze(JSON.stringify(contents))}`;
}

/** @throws LinkDefect: it isn't whole, of another kind, or `contents` can't read it */
export function unpackLink<T>(hash: string, wanted: LinkKind, contents: (place: DocumentValue) => T): T {
  const [, version, kind, payload] = SHAPE.exec(hash) ?? [];
  if (payload === undefined) throw new LinkDefect({ kind: 'noRun' });
  if (Number(version) !== NEWEST || kind !== wanted) throw new LinkDefect({ kind: 'newer', version: `v${version}.${kind}` });
  // Chats and mails take what follows a link for a part of it.
  const text = unsqueeze(payload.replace(/[\s.,;:!?)>\]'"”’]+$/, ''));
  try {
    return contents({ path: 'link', value: parseJson(text) });
  } catch (error) {
    if (error instanceof ScenarioDefect) throw new LinkDefect({ kind: 'impossible', defect: error.message });
    throw error;
  }
}

/**
 * What runs say most, the commonest last: deflate refers to it instead of saying it again. A link can only be read with
 * the very text that it was written with, so this never changes.
 */
const dictionary = [
  '"electionTimeoutMs":[1000,2000],"maxSessions":1,"clockDriftBound":0.1,"snapshotChunkBytes":null,"maxEntriesPerAppend":1,"maxInflightAppends":1,"probeWithEntries":false,"membership":"single","fastBacktracking":false,"noOpOnElection":false,"snapshotThreshold":10,"checkQuorum":true,"preVote":true,"heartbeatMs":50}},"learners":["S4"],"bugs":["',
  '"disk":{"fsyncMs":[0,0],"mode":"manual"}},{"id":"S1","commitIndex":1,"votedFor":"S1","up":false,"log":[1,{"term":1,"set":["x","1"]},{"term":2,"set":["y","2"]}]},',
  '{"startClient":{"client":"c1","does":"append","key":"list","reads":null,"session":true,"thinkMs":[100,300],"latencyMs":[5,10],"loss":0,"timeoutMs":500}}],',
  '{"stopClient":"c1"}],{"disk":{"fsyncMs":[10,20]}}],{"network":{"latencyMs":[10,15],"loss":0.1,"duplicate":0.1,"reorder":false}}],{"link":{"from":"S1","to":"S2","loss":1}}],',
  '{"clockRate":{"node":"S1","rate":1.1}}],{"advance":100}],{"compact":{"node":"S1"}}],{"addNode":"S4"}],{"transfer":{"from":"S1","to":"S2"}}],{"change":{"via":"S1","voters":["S1","S2","S3"],"learners":[]}}],',
  '{"write":"S1"}],{"timer":"S1"}],{"take":"S1"}],{"delay":{"id":1,"byMs":100}}],{"hold":{"id":1}}],{"duplicate":{"id":1}}],{"drop":{"id":1}}],{"resume":"S1"}],{"pause":"S1"}],',
  '{"cut":{"from":"S1","to":"S2"}}],{"heal":true}],{"partition":[["S1","S2"],["S3","S4","S5"]]}],{"read":{"to":"S1","key":"x","mode":"readIndex"}}],',
  '{"propose":{"to":"S1","append":["list","a"]}}],{"propose":{"to":"S1","cas":["x","1","2"]}}],{"propose":{"to":"S1","client":"c1","seq":1,"set":["x","1"]}}],{"propose":{"to":"S1","set":["x","1"]}}],',
  '{"restart":"S1"}],{"crash":"S1"}],{"heartbeat":"S1"}],{"campaign":"S1"}],[0,1,{"deliver":{"id":1}}],[0,2,{"deliver":{"id":1}}],',
  ',["event",["message",["entry","S1",["link","S1","S2"]]],"events","console","clients","logs",["node","S1"]]]',
  '[4,null,{"seed":1,"cluster":{"nodes":["S1","S2","S3","S4","S5"]},"network":{"latencyMs":[20,40]},"disk":{"fsyncMs":[2,6]}},[[[],',
  '[4,"",{"seed":1,"cluster":{"nodes":["S1","S2","S3"]},"network":{"mode":"manual"}},[[[[0,0,{"campaign":"S1"}],[0,1,{"deliver":{"id":1}}],[0,2,{"deliver":{"id":1}}],',
].join('');

// Text in as few characters as an address can hold: deflated with a dictionary that knows our words, then base64url.

/** Most characters of a link that are looked at. */
const SQUEEZED_MAX = 200_000;
/** Most bytes that a link may hold: some 20,000 commands. */
const TEXT_MAX = 1_000_000;
/** Characters before the rest that say whether it came whole. */
const SUM = 4;

const known = strToU8(dictionary);
/**
 * With it, code costs only what differs from the Raft that the editor begins with. Deflate counts back from a dictionary's
 * end, so this one also reads all that was written with the short one.
 */
const knownWithCode = strToU8(`"code":{"text":${JSON.stringify(WHOLE_RAFT.split('\n'))}}${dictionary}`);
/** Reading needs room for the largest, and reads one at a time. */
let room: Uint8Array | null = null;

export function squeeze(text: string): string {
  // A link without code stays readable for a page that knows no code.
  const words = text.includes('"text":[') ? knownWithCode : known;
  return sealed(toBase64Url(deflateSync(strToU8(text), { level: 9, dictionary: words })));
}

/** With what says that it is whole. */
export function sealed(body: string): string {
  return sumOf(body) + body;
}

/** What `squeeze` was given. @throws LinkDefect */
export function unsqueeze(squeezed: string): string {
  if (squeezed.length > SQUEEZED_MAX) throw new LinkDefect({ kind: 'tooLarge', most: SQUEEZED_MAX });
  const body = squeezed.slice(SUM);
  const isWhole = squeezed.slice(0, SUM) === sumOf(body);
  const bytes = inflated(body);
  if (bytes === 'ends early') throw new LinkDefect({ kind: 'cutOff' });
  if (!isWhole || bytes === null) throw new LinkDefect({ kind: 'altered' });
  if (bytes.length >= TEXT_MAX) throw new LinkDefect({ kind: 'tooLarge', most: TEXT_MAX });
  return strFromU8(bytes);
}

/** Null: nothing that was ever deflated. */
function inflated(body: string): Uint8Array | 'ends early' | null {
  // So many characters are no whole number of bytes.
  const bytes = fromBase64Url(body.length % 4 === 1 ? body.slice(0, -1) : body);
  if (bytes === null) return null;
  if (bytes.length === 0) return 'ends early';
  room ??= new Uint8Array(TEXT_MAX);
  try {
    return inflateSync(bytes, { out: room, dictionary: knownWithCode });
  } catch (error) {
    return error instanceof Error && error.message === 'unexpected EOF' ? 'ends early' : null;
  }
}

/** 24 bits. */
function sumOf(body: string): string {
  const hash = createHash();
  hashText(hash, body);
  const bits = Number.parseInt(hashDigest(hash).slice(0, 6), 16);
  return toBase64Url(Uint8Array.of(bits >> 16, (bits >> 8) & 255, bits & 255));
}
