import { rounderTimes, simplerFaults, simplerWaits } from '../../../sim/index.ts';
import type { Fault, Micros } from '../../../sim/index.ts';
import type { ScenarioAction, Scenario } from '../../input/file/scenario.ts';
import { faultsOf, tryScenarios } from './candidate.ts';
import type { RunPass, RunSource } from './candidate.ts';
import { withSparesAsVoters } from './fewer-nodes.ts';
import { exactRange } from '../../input/configuration/defaults.ts';

/** A pass that shortens the gaps between consecutive actions, and from the last action to the violation. */
export const shorterGaps: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const end = scenario.duration?.[1] ?? 0;
  const times = [0, ...(scenario.faults ?? []).map(({ at }) => at).toSorted((a, b) => a - b), end];
  for (let i = times.length - 1; i > 0; i--) {
    const from = times[i - 1] ?? 0;
    const gap = (times[i] ?? 0) - from;
    // Gaps below a tenth of a second are not worth a run.
    for (const part of [gap, gap / 2, gap / 4]) {
      if (part >= 100_000) yield removeTime(scenario, from, Math.floor(part));
    }
  }
});

/**
 * Returns the scenario with `length` microseconds removed after `from`. Items within the removed period move
 * to its start.
 */
export function removeTime(scenario: Scenario, from: Micros, length: Micros): Scenario {
  const moved = (time: Micros): Micros => (time <= from ? time : Math.max(from, time - length));
  const faults = (scenario.faults ?? []).map((action): ScenarioAction => {
    // It is not known when a fault that waits for a state begins, so it keeps its duration.
    if (!('fault' in action) || action.after !== undefined) return { ...action, at: moved(action.at) };
    return { at: moved(action.at), fault: withMovedEnd(action.fault, action.at, moved) };
  });
  const requests = (scenario.requests ?? []).map((request) => ({ ...request, at: moved(request.at) }));
  return { ...scenario, duration: exactRange(moved(scenario.duration?.[1] ?? 0)), faults, requests };
}

function withMovedEnd(fault: Fault, at: Micros, moved: (time: Micros) => Micros): Fault {
  if (!('for' in fault) || fault.for === undefined) return fault;
  return { ...fault, for: Math.max(1, moved(at + fault.for) - moved(at)) };
}

/**
 * A pass that lets all actions wait for their states without a time limit. They then still happen if a state comes later
 * because an earlier action has been removed.
 */
export const unlimitedWaits: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const { faults = [] } = scenario;
  if (faults.some(({ after }) => after?.within !== undefined))
    yield { ...scenario, faults: faults.map(withoutWaitLimit) };
});

function withoutWaitLimit(action: ScenarioAction): ScenarioAction {
  if (action.after === undefined) return action;
  const { state, delay } = action.after;
  return { ...action, after: { state, ...(delay !== undefined && { delay }) } };
}

/** A pass that simplifies one fault at a time. */
export const simplerActions: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const actions = scenario.faults ?? [];
  for (const [at, action] of actions.entries()) {
    if ('fault' in action) {
      for (const simpler of simplerFaults(action, scenario.duration?.[1] ?? 0))
        yield withAction(scenario, at, simpler);
      continue;
    }
    for (const simpler of simplerWaits(action)) yield withAction(scenario, at, simpler);
    if (action.by !== undefined && action.by !== 'operator') {
      yield withAction(scenario, at, { ...action, by: 'operator' });
    }
  }
});

/** A pass that rounds the times of actions and requests, which only makes the result easier to read. */
export const rounderActionTimes: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  for (const [index, action] of (scenario.faults ?? []).entries()) {
    for (const time of rounderTimes(action.at)) yield withAction(scenario, index, { ...action, at: time });
  }
  for (const [index, request] of (scenario.requests ?? []).entries()) {
    if ((scenario.requests ?? []).length > 20) break;
    for (const time of rounderTimes(request.at)) {
      const requests = (scenario.requests ?? []).with(index, { ...request, at: time });
      yield { ...scenario, requests: requests.toSorted((a, b) => a.at - b.at) };
    }
  }
});

function withAction(scenario: Scenario, index: number, action: ScenarioAction): Scenario {
  const faults = (scenario.faults ?? []).with(index, action).toSorted((a, b) => a.at - b.at);
  return { ...scenario, faults };
}

/** A pass that rounds the run's duration up, once nothing more can be removed. */
export const roundLength: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const end = scenario.duration?.[1] ?? 0;
  for (const grain of [1_000_000, 100_000, 10_000, 1_000]) {
    if (end % grain === 0) return;
    yield { ...scenario, duration: exactRange(Math.ceil(end / grain) * grain) };
  }
});

/**
 * A pass that truncates the run after its violation. It drops later items, and the recovery and the acceptance
 * phase if the violation precedes them.
 */
export const truncateAtFailure: RunPass = tryScenarios(function* ({ candidate, failure }) {
  const { acceptance, ...scenario } = candidate.scenario;
  const chaos = scenario.duration?.[1] ?? 0;
  const recovery = scenario.recovery ?? 0;
  const after = failure.atMicros + 1;
  if (acceptance !== undefined && after > chaos + recovery) {
    if (recovery > 0) yield { ...candidate.scenario, recovery: 0 };
    return;
  }
  if (after < chaos + recovery || recovery > 0) {
    if (after < chaos || recovery > 0) yield withDuration(scenario, after, 0);
    if (after > chaos && after < chaos + recovery) yield withDuration(scenario, chaos, after - chaos);
  }
  if (acceptance !== undefined) yield scenario;
});

/**
 * Returns the scenario with another duration and recovery, and without the items that would come too late.
 */
function withDuration(scenario: Scenario, duration: number, recovery: number): Scenario {
  const inTime = <A extends { readonly at: number }>(items: readonly A[] | undefined): readonly A[] =>
    (items ?? []).filter(({ at }) => at < duration);
  return {
    ...scenario,
    duration: exactRange(duration),
    recovery,
    faults: inTime(scenario.faults),
    requests: inTime(scenario.requests),
  };
}

/**
 * A shrinking pass that keeps only the last faults and operator actions, and runs them on a fresh cluster. It
 * tries the actions of the last point in time, then of the last two, three, and so on in growing steps. Early
 * actions explain least, and a run of a few seconds is cheap. The kept actions start at the time of the
 * original first action, or immediately.
 */
export const lastActions: RunPass = tryScenarios(function* ({ candidate: { scenario } }) {
  const times = [...new Set((scenario.faults ?? []).map(({ at }) => at))].toSorted((a, b) => a - b);
  const [calm] = times;
  if (calm === undefined) return;
  for (let count = 1; count < times.length; count += Math.ceil(count / 3)) {
    const from = times[times.length - count] ?? 0;
    yield suffixFrom(scenario, from, calm);
    if (calm > 0) yield suffixFrom(scenario, from, 0);
  }
  // Finally try all actions, without the idle time before the first.
  if (calm > 0) yield suffixFrom(scenario, calm, 0);
});

/**
 * Draws runs that have only the end of the smallest one. A short end is more likely than a long one, which costs more. In half
 * of the runs, the spares that were started before that end are voters, as most of them had become by then.
 */
export const lastFaults: RunSource = (_original, { candidate: { scenario } }) => {
  const faults = faultsOf(scenario);
  const later = [...new Set(faults.map(({ at }) => at))].slice(1);
  if (later.length === 0) return null;
  const calm = scenario.faults?.[0]?.at ?? 0;
  const starts = later.map((at, index) => [at, Math.ceil(1000 / (later.length - index))] as const);
  return (stream) => {
    const from = stream.weighted(starts);
    const started = faults.flatMap(({ at, fault }) =>
      at < from && fault.kind === 'start' ? [fault.node] : [],
    );
    const end = suffixFrom(scenario, from, stream.pick([calm, calm, 0]));
    return stream.chance(0.5) ? withSparesAsVoters(end, started) : end;
  };
};

/**
 * Returns the part of the scenario from the time `from` onwards, shifted so that it begins `lead`
 * microseconds after the start of the run.
 */
export function suffixFrom(scenario: Scenario, from: Micros, lead: Micros): Scenario {
  const late = <A extends { readonly at: Micros }>(items: readonly A[] | undefined): readonly A[] =>
    (items ?? []).filter(({ at }) => at >= from);
  const rest = { ...scenario, faults: late(scenario.faults), requests: late(scenario.requests) };
  return removeTime(rest, 0, from - lead);
}
