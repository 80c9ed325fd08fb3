import { duration, rough } from './number-format.ts';

/** Measures with names that begin like this count the answers to requests of the plan, each kind of answer by its own name. */
export const ANSWERS_WITH = 'answers with ';

/** What they call a request that was not made, because no earlier answer had what it needs. */
export const NOT_MADE = 'not made';

/** A measure's name in words: `status convergence` for `statusConvergenceMs`. */
export function formatMeasure(name: string): string {
  return quantityNamed(name).words;
}

/** A measure's name in words and how its values read: the unit stands at the end of the name, as in `failoverMs`. */
export function quantityNamed(name: string): { words: string; show: (value: number) => string } {
  const unit = /(?:Ms|Micros)$/.exec(name)?.[0];
  const words = (unit === undefined ? name : name.slice(0, -unit.length)).replace(
    /[A-Z]/g,
    (letter) => ` ${letter.toLowerCase()}`,
  );
  if (unit === undefined) return { words, show: rough };
  return { words, show: unit === 'Ms' ? duration : (micros) => duration(micros / 1000) };
}
