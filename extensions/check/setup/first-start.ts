import { stripVTControlCharacters } from 'node:util';
import { LogCollector, isProgram, runToEnd, withNeutralLocale } from '../../programs/api/simulation.ts';
import type { EndNote } from '../../programs/api/simulation.ts';
import { SECOND, createWorld } from '../../../sim/index.ts';
import type { DefinedSystem, NodeIndex } from '../../../sim/index.ts';
import { messageOf } from '../../../runner/host/command-error.ts';

/** The time within which a service must listen. */
export const START_MICROS = 20 * SECOND;
const SHOWN_LINES = 12;

/**
 * The result of a trial start: the port on which the service listens, or else the problem and the end of its
 * log.
 */
export type FirstStart =
  | { readonly port: number }
  | { readonly port: null; readonly problem: string; readonly log: readonly string[] };

/** Runs a system without faults and requests, and reports whether its first program listens on a port. */
export function startOnce(system: DefinedSystem): Promise<FirstStart> {
  return withNeutralLocale(async () => {
    const { plan, ...input } = system.generate('start', START_MICROS);
    const span = { chaos: START_MICROS, recovery: 0 };
    const spec = system.build({ ...input, span, plan: { ...plan, faults: [], requests: [] } }, true);
    const service = spec.system.nodes.findIndex(({ process }) => 'call' in process);
    const process = spec.system.nodes[service]?.process;
    if (process === undefined || !isProgram(process))
      return { port: null, problem: 'the system has no program', log: [] };
    const logs = new LogCollector();
    let port = null as number | null;
    const onStep = (node: NodeIndex, _before: unknown, state: unknown): void => {
      if (node === service) port ??= process.habits(state).port ?? null;
    };
    let end = null as EndNote | null;
    const onNote = (node: NodeIndex, note: unknown): void => {
      // Only the first start of the service is logged, because restarts repeat the same output.
      if (node !== service || end !== null) return;
      logs.onNote(node, note);
      if ((note as Partial<EndNote>).kind === 'end') end = note as EndNote;
    };
    const world = createWorld({ ...spec, properties: [], watch: () => ({ onNote, onStep }) });
    const failed = (problem: string): FirstStart => {
      const log = logs
        .of(service)
        .flatMap((text) => stripVTControlCharacters(text).split('\n'))
        .filter((line) => !/^\s*(?:at |$)/.test(line));
      return { port: null, problem, log: log.slice(-SHOWN_LINES) };
    };
    try {
      await runToEnd(world);
    } catch (error) {
      return failed(messageOf(error));
    }
    if (port !== null) return { port };
    const { violation } = world.result();
    if (end === null && violation !== null) return failed(`it crashes: ${violation.message}`);
    if (end === null) return failed(`it listens on no port after ${START_MICROS / SECOND} s`);
    return failed(`it exits with code ${end.exitCode}${end.error === null ? '' : `: ${end.error.message}`}`);
  });
}
