/** An incremental, non-cryptographic 64-bit hash of strings, used to compare traces. */

/** The state of an incremental 64-bit hash: two 32-bit Murmur-style lanes with different multipliers. Not cryptographically secure. */
export interface IncrementalHashState {
  high: number;
  low: number;
}

/** Returns the state of a hash that has consumed no input. */
export function createHash(): IncrementalHashState {
  return { high: 0x9e3779b9 | 0, low: 0x85ebca6b | 0 };
}

/** Mixes the UTF-16 code units of `text` into `hash`. The length is mixed in too, so ["ab", "c"] and ["a", "bc"] hash differently. */
export function addTextToHash(hash: IncrementalHashState, text: string): void {
  let { high, low } = hash;
  for (let i = 0; i < text.length; i += 1) {
    const unit = text.charCodeAt(i);
    high = Math.imul(high ^ unit, 0x9e3779b1);
    low = Math.imul(low ^ unit, 0x5f356495);
    high ^= high >>> 15;
  }
  hash.high = Math.imul(high ^ text.length, 0x85ebca77);
  hash.low = Math.imul(low ^ (low >>> 13) ^ text.length, 0xc2b2ae3d);
}

/** Returns the hash as 16 hexadecimal digits, without modifying `hash`. */
export function hashDigest(hash: IncrementalHashState): string {
  const mix = (a: number, b: number): number => {
    let h = Math.imul(a ^ (a >>> 16), 0x85ebca6b);
    h ^= Math.imul(b ^ (b >>> 13), 0xc2b2ae35);
    return (h ^ (h >>> 16)) >>> 0;
  };
  const hex = (n: number): string => n.toString(16).padStart(8, '0');
  return hex(mix(hash.high, hash.low)) + hex(mix(hash.low, hash.high));
}
