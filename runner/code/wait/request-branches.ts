import type { WaitEntry } from '../../../reports/index.ts';
import { groupBy } from '../../../sim/primitives/values/group-by.ts';
import { UNNAMED } from '../../../sim/primitives/values/payloads.ts';
import { actionOf } from '../logged-effect.ts';
import type { LoggedEffect } from '../logged-effect.ts';
import { modelFor } from './deciding-line.ts';
import type { DecidingLines } from './deciding-line.ts';
import type { LoggedStep } from './step-log.ts';
import { countOf } from './thin-steps.ts';
import { isInputInScope } from './wait.ts';
import type { Wait } from './wait.ts';

/** A step that a request has caused. */
interface CausedStep {
  readonly step: LoggedStep;
  /** The steps from the request up to this one. */
  readonly path: readonly LoggedStep[];
  /** The effects that have caused a further step, or would have if they had not repeated the path. */
  readonly followed: Set<LoggedEffect>;
}

/** The end of a branch. */
interface BranchEnd extends Pick<CausedStep, 'step' | 'path'> {
  readonly outcome: string;
  /** The effect with which it ends. Absent if the step has none that leads on. */
  readonly effect?: LoggedEffect;
}

const MAX_BRANCHES = 3;

const NOT_FOLLOWED = 'the wait is too long to follow this further';

/** The number of latest inputs that the description of a branch names. */
const INPUTS_NAMED = 3;

/**
 * Follows a request forwards, through the messages that its steps send and the timers that they are the last to set. A
 * branch is not followed once it repeats a step of its own path.
 */
function causedBy(request: LoggedStep, steps: readonly LoggedStep[]): readonly CausedStep[] {
  const caused = new Map<number, CausedStep>();
  for (const step of steps) {
    const { node, n } = step;
    const { kind, message, body } = (step.input ?? {}) as Readonly<Record<string, unknown>>;
    const by = caused.get(step.trigger ?? -1);
    const effect = by?.step.effects.find((each) =>
      each.kind === 'sends'
        ? each.to === node && kind !== 'timer' && each.payload === (message ?? body) && !by.followed.has(each)
        : each.kind === 'sets timer' && `${each.name} timer` === step.cause,
    );
    const isFollowed = by !== undefined && effect !== undefined && !isRepetition(by);
    if (isFollowed) by.followed.add(effect);
    if (isFollowed || step === request)
      caused.set(n, { step, path: [...(isFollowed ? by.path : []), step], followed: new Set() });
  }
  return [...caused.values()];
}

function isRepetition({ step, path }: Pick<CausedStep, 'step' | 'path'>): boolean {
  return path.slice(0, -1).some(({ node, signature }) => node === step.node && signature === step.signature);
}

/** Returns the ends of the branches among the steps that a request has caused. Only a complete log shows that a branch does not continue. */
function branchEnds(caused: readonly CausedStep[], isComplete: boolean): readonly BranchEnd[] {
  return caused.flatMap(({ step, path, followed }): readonly BranchEnd[] => {
    const { effects, node } = step;
    if (isRepetition({ step, path })) return [{ step, path, outcome: 'repeats an earlier step' }];
    const ends = effects.flatMap((effect): readonly BranchEnd[] => {
      if (effect.kind === 'responds') {
        const response = `responds ${nameOf(effect)}`.trimEnd();
        // A client serves its own request by sending further ones.
        const isOwn = path.some((each) => each.node === node && requestIdOf(each) === effect.request);
        const outcome = isOwn ? response : `${response} to another request`;
        return [{ step, path, effect, outcome }];
      }
      if (effect.kind !== 'sends' || followed.has(effect)) return [];
      const fate = isComplete ? `, which ${effect.to} does not receive` : ` to ${effect.to}; ${NOT_FOLLOWED}`;
      return [{ step, path, effect, outcome: actionOf(effect) + fate }];
    });
    if (ends.length > 0 || followed.size > 0) return ends;
    const timer = isComplete ? undefined : effects.find(({ kind }) => kind === 'sets timer');
    if (timer !== undefined)
      return [{ step, path, effect: timer, outcome: `${actionOf(timer)}; ${NOT_FOLLOWED}` }];
    const isIdle = effects.length === 0 && step.after === step.state;
    return [{ step, path, outcome: isIdle ? 'no effect' : 'sends nothing' }];
  });
}

/** Describes where the branches of a request have ended, the most unusual end first. */
export function requestEntries(wait: Wait, request: LoggedStep, lines: DecidingLines): readonly WaitEntry[] {
  const counts = new Map(
    groupBy(wait.steps, ({ signature }) => signature).map((all) => [all[0].signature, countOf(all)]),
  );
  // Routine ends, such as an acknowledgement that changes nothing, occur all over the run.
  const weightOf = ({ step, path }: BranchEnd): number =>
    ((isInputInScope(wait, step) ? 4 : 1) * Math.sqrt(path.length)) / (counts.get(step.signature) ?? 1);
  const recorded = wait.steps.filter(({ n }) => n < wait.firstDropped);
  const ends = branchEnds(causedBy(request, recorded), wait.firstDropped === Infinity).toSorted(
    (a, b) => weightOf(b) - weightOf(a),
  );
  return groupBy(ends, ({ step, effect }) => `${step.cause} ${effect === undefined ? '' : actionOf(effect)}`)
    .slice(0, MAX_BRANCHES)
    .map(([{ step, path, outcome, effect }]) => {
      const inputs = path.map(({ cause }) => cause);
      const named = inputs.length > INPUTS_NAMED ? ['…', ...inputs.slice(-INPUTS_NAMED)] : inputs;
      const line =
        effect === undefined
          ? lines.ofOmission(step, modelFor(wait, step))
          : lines.ofEffect(step, actionOf(effect));
      return {
        at: step.at,
        node: step.node,
        text: `${named.join(' → ')}: ${outcome}`,
        ...(line && { line }),
      };
    });
}

function requestIdOf({ input }: LoggedStep): number | undefined {
  const { kind, id } = (input ?? {}) as { readonly kind?: string; readonly id?: number };
  return kind === 'request' ? id : undefined;
}

function nameOf({ name }: LoggedEffect): string {
  return name === UNNAMED ? '' : name;
}
