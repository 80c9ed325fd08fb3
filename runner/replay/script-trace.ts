import { packageManagerFor } from '../../reports/package-manager.ts';
import { shellQuote, vocabularyOf } from '../../reports/index.ts';
import type { Trace } from '../../sim/index.ts';
import type { OpenTrace, PreparedRun } from '../backend/simulation-backend.ts';
import { CommandError } from '../host/command-error.ts';
import { expectUneditedHeader } from '../run/replayed-run.ts';
import { PROGRAM_SUPPORT } from '../../exports/program-support.ts';

/** The configuration in the header of a trace that a failed `simulate` call wrote. */
export interface ScriptConfiguration {
  readonly system: 'script';
  /** The source location of the call, such as `lock.test.ts:12`. A trace may lack it. */
  readonly place?: string;
}

/** Whether a header's configuration is that of a script. */
export function isScriptConfiguration(value: unknown): value is ScriptConfiguration {
  return typeof value === 'object' && value !== null && 'system' in value && value.system === 'script';
}

/**
 * Opens the trace of a script. It can be displayed, but an attempt to run it throws an error that says how to
 * rerun the script.
 */
export function openScriptTrace(trace: Trace, { place }: ScriptConfiguration, file: string): OpenTrace {
  expectUneditedHeader(trace, file);
  const { scenario, seed, plan, codeDigest } = trace.header;
  const names = new Set<unknown>();
  for (let at = 0; at < trace.events.count; at += 1) {
    const event = trace.events.at(at);
    if (event?.e === 'start') names.add(event['node']);
  }
  const refuse = (): Promise<never> =>
    Promise.reject(
      new CommandError('trace', 'this run comes from a script, which reproduces it', {
        position: { file },
        notes: [`Run the script again, its seed is ${JSON.stringify(seed)}: ${commandOf(place)}`],
      }),
    );
  const prepared: PreparedRun = {
    scenario,
    seed,
    nodes: names.size,
    clients: 0,
    plan,
    properties: [],
    vocabulary: vocabularyOf(PROGRAM_SUPPORT?.labels ?? {}),
    system: { kind: 'built-in' },
    experiments: null,
    run: refuse,
    record: refuse,
    trace: refuse,
    runBranch: refuse,
  };
  return { trace, prepared, codeDigest, isRepeatable: false, replay: refuse };
}

/** Returns the command that reruns a script, assuming that a test file belongs to vitest. */
function commandOf(place = 'the one that reported this file'): string {
  const [, test] = /^(.*\.(?:test|spec)\.\w+):\d+$/.exec(place) ?? [];
  return test === undefined ? place : `${packageManagerFor().exec} vitest run ${shellQuote(test)}`;
}
