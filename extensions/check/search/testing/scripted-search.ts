import type { Step } from '../../experiments/flow/step.ts';
import type { PlannedProbe } from '../../experiments/plan/plan-probes.ts';
import type { Probe } from '../../experiments/probes/probe.ts';
import type { Survey } from '../../experiments/probes/survey.ts';
import type { CheckFinding, FindingKind } from '../../experiments/verdict/finding.ts';
import { subject } from '../../experiments/verdict/testing/outcomes.ts';
import type { Host } from '../../../../runner/host/host.ts';
import { NO_METER } from '../../../../runner/host/progress.ts';
import type { Accepted } from '../../accept-file.ts';
import { Search } from '../search.ts';
import type { SearchSettings } from '../search.ts';
import type { CheckTask, CheckWorkers, TaskResponse, Tasks } from '../tasks.ts';

export const NOTHING_ACCEPTED: Accepted = { accept: [], ignore: [], prefix: null, requiresComplete: false };
const timing = { silence: 1, aftermath: 1 };

/** A successful step that has changed data. `line` is like `POST /orders` or `POST /orders as ann`. */
export function stepOf(line: string, rest: Partial<Step> = {}): Step {
  return { request: subject(line).request, before: {}, status: 200, changed: ['db items'], ...rest };
}

/** The survey of a request that succeeds, commits once, and conflicts with no other. */
export function surveyOf(rest: Partial<Survey> = {}): Survey {
  return {
    status: 200,
    body: '',
    crash: null,
    failedLogin: null,
    changesData: true,
    changed: ['items'],
    reads: [],
    writes: [],
    calls: 1,
    commits: 1,
    usesSqlite: false,
    timing,
    ...rest,
  };
}

/** A finding whose kind is the first word of its id. */
export function findingOf(id: string, harm: number, rest: Partial<CheckFinding> = {}): CheckFinding {
  const [kind, ...title] = id.split(' ');
  return {
    id,
    kind: kind as FindingKind,
    title: title.join(' '),
    harm,
    defect: { mechanism: kind as FindingKind, tables: [], calls: [] },
    expected: [],
    seen: [],
    calls: [],
    trigger: null,
    ...rest,
  };
}

/** A race of a route against itself. */
export function plannedOf(route: string, rest: Partial<Probe> = {}): PlannedProbe {
  return {
    key: route,
    priority: 0,
    probe: { kind: 'race', subjects: [subject(route)], timing, ignore: [], state: {}, ...rest },
  };
}

/** For each kind of task, how the response differs from that of a correct service. */
export type Script = { readonly [K in keyof Tasks]?: (task: CheckTask<K>) => Partial<TaskResponse<K>> };

const USUAL: { readonly [K in keyof Tasks]?: Tasks[K]['result'] } = {
  background: { tables: [], uncompared: [] },
  survey: surveyOf(),
  probe: { skipped: null },
};

/** A search whose worker follows a script. Each task is logged in `tasks`, and takes one experiment and 1 ms. */
export function scriptedSearch(
  script: Script = {},
  settings: Partial<SearchSettings> = {},
): { search: Search; tasks: readonly CheckTask[] } {
  const tasks: CheckTask[] = [];
  const respond = (task: CheckTask): TaskResponse => {
    const usual = { failure: null, findings: [], experiments: 1, startMs: 0 };
    if (task.kind === 'series')
      return { ...usual, done: { result: task.tasks.map(respond) as Tasks['series']['result'] } };
    tasks.push(task);
    return { ...usual, done: { result: USUAL[task.kind] ?? null }, ...script[task.kind]?.(task as never) };
  };
  const search = new Search({
    workers: { size: 1, run: (task) => Promise.resolve(respond(task as CheckTask)) } as CheckWorkers,
    host: { clock: () => tasks.length, directory: '.' } as Host,
    progress: NO_METER,
    forMs: Infinity,
    maxExperiments: null,
    isStopped: () => false,
    accepted: NOTHING_ACCEPTED,
    shard: null,
    allowsTwoInstances: true,
    ...settings,
  });
  return { search, tasks };
}
