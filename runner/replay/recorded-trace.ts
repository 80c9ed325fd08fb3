import { vocabularyOf } from '../../reports/index.ts';
import type { Trace } from '../../sim/index.ts';
import type { OpenTrace, PreparedRun } from '../backend/simulation-backend.ts';
import { CommandError } from '../host/command-error.ts';
import { clusterFormatters } from '../built-in/default-system.ts';
import { expectUneditedHeader } from '../run/replayed-run.ts';

/** The `system` value in the header of a trace that was converted from recordings of real controllers. */
export const RECORDED = 'recording';

/** The configuration in the header of a trace that was converted from recordings. */
export interface RecordedConfiguration {
  readonly system: typeof RECORDED;
  /** The names of the controllers by their numbers. */
  readonly nodes: Readonly<Record<number, string>>;
}

/** Whether a header's configuration is that of a trace made from recordings. */
export function isRecordedConfiguration(value: unknown): value is RecordedConfiguration {
  return typeof value === 'object' && value !== null && 'system' in value && value.system === RECORDED;
}

/**
 * Opens a trace that was converted from recordings. It can be displayed, but only the recordings themselves
 * can be replayed.
 */
export function openRecordedTrace(trace: Trace, { nodes }: RecordedConfiguration, file: string): OpenTrace {
  expectUneditedHeader(trace, file);
  const { scenario, seed, plan, codeDigest } = trace.header;
  const names: string[] = [];
  for (const [node, name] of Object.entries(nodes)) names[Number(node)] = name;
  const refuse = (): Promise<never> =>
    Promise.reject(
      new CommandError('trace', 'this run was recorded on real machines: use replay-recording', {
        position: { file },
      }),
    );
  const prepared: PreparedRun = {
    scenario,
    seed,
    nodes: Object.keys(nodes).length,
    clients: 0,
    plan,
    properties: [],
    vocabulary: vocabularyOf(clusterFormatters(names)),
    system: { kind: 'built-in' },
    experiments: null,
    run: refuse,
    record: refuse,
    trace: refuse,
    runBranch: refuse,
  };
  return { trace, prepared, codeDigest, isRepeatable: false, replay: refuse };
}
