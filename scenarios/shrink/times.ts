import { rounderTimes, simplerFaults } from '../../sim/index.ts';
import type { Fault, Micros } from '../../sim/index.ts';
import type { ScenarioAction, Scenario } from '../file/scenario.ts';
import { scenariosTried } from './candidate.ts';
import type { RunPass } from './candidate.ts';
import { exactRange } from '../configuration/defaults.ts';

/** Less waiting: the time from one action to the next, and from the last to the violation, is cut where nothing is lost. */
export const lessWaiting: RunPass = scenariosTried(function* ({ candidate: { scenario } }) {
  const end = scenario.duration?.[1] ?? 0;
  const moments = [0, ...(scenario.faults ?? []).map(({ at }) => at).toSorted((a, b) => a - b), end];
  for (let i = moments.length - 1; i > 0; i--) {
    const from = moments[i - 1] ?? 0;
    const gap = (moments[i] ?? 0) - from;
    // Gaps below a tenth of a second are not worth a run.
    for (const part of [gap, gap / 2, gap / 4]) {
      if (part >= 100_000) yield contracted(scenario, from, Math.floor(part));
    }
  }
});

/** The scenario without so much time from a moment on: what would have happened meanwhile happens at once. */
export function contracted(scenario: Scenario, from: Micros, length: Micros): Scenario {
  const moved = (time: Micros): Micros => (time <= from ? time : Math.max(from, time - length));
  const faults = (scenario.faults ?? []).map((action): ScenarioAction => {
    if (!('fault' in action)) return { ...action, at: moved(action.at) };
    return { at: moved(action.at), fault: ended(action.fault, action.at, moved) };
  });
  const requests = (scenario.requests ?? []).map((request) => ({ ...request, at: moved(request.at) }));
  return { ...scenario, duration: exactRange(moved(scenario.duration?.[1] ?? 0)), faults, requests };
}

function ended(fault: Fault, at: Micros, moved: (time: Micros) => Micros): Fault {
  if (!('for' in fault) || fault.for === undefined) return fault;
  return { ...fault, for: Math.max(1, moved(at + fault.for) - moved(at)) };
}

/** Simpler faults, one at a time. */
export const simplerActions: RunPass = scenariosTried(function* ({ candidate: { scenario } }) {
  const actions = scenario.faults ?? [];
  for (const [at, action] of actions.entries()) {
    if ('fault' in action) {
      for (const simpler of simplerFaults(action, scenario.duration?.[1] ?? 0))
        yield withAction(scenario, at, simpler);
      continue;
    }
    if (action.by !== undefined && action.by !== 'operator') {
      yield withAction(scenario, at, { ...action, by: 'operator' });
    }
  }
});

/** Rounder times of what happens, one at a time: for the reader. */
export const rounderMoments: RunPass = scenariosTried(function* ({ candidate: { scenario } }) {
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

/** A run that is a round time long, where there is nothing more to be gained. */
export const roundLength: RunPass = scenariosTried(function* ({ candidate: { scenario } }) {
  const end = scenario.duration?.[1] ?? 0;
  for (const grain of [1_000_000, 100_000, 10_000, 1_000]) {
    if (end % grain === 0) return;
    yield { ...scenario, duration: exactRange(Math.ceil(end / grain) * grain) };
  }
});

/** Nothing after the violation, which ends the run: no recovery if it comes before that, and what was to happen later is gone. */
export const trimmed: RunPass = scenariosTried(function* ({ candidate: { scenario }, failure }) {
  const chaos = scenario.duration?.[1] ?? 0;
  const recovery = scenario.recovery ?? 0;
  const after = failure.atMicros + 1;
  if (after < chaos + recovery || recovery > 0) {
    if (after < chaos || recovery > 0) yield lasting(scenario, after, 0);
    if (after > chaos && after < chaos + recovery) yield lasting(scenario, chaos, after - chaos);
  }
});

/** The scenario with another length, and nothing in it that would come too late. */
function lasting(scenario: Scenario, duration: number, recovery: number): Scenario {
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
 * What happened last alone, with the cluster as new: the actions of the last moment, of the last two, three and so on, twice
 * as many in the end. What is far back explains least, and a run of few seconds is tried in a fraction of the time. They
 * begin as long after the start as the first action did, or at once.
 */
export const lastMoments: RunPass = scenariosTried(function* ({ candidate: { scenario } }) {
  const moments = [...new Set((scenario.faults ?? []).map(({ at }) => at))].toSorted((a, b) => a - b);
  const [calm] = moments;
  if (calm === undefined) return;
  for (let count = 1; count < moments.length; count += Math.ceil(count / 3)) {
    const from = moments[moments.length - count] ?? 0;
    yield since(scenario, from, calm);
    if (calm > 0) yield since(scenario, from, 0);
  }
  // Everything, with what comes before the first action left out.
  if (calm > 0) yield since(scenario, calm, 0);
});

/** The scenario from a moment on, which comes so long after the start now. */
export function since(scenario: Scenario, from: Micros, lead: Micros): Scenario {
  const late = <A extends { readonly at: Micros }>(items: readonly A[] | undefined): readonly A[] =>
    (items ?? []).filter(({ at }) => at >= from);
  const rest = { ...scenario, faults: late(scenario.faults), requests: late(scenario.requests) };
  return contracted(rest, 0, from - lead);
}
