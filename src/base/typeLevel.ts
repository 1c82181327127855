// Type-level helpers: flavoured (weakly branded) primitives, mutable views of read-only types, and exhaustive lists of union members.

/**
 * A number or string that is tagged with what it represents.
 *
 * The tag exists only in TypeScript. Plain values are accepted (so `term + 1` needs no cast), but different tags don't mix:
 * passing a LogIndex where a Term is expected is a type error.
 */
export type Flavor<Base, Name extends string> = Base & { readonly __flavor?: Name };

/** Removes `readonly` from the fields of `T`, for an object that is still being built. */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** The keys that occur in any member of a union. Plain `keyof` gives only the keys common to all members. */
export type KeysOfUnion<Union> = Union extends unknown ? keyof Union : never;

/**
 * Lists all members of a string union, in the order of `table`. A new member of the union fails to compile until it is added to
 * the table.
 */
export function listUnionMembers<Word extends string>(table: Readonly<Record<Word, true>>): readonly Word[] {
  return Object.keys(table) as Word[];
}
