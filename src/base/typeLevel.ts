// What only the compiler reads: flavoured numbers, objects in the making, lists that are held to a union.

/**
 * A number or string that carries the name of what it measures.
 *
 * Plain literals fit (so `term + 1` stays readable), but two different flavors
 * don't mix: passing a LogIndex where a Term is asked for is a type error.
 */
export type Flavor<Base, Name extends string> = Base & { readonly __flavor?: Name };

/** An object while it is being made: its fields can still be written. */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

// Lists that the compiler holds to a union of types: what is added to the union doesn't compile until it is added to them.

/** The keys that any member of a union has. */
export type KeyOf<Union> = Union extends unknown ? keyof Union : never;

/** All words of a union, in the order of `table`. */
export function allOf<Word extends string>(table: Readonly<Record<Word, true>>): readonly Word[] {
  return Object.keys(table) as Word[];
}
