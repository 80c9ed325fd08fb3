import { isDeepStrictEqual } from 'node:util';
import { missed, warning } from '../../sim/checks/property/claim.ts';
import { traceLine } from '../../sim/index.ts';
import type { FaultPlan, Claim, ProcessTypes, RunSpec } from '../../sim/index.ts';
import { spanDoubts } from '../plan/arbitrary-doubts.ts';

/** Observes whether what fast-check draws reaches the runs. A gate's function `spec` can drop it by mistake. */
export class InputUse {
  private first: { readonly input: unknown; readonly run: string } | null = null;
  private hasVaried = false;
  /** Whether some run has read each key of the drawn records. */
  private readonly isRead = new Map<string, boolean>();

  /** Returns a copy of a drawn record that notes which keys are read. Any other value is returned as it is. */
  watched<D>(input: D): D {
    // fast-check's records have no prototype.
    if (typeof input !== 'object' || input === null || Object.getPrototypeOf(input) !== null) return input;
    const copy = Object.create(null) as D & object;
    for (const [key, value] of Object.entries<unknown>(input as Record<string, unknown>)) {
      this.isRead.set(key, this.isRead.get(key) === true);
      const get = (): unknown => (this.isRead.set(key, true), value);
      const set = (other: unknown): unknown =>
        Object.defineProperty(copy, key, { value: other, writable: true });
      Object.defineProperty(copy, key, { get, set, enumerable: true, configurable: true });
    }
    return copy;
  }

  /** Returns the claims about the run of an input. `hash` is that of its events. */
  add<T extends ProcessTypes>(input: unknown, spec: RunSpec<T>, hash: string): readonly Claim[] {
    const keys = [...this.isRead].map(([key, isMet]) => ({
      ...warning(`the drawn key '${key}'`, 'is never read by spec'),
      isMet,
    }));
    return [...this.variation(input, `${spec.seed} ${hash}`), ...planUse(input, spec), ...keys];
  }

  private variation(input: unknown, run: string): readonly Claim[] {
    if (this.hasVaried) return [];
    this.first ??= { input, run };
    if (isDeepStrictEqual(input, this.first.input)) return [];
    this.hasVaried = run !== this.first.run;
    const remedy = 'Build the run from the argument of spec.';
    const same = missed('the drawn values', 'because all of them gave the same run', remedy);
    return [{ ...same, isMet: this.hasVaried }];
  }
}

/** Looks for the drawn faults in the plan of the run. `spec` may have changed either their times or their targets. */
function planUse(
  input: unknown,
  { plan: used, span }: Pick<RunSpec<ProcessTypes>, 'plan' | 'span'>,
): readonly Claim[] {
  const parts: readonly unknown[] = [input, ...Object.values<unknown>({ ...(input as object) })];
  const plans = parts.filter(isPlan);
  const drawn = plans.flatMap(({ faults }) => faults);
  if (drawn.length === 0) return [];
  const marksOf = ({ at, fault }: FaultPlan['faults'][number]): string[] => [
    traceLine({ fault }),
    // Unrelated plans often have a fault at the very start.
    ...(at === 0 ? [] : [`${fault.kind} at ${at}`]),
  ];
  const marks = new Set(used.faults.flatMap(marksOf));
  const isMet = drawn.flatMap(marksOf).some((mark) => marks.has(mark));
  const remedy = 'Put the drawn plan into what spec returns.';
  return [
    { ...missed('the drawn plan', 'because no run has any of its faults', remedy), isMet },
    ...spanDoubts(plans[0], span),
  ];
}

function isPlan(value: unknown): value is Pick<FaultPlan, 'faults'> {
  const faults = fieldOf(value, 'faults');
  return (
    Array.isArray(faults) &&
    faults.every((each) => typeof fieldOf(fieldOf(each, 'fault'), 'kind') === 'string')
  );
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null ? Reflect.get(value, key) : undefined;
}
