import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import type { ExecutedLine } from '../executed-lines.ts';
import { locationOf } from '../rank-lines.ts';
import type { SourceLine } from '../source-lines.ts';
import { actionsOf } from '../logged-effect.ts';
import type { LoggedStep } from './step-log.ts';
import type { Wait } from './wait.ts';

/** A line that steps with more than this share of the other kinds of input execute too is plumbing, such as a dispatcher. */
const MAX_SHARE = 0.08;

/** The maximum number of kinds of input that are compared. */
const MAX_CAUSES = 40;

const isRead = ({ action }: ExecutedLine): boolean => action.startsWith('reads ');

/** The lines of one step with a kind of input. */
interface Sample {
  readonly cause: string;
  readonly locations: ReadonlySet<string>;
}

/** Finds the line at which a step has done something, or has decided not to. */
export class DecidingLines {
  private readonly wait: Wait;
  private samples: readonly Sample[] | undefined;

  constructor(wait: Wait) {
    this.wait = wait;
  }

  /** Returns the line that has caused an effect of a step. It skips the wrappers through which all such effects pass. */
  ofEffect(step: LoggedStep, action: string): ExecutedLine | undefined {
    const all = this.wait.linesOf(step);
    const frames = all.filter((line) => line.action === action);
    // The wrapper of a rare kind of effect is rare too, but it reads neither the state nor the input. A start has neither.
    const readers = new Set(all.filter(isRead).map(functionOf));
    const callers = frames.filter((line) => step.input === null || readers.has(functionOf(line)));
    return this.leastCommon(step, callers)[0] ?? frames[0];
  }

  /**
   * Returns the last line of a step before it has ended without an effect. If the `model` has had that effect for the same
   * kind of input, it is in the innermost function on the way to the effect that the step has entered too. Otherwise it is
   * in a function that is named after the input, if there is one, since the very last is often a helper that builds the state.
   */
  ofOmission(
    step: LoggedStep,
    model?: { readonly step: LoggedStep; readonly action: string },
  ): ExecutedLine | undefined {
    const reads = this.wait.linesOf(step).filter(isRead);
    const lastFirst = this.leastCommon(step, reads);
    const frames = model ? this.wait.linesOf(model.step).filter(({ action }) => action === model.action) : [];
    const [shared] = frames.flatMap((frame) =>
      lastFirst.filter((line) => functionOf(line) === functionOf(frame) && line.line <= frame.line),
    );
    const [input = ''] = step.cause.split(' ');
    const handler = lastFirst.find(({ inFunction = '' }) => lettersOf(inFunction).includes(lettersOf(input)));
    return shared ?? handler ?? lastFirst[0];
  }

  /** Returns those of a step's lines that steps with other kinds of input hardly execute, or else the least. */
  private leastCommon({ cause }: LoggedStep, lines: readonly ExecutedLine[]): readonly ExecutedLine[] {
    const { steps, linesOf } = this.wait;
    this.samples ??= groupBy(steps.toReversed(), (step) => step.cause)
      .slice(0, MAX_CAUSES)
      .map(([step]) => ({ cause: step.cause, locations: new Set(linesOf(step).map(locationOf)) }));
    const others = this.samples.filter((each) => each.cause !== cause);
    const counts = lines.map(
      (line) => others.filter(({ locations }) => locations.has(locationOf(line))).length,
    );
    const limit = Math.max(MAX_SHARE * others.length, Math.min(...counts));
    return lines.filter((_, at) => (counts[at] ?? 0) <= limit);
  }
}

/** Returns the latest step with the same kind of input as another that has had an effect which that one lacks, such as the `wanted` one. */
export function modelFor(
  { steps }: Wait,
  step: LoggedStep,
  wanted?: string,
): { readonly step: LoggedStep; readonly action: string } | undefined {
  const own = actionsOf(step.effects);
  const missingIn = ({ effects }: LoggedStep): string | undefined =>
    actionsOf(effects).find(
      (action) =>
        !own.includes(action) && action === (wanted ?? action) && /^(?:sends|responds|sets)/.test(action),
    );
  const models = steps.filter((each) => each.cause === step.cause && missingIn(each) !== undefined);
  // One that has done all the rest too has taken the same path.
  const model =
    models.findLast(({ effects }) => new Set(actionsOf(effects)).isSupersetOf(new Set(own))) ?? models.at(-1);
  return model && { step: model, action: missingIn(model) ?? '' };
}

/** Identifies the function of a line. An anonymous function is known only by the line. */
export function functionOf({ file, inFunction, line }: SourceLine): string {
  return `${file} ${inFunction ?? line}`;
}

/** Makes `append-response` comparable with `onAppendResponse`. */
function lettersOf(name: string): string {
  return name.replace(/[-_]/g, '').toLowerCase();
}
