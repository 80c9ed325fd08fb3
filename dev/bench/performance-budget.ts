import type { LoadName, Speed } from './benchmark-report.ts';
import type { ControllerSamples, LoadSamples, Samples } from './samples.ts';
import { best, growthAgainstLog, median } from './statistics.ts';

/** One line of the performance budget: its target, the measured value, and whether the target is met. */
interface BudgetLine {
  readonly what: string;
  /** The target as text: `at least …` or `at most …`. */
  readonly wanted: string;
  readonly seen: string;
  readonly met: boolean;
}

/**
 * The null protocol's events per second on the budget's reference machine. Targets on other machines are
 * scaled by the ratio to it.
 */
const AGREED_NULL_EVENTS_PER_SECOND = 15_000_000;

/** The messages per second that etcd/raft reached on the reference machine, without property checks. */
const ETCD_MESSAGES_PER_SECOND: Readonly<Record<LoadName, number>> = {
  rest: 790_000,
  '1/s': 730_000,
  '10/s': 640_000,
};

const CHECKED_EVENTS_PER_SECOND = 1_000_000;
const BARE_MESSAGES_PER_SECOND = 2_000_000;
const CHECKED_VIRTUAL_PER_REAL = 20_000;
/** The number of controllers in the cluster. */
const CONTROLLERS = 5;
const CONTROLLERS_VIRTUAL_PER_REAL = 5_000;
const NULL_SHARE = 1 / 12;
/**
 * The limit for the growth of the cost per event relative to log n. Like the limit for heap growth below, it
 * allows for noise.
 */
const MAX_GROWTH = 1.1;
const MAX_HEAP_GROWTH = 1.1;

/**
 * Returns this machine's current speed relative to the reference machine. The budget applies to the best
 * round, so the null protocol's best round sets the scale.
 */
export function machineScale(samples: Samples): number {
  return best(samples.nullEventsPerSecond) / AGREED_NULL_EVENTS_PER_SECOND;
}

/** Returns the lines of the performance budget, with absolute targets scaled to this machine. */
export function budgetOf(samples: Samples): readonly BudgetLine[] {
  const scale = machineScale(samples);
  return [
    ...samples.loads.flatMap((load) => loadLines(load, scale)),
    ...samples.controllers.flatMap((measured) => controllerLines(measured, scale)),
    scalingLine(samples),
    memoryLine(samples),
  ];
}

function loadLines(load: LoadSamples, scale: number): BudgetLine[] {
  const checkedEvents = best(load.checked.map((round) => round.eventsPerSecond));
  const checkedMessages = best(load.checked.map((round) => round.messagesPerSecond));
  const share = median(sharesOfNull(load.checked, load.nullBeside));
  const lines = [
    atLeast(`checked, ${load.name}: events/s`, CHECKED_EVENTS_PER_SECOND * scale, checkedEvents),
    atLeast(
      `checked, ${load.name}: messages/s, more than etcd/raft unchecked`,
      ETCD_MESSAGES_PER_SECOND[load.name] * scale,
      checkedMessages,
    ),
    {
      what: `checked, ${load.name}: share of the null protocol`,
      wanted: `at least 1/${(1 / NULL_SHARE).toFixed(0)}`,
      seen: `1/${(1 / share).toFixed(1)}`,
      met: share >= NULL_SHARE,
    },
  ];
  if (load.name === 'rest') {
    const bareMessages = best(load.bare.map((round) => round.messagesPerSecond));
    const virtualPerReal = best(load.checked.map((round) => round.virtualPerReal));
    lines.push(
      atLeast('bare, rest: messages/s', BARE_MESSAGES_PER_SECOND * scale, bareMessages),
      atLeast('checked, rest: virtual seconds per second', CHECKED_VIRTUAL_PER_REAL * scale, virtualPerReal),
    );
  }
  return lines;
}

function controllerLines({ nodes, checked }: ControllerSamples, scale: number): BudgetLine[] {
  if (nodes !== CONTROLLERS) return [];
  const seen = best(checked.map((round) => round.virtualPerReal));
  const what = `checked, ${String(nodes)} controllers: virtual seconds per second`;
  return [atLeast(what, CONTROLLERS_VIRTUAL_PER_REAL * scale, seen)];
}

/** Returns each round's events per second as a fraction of the null protocol's in the same round. */
export function sharesOfNull(rounds: readonly Speed[], nullBeside: readonly number[]): number[] {
  return rounds.map((round, i) => round.eventsPerSecond / (nullBeside[i] ?? NaN));
}

function scalingLine(samples: Samples): BudgetLine {
  const points = samples.scaling.map(({ nodes, nsPerEvent }) => ({ size: nodes, cost: median(nsPerEvent) }));
  const growth = growthAgainstLog(points);
  const [first, last] = [samples.scaling[0]?.nodes, samples.scaling[samples.scaling.length - 1]?.nodes];
  return {
    what: `cost per event from ${String(first)} to ${String(last)} nodes, against log n`,
    wanted: `at most ${MAX_GROWTH.toFixed(2)}`,
    seen: growth.toFixed(2),
    met: growth <= MAX_GROWTH,
  };
}

function memoryLine(samples: Samples): BudgetLine {
  const first = samples.memory[0]?.heapMb ?? NaN;
  const last = samples.memory[samples.memory.length - 1]?.heapMb ?? NaN;
  return {
    what: 'heap after the last virtual minute, against the first',
    wanted: `at most ${MAX_HEAP_GROWTH.toFixed(2)}`,
    seen: (last / first).toFixed(2),
    met: last / first <= MAX_HEAP_GROWTH,
  };
}

function atLeast(what: string, wanted: number, seen: number): BudgetLine {
  return {
    what,
    wanted: `at least ${formatInteger(wanted)}`,
    seen: formatInteger(seen),
    met: seen >= wanted,
  };
}

/** Formats a number as an integer with commas as thousands separators. */
export function formatInteger(value: number): string {
  return String(Math.round(value)).replace(/\B(?=(\d{3})+$)/g, ',');
}
