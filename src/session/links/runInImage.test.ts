import { zlibSync } from 'fflate';
import * as fc from 'fast-check';
import { deflateSync, crc32 } from 'node:zlib';
import { expect, it } from 'vitest';
import figure7 from '../../scenarios/library/figure-7.json' with { type: 'json' };
import { readRunLink, writeRunLink } from './link.ts';
import { linkOfScenario } from './runs.testkit.ts';
import { extractRunFromImage, embedRunInPng } from './runInImage.ts';

/** Builds a PNG chunk independently of the code under test. */
function part(name: string, data: Uint8Array): Buffer {
  const named = Buffer.concat([Buffer.from(name, 'latin1'), data]);
  const [length, sum] = [Buffer.alloc(4), Buffer.alloc(4)];
  length.writeUInt32BE(data.length);
  sum.writeUInt32BE(crc32(named));
  return Buffer.concat([length, named, sum]);
}

const signature = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1');
const header = part('IHDR', Buffer.from([0, 0, 0, 1, 0, 0, 0, 1, 8, 0, 0, 0, 0]));
const rest = Buffer.concat([part('IDAT', deflateSync(Buffer.from([0, 0]))), part('IEND', Buffer.alloc(0))]);
const plain = Buffer.concat([signature, header, rest]);
const link = writeRunLink(await linkOfScenario(JSON.stringify(figure7)));
const png = embedRunInPng(plain, link, 'S1 leads term 1 – “five” nodes.');
const svg = (metadata: string) =>
  Buffer.from(`<svg xmlns="http://www.w3.org/2000/svg"><metadata>${metadata}</metadata><text>“é”</text></svg>`);

it('extracts an embedded run unchanged from a PNG and an SVG', () => {
  for (const picture of [png, svg(link)]) {
    const found = extractRunFromImage(picture);
    expect(found).toBe(link);
    expect(readRunLink(found ?? '')).toEqual(readRunLink(link));
  }
});

it('a description’s control characters stay out of the metadata', () => {
  expect(Buffer.from(embedRunInPng(plain, link, 'a\u0000b\u001bc')).includes('a\uFFFDb\uFFFDc')).toBe(true);
});

it('a PNG with an embedded run has valid chunk lengths and checksums', () => {
  const names: string[] = [];
  const view = Buffer.from(png);
  for (let at = 8; at < view.length;) {
    const length = view.readUInt32BE(at);
    const named = view.subarray(at + 4, at + 8 + length);
    expect(view.readUInt32BE(at + 8 + length)).toBe(crc32(named));
    names.push(named.toString('latin1', 0, 4));
    at += 12 + length;
  }
  expect(names).toEqual(['IHDR', 'iTXt', 'iTXt', 'IDAT', 'IEND']);
});

it.each([
  ['tEXt', Buffer.from(`Raft Playground run\0${link}`)],
  ['zTXt', Buffer.concat([Buffer.from('Raft Playground run\0\0'), zlibSync(Buffer.from(link))])],
  ['iTXt', Buffer.concat([Buffer.from('Raft Playground run\0\x01\0en\0\0'), zlibSync(Buffer.from(link))])],
])('extracts a run that another program has rewritten as a %s chunk', (name, data) => {
  expect(extractRunFromImage(Buffer.concat([signature, header, part(name, data), rest]))).toBe(link);
});

it('returns null for an image without a run', () => {
  const other = part('tEXt', Buffer.from(`Comment\0${link}`));
  for (const picture of [
    plain,
    Buffer.concat([signature, header, other, rest]),
    svg(''),
    Buffer.from([0xff, 0xd8, 0xff]),
    Buffer.alloc(0),
  ]) {
    expect(extractRunFromImage(picture)).toBeNull();
  }
});

it('doesn’t throw on truncated, corrupted or random bytes', async () => {
  const isRead = (bytes: Uint8Array): boolean => {
    const found = extractRunFromImage(bytes);
    return found === null || found.startsWith('#v');
  };
  for (let end = 0; end <= png.length; end += 1) expect(isRead(png.subarray(0, end))).toBe(true);
  const bytes = fc.uint8Array({ maxLength: 200 });
  await fc.assert(fc.property(bytes, isRead), { seed: 1 });
  await fc.assert(
    fc.property(bytes, (random) => isRead(Buffer.concat([signature, random]))),
    { seed: 1 },
  );
  await fc.assert(
    fc.property(fc.nat(png.length - 1), fc.nat(255), (at, byte) => isRead(png.with(at, byte))),
    { seed: 1 },
  );
  await fc.assert(
    fc.property(fc.constantFrom('zTXt', 'iTXt', 'tEXt'), bytes, (name, random) =>
      isRead(Buffer.concat([signature, part(name, Buffer.concat([Buffer.from('Raft Playground run\0\x01'), random]))])),
    ),
    { seed: 1 },
  );
});
