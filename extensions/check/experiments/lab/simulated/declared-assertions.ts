import { propertyIdOf } from '../../../../../sim/index.ts';
import { ASSERTIONS_HOLD } from '../../../../programs/api/simulation.ts';

/** A call of `always` from `lockstep/assert` in the source of a program. */
export interface DeclaredAssertion {
  readonly id: string;
  /** Matches the descriptions that it can have at run time. */
  readonly pattern: RegExp;
}

const STRING = String.raw`'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|\`(?:[^\`\\]|\\[^])*\``;
const COMMENT = String.raw`//.*|/\*[^]*?\*/`;
const IMPORT = /['"]lockstep\/assert['"]/;
/** Matches the parts of a string literal whose value its text does not show. */
const UNKNOWN_PART = /\$\{[^}]*\}|\\./g;

/** Finds the assertions in a source. One whose condition is `false` is left out, because it must not be reached. */
export function assertionsIn(source: string): readonly DeclaredAssertion[] {
  if (!IMPORT.test(source)) return [];
  const name = /\balways(?: as |: *)(\w+)[^;]*?lockstep\/assert/.exec(source)?.[1] ?? 'always';
  // A compiled call has the form `(0, assert_1.always)(…)`.
  const call = String.raw`(?<call>\b${name}\)?\(\s*(?:(?<literal>${STRING})\s*,\s*(?<never>false\s*[,)])?)?)`;
  return [...source.matchAll(new RegExp(`${COMMENT}|${STRING}|${call}`, 'g'))].flatMap(({ groups = {} }) => {
    if (groups['call'] === undefined || groups['never'] !== undefined) return [];
    const text = groups['literal']?.slice(1, -1);
    if (text === undefined) return { id: ASSERTIONS_HOLD, pattern: /^/ };
    const parts = text.split(UNKNOWN_PART).map((part) => RegExp.escape(part));
    return { id: propertyIdOf(text), pattern: new RegExp(`^${parts.join('.*')}$`, 's') };
  });
}
