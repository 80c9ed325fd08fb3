import { MILLISECOND, SECOND } from '../primitives/clock/micros.ts';
import type { Fault, NodeRef, TimedFault, TimedRequest } from '../primitives/plan/fault-plan.ts';
import type { Disk, NodeIndex } from '../primitives/process/process.ts';
import type { PropertyFamily } from '../checks/property/property.ts';
import { digestOfText } from '../primitives/values/rolling-hash.ts';
import type { RunResult, RunSpec, TraceEvent } from '../world/spec/run-spec.ts';
import type { SettlingProcess } from '../world/spec/settling-process.ts';
import { createWorld } from '../world/run.ts';
import type { NetworkProfile, System } from '../world/spec/system.ts';
import type { World } from '../world/world.ts';
import type { WorldView } from '../checks/property/world-view.ts';
import { scriptedProcess, scriptedProgram } from './scripted-process.ts';
import type { Script, ScriptTypes, ScriptPayload } from './scripted-process.ts';

/**
 * The options of a small run with scripted nodes. By default it has no faults or requests, a latency of 1 ms,
 * and instant saves.
 */
export interface ScriptedRun {
  /** The names of the members. Default: `a`, `b` and `c`. There are no clients or services by default. */
  readonly members?: readonly string[];
  readonly clients?: readonly string[];
  readonly services?: readonly string[];
  readonly script?: Script;
  readonly seed?: number | string;
  readonly network?: Partial<NetworkProfile>;
  readonly diskLatency?: readonly [number, number];
  readonly driftPpm?: number;
  readonly disk?: Disk<ScriptTypes>;
  /** The names of the nodes that are initially powered off. */
  readonly off?: readonly string[];
  readonly faults?: readonly (readonly [at: number, fault: Fault])[];
  readonly requests?: readonly TimedRequest[];
  /** The duration of the chaos phase. Default: one second. There is no recovery by default. */
  readonly chaos?: number;
  readonly recovery?: number;
  readonly families?: readonly PropertyFamily<ScriptTypes>[];
  readonly properties?: readonly string[];
  readonly resolve?: (symbol: NodeRef, view: WorldView<ScriptTypes>) => readonly NodeIndex[];
  readonly sizeOf?: (word: ScriptPayload) => number;
  readonly stall?: number;
  readonly eventsPerSecond?: number;
  readonly progress?: (view: WorldView<ScriptTypes>) => number;
  readonly pending?: (view: WorldView<ScriptTypes>) => string | null;
  /** The nodes that the world treats as programs, by name. Their steps settle at once by default. */
  readonly programs?: Readonly<Record<string, Partial<SettlingProcess<ScriptTypes>>>>;
  readonly system?: Partial<System<ScriptTypes>>;
  readonly spec?: Partial<RunSpec<ScriptTypes>>;
}

/** The message kinds, each with its own random streams. Any other payload counts as the last kind. */
const MESSAGE_KINDS = ['ping', 'pong', 'word'];

/** The events and the result of a scripted run. */
export interface ScriptedRunResult {
  readonly events: readonly TraceEvent[];
  readonly result: RunResult;
}

/** Returns the spec of a scripted run. */
export function specOf(setup: ScriptedRun): RunSpec<ScriptTypes> {
  const members = setup.members ?? ['a', 'b', 'c'];
  const clients = setup.clients ?? [];
  const process = scriptedProcess(setup.script ?? {});
  const names = [...members, ...clients, ...(setup.services ?? [])];
  const system: System<ScriptTypes> = {
    nodes: names.map((name, at) => ({
      name,
      group: at < members.length ? 'member' : clients.includes(name) ? 'client' : 'service',
      process:
        setup.programs?.[name] === undefined ? process : scriptedProgram(setup.programs[name], setup.script),
      disk: setup.disk ?? { kind: 'blank' },
      autostart: setup.off?.includes(name) !== true,
    })),
    messageKinds: MESSAGE_KINDS,
    kindOf({ word }) {
      const kind = MESSAGE_KINDS.indexOf(word);
      return kind < 0 ? MESSAGE_KINDS.length - 1 : kind;
    },
    digestOf: ({ word, n }) => digestOfText(word) + n,
    resolve: setup.resolve ?? (() => []),
    translate(node, body) {
      const at = names.indexOf(node);
      return at < 0 || !isScriptPayload(body) ? null : { node: at, body };
    },
    ...(setup.sizeOf === undefined ? {} : { sizeOf: setup.sizeOf }),
    ...(setup.progress === undefined ? {} : { progress: setup.progress }),
    ...(setup.pending === undefined ? {} : { pending: setup.pending }),
    ...setup.system,
  };
  return {
    seed: setup.seed ?? 1,
    system,
    profile: {
      network: {
        latency: [MILLISECOND, MILLISECOND],
        loss: 0,
        duplicate: 0,
        order: 'any',
        ...setup.network,
      },
      disk: { latency: setup.diskLatency ?? [0, 0] },
      clocks: { driftPpm: setup.driftPpm ?? 0 },
    },
    plan: { faults: (setup.faults ?? []).map(timed), requests: setup.requests ?? [] },
    span: {
      chaos: setup.chaos ?? SECOND,
      recovery: setup.recovery ?? 0,
      ...(setup.stall === undefined ? {} : { stall: setup.stall }),
      ...(setup.eventsPerSecond === undefined ? {} : { eventsPerSecond: setup.eventsPerSecond }),
    },
    families: setup.families ?? [],
    ...(setup.properties === undefined ? {} : { properties: setup.properties }),
    ...setup.spec,
  };
}

/** Executes a scripted run and records every event. */
export function runScripted(setup: ScriptedRun): ScriptedRunResult {
  const events: TraceEvent[] = [];
  const world = startScripted(setup, events);
  while (world.step());
  return { events, result: world.result() };
}

/** Sets up a scripted run, to be executed step by step. */
export function startScripted(setup: ScriptedRun, events: TraceEvent[] = []): World<ScriptTypes> {
  return createWorld({
    ...specOf(setup),
    trace: {
      event(record) {
        events.push(record);
        return true;
      },
    },
  });
}

/** Returns each delivery of a message with the given text, as `[time, node, from, n]`. */
export function deliveries(
  run: ScriptedRunResult,
  word: string,
): readonly (readonly [number, unknown, unknown, number])[] {
  return run.events.flatMap((event) => {
    const message = event['message'];
    return event.e === 'deliver' && isScriptPayload(message) && message.word === word
      ? [[event.t, event['node'], event['from'], message.n] as const]
      : [];
  });
}

/** Returns the events of one kind, as `[time, node]`. */
export function eventsOfKind(run: ScriptedRunResult, kind: string): readonly (readonly [number, unknown])[] {
  return run.events.filter((event) => event.e === kind).map((event) => [event.t, event['node']] as const);
}

function timed([at, fault]: readonly [number, Fault]): TimedFault {
  return { at, fault };
}

function isScriptPayload(value: unknown): value is ScriptPayload {
  return typeof value === 'object' && value !== null && 'word' in value && 'n' in value;
}
