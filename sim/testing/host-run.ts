import type { HostOutbox } from '../primitives/process/host-outbox.ts';
import type { TraceEvent } from '../world/spec/run-spec.ts';
import { payloadOf } from './scripted-process.ts';
import type { ScriptTypes } from './scripted-process.ts';
import { runScripted } from './scripted-run.ts';
import type { ScriptedRun, ScriptedRunResult } from './scripted-run.ts';

/** What a program does in a step at the given time. */
export type HostAction = readonly [
  at: number,
  node: string,
  act: (out: Required<HostOutbox<ScriptTypes>>) => unknown,
];

/** Runs the programs a and b, which share a machine, and c. `returned` has the results of the actions that took place. */
export function runHosts(
  setup: ScriptedRun,
  ...actions: readonly HostAction[]
): ScriptedRunResult & { readonly returned: readonly unknown[] } {
  const returned: unknown[] = [];
  const run = runScripted({
    chaos: 100,
    programs: { a: { machine: 'm' }, b: { machine: 'm' }, c: {} },
    requests: actions.map(([at, node], n) => ({ at, node, body: payloadOf('act', n) })),
    script: {
      timers: ['wake', 'SIGTERM', 'SIGKILL', 'hold', 'release', 'reset'],
      input(input, out) {
        if (input.kind === 'request')
          returned.push(actions[input.body.n]?.[2](out as Required<HostOutbox<ScriptTypes>>));
      },
    },
    ...setup,
  });
  return { ...run, returned };
}

/** Lists a run's restarts, stops, resumptions, timers and skipped faults: `10 a down, 20 a start`. */
export function outlineOf({ events }: { readonly events: readonly TraceEvent[] }): string {
  return events
    .flatMap(({ t, e, node, timer = e, effects = [] }) => [
      ...(t > 0 && ['start', 'resume', 'timer'].includes(e) ? [[t, node, timer].join(' ')] : []),
      ...(effects as { down?: string; skipped?: string }[]).flatMap(({ down, skipped }) =>
        down === undefined ? (skipped === undefined ? [] : [`${t} ${skipped}`]) : [`${t} ${down} down`],
      ),
    ])
    .join(', ');
}
