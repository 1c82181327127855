// Encodes and decodes share links, which hold a whole run, homework task or experiment in the URL fragment, so that no server is
// needed. A link looks like this:
//
//   #v1.r.<checksum><payload>
//
// `v1` is the format version, and `r` is the kind of content (here a run). The payload is JSON, deflated with a preset dictionary
// and encoded as base64url. The checksum is four characters long; together with the result of inflating, it lets the page tell a
// truncated link from an altered one.
//
// Only the newest version is written, but every version must stay readable for ever.

import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';
import { fromBase64Url, toBase64Url } from '../../base/base64url.ts';
import { createHash, hashDigest, addTextToHash } from '../../base/hash.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { parseJson } from '../../scenarios/decode/json.ts';
import { type JsonValueWithPath, ScenarioError } from '../../scenarios/decode/reader.ts';
import { type RunLinkContents, LinkError } from './linkContents.ts';
import { decodeRunLinkV1, encodeRunLinkV1 } from './version1.ts';

const CURRENT_VERSION = 1;
const LINK_PATTERN = /^#v(\d{1,6})\.([a-z]+)\.([\s\S]*)$/;

/**
 * The kinds of link: `r` a run, `t` a homework task, `a` its answer, `w` a coding task, `c` the code that answers it, and `q` an
 * experiment.
 */
const linkKinds = ['r', 't', 'a', 'w', 'c', 'q'] as const;
export type ShareLinkKind = (typeof linkKinds)[number];

/** Returns whether a URL fragment (including its `#`) has the form of a share link. The payload is not validated. */
export function isShareLinkFragment(hash: string): boolean {
  return LINK_PATTERN.test(hash);
}

/** Returns the kind of content that a share link's URL hash declares, or null if the hash is not a share link or the kind is unknown. */
export function detectShareLinkKind(hash: string): ShareLinkKind | null {
  const kind = LINK_PATTERN.exec(hash)?.[2];
  return linkKinds.find((known) => known === kind) ?? null;
}

/** Encodes a run as a URL fragment starting with `#`. */
export function writeRunLink(link: RunLinkContents): string {
  return packLink('r', encodeRunLinkV1(link));
}

/**
 * Decodes the URL fragment of a link to a run.
 * @throws LinkError if the link is damaged or invalid
 */
export function readRunLink(hash: string): RunLinkContents {
  return unpackLink(hash, 'r', decodeRunLinkV1);
}

/** Compresses `contents` into a URL fragment of the given kind, in the newest format version. */
export function packLink(kind: ShareLinkKind, contents: readonly unknown[]): string {
  return `#v${CURRENT_VERSION}.${kind}.${compressPayload(JSON.stringify(contents))}`;
}

/**
 * Decompresses a link of the kind `wanted`, and passes its JSON to the parser `contents`.
 * @throws LinkError if the link is damaged, has another kind or version, or is rejected by the parser
 */
export function unpackLink<T>(hash: string, wanted: ShareLinkKind, contents: (place: JsonValueWithPath) => T): T {
  const [, version, kind, payload] = LINK_PATTERN.exec(hash) ?? [];
  if (payload === undefined) throw new LinkError({ kind: 'noRun' });
  if (Number(version) !== CURRENT_VERSION || kind !== wanted) throw new LinkError({ kind: 'newer', version: `v${version}.${kind}` });
  // Chat and mail programs often include the punctuation after a link in the link.
  const text = decompressPayload(payload.replace(/[\s.,;:!?)>\]'"”’]+$/, ''));
  try {
    return contents({ path: 'link', value: parseJson(text) });
  } catch (error) {
    if (error instanceof ScenarioError) throw new LinkError({ kind: 'impossible', defect: error.message });
    throw error;
  }
}

/**
 * The preset dictionary for deflate: the text that is most common in runs, with the most frequent last. A link can be decoded
 * only with the exact dictionary that encoded it, so this must never change.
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

// Compression of the payload.

/** Longer payloads are rejected without being decoded. */
const MAX_PAYLOAD_LENGTH = 200_000;
/** The limit for a link's decompressed size, enough for about 20,000 commands. */
const MAX_INFLATED_BYTES = 1_000_000;
/** The number of checksum characters before the payload. */
const CHECKSUM_LENGTH = 4;

const dictionaryBytes = strToU8(dictionary);
/**
 * The dictionary for links with user code. It starts with the editor's initial Raft source, so that a link pays only for the
 * differences. Deflate measures distances from the dictionary's end, so this one also decodes links that were written with the
 * short dictionary.
 */
const dictionaryWithCodeBytes = strToU8(`"code":{"text":${JSON.stringify(WHOLE_RAFT.split('\n'))}}${dictionary}`);
/** The output buffer for inflating. It must fit the largest link, so it is allocated on first use and then reused. */
let inflateBuffer: Uint8Array | null = null;

/** Deflates `text`, encodes it as base64url and prepends a checksum. */
export function compressPayload(text: string): string {
  // Links without code use the short dictionary, so that versions of the page without user code can still read them.
  const presetDictionary = text.includes('"text":[') ? dictionaryWithCodeBytes : dictionaryBytes;
  return prependChecksum(toBase64Url(deflateSync(strToU8(text), { level: 9, dictionary: presetDictionary })));
}

/** Prepends the four-character checksum by which a damaged link is detected. */
export function prependChecksum(body: string): string {
  return checksumOf(body) + body;
}

/** Returns whether a payload is whole and unchanged. One that is too long to be read isn't checked, and counts as invalid. */
export function hasValidChecksum(payload: string): boolean {
  return payload.length <= MAX_PAYLOAD_LENGTH && payload.slice(0, CHECKSUM_LENGTH) === checksumOf(payload.slice(CHECKSUM_LENGTH));
}

/**
 * Verifies and decompresses a payload from `compressPayload`.
 * @throws LinkError if it is truncated, altered or too large
 */
export function decompressPayload(payload: string): string {
  if (payload.length > MAX_PAYLOAD_LENGTH) throw new LinkError({ kind: 'tooLarge', most: MAX_PAYLOAD_LENGTH });
  const body = payload.slice(CHECKSUM_LENGTH);
  const bytes = tryInflate(body);
  if (bytes === 'ends early') throw new LinkError({ kind: 'cutOff' });
  if (!hasValidChecksum(payload) || bytes === null) throw new LinkError({ kind: 'altered' });
  if (bytes.length >= MAX_INFLATED_BYTES) throw new LinkError({ kind: 'tooLarge', most: MAX_INFLATED_BYTES });
  return strFromU8(bytes);
}

/** Decodes and inflates a payload. Returns 'ends early' if it is truncated, and null if it is not deflate data. */
function tryInflate(body: string): Uint8Array | 'ends early' | null {
  // Valid base64 never has a length of 4n + 1, so drop the last character of such a truncated payload.
  const bytes = fromBase64Url(body.length % 4 === 1 ? body.slice(0, -1) : body);
  if (bytes === null) return null;
  if (bytes.length === 0) return 'ends early';
  inflateBuffer ??= new Uint8Array(MAX_INFLATED_BYTES);
  try {
    return inflateSync(bytes, { out: inflateBuffer, dictionary: dictionaryWithCodeBytes });
  } catch (error) {
    return error instanceof Error && error.message === 'unexpected EOF' ? 'ends early' : null;
  }
}

/** Returns 24 bits of the body's hash as four base64url characters. */
function checksumOf(body: string): string {
  const hash = createHash();
  addTextToHash(hash, body);
  const bits = Number.parseInt(hashDigest(hash).slice(0, 6), 16);
  return toBase64Url(Uint8Array.of(bits >> 16, (bits >> 8) & 255, bits & 255));
}
