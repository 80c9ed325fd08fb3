import { MILLISECOND, SECOND } from '../clock/micros.ts';
import type { Fault, NodeRef, TimedFault, TimedRequest } from '../plan/fault-plan.ts';
import type { Disk, NodeIndex } from '../process/process.ts';
import type { PropertyFamily } from '../property/property.ts';
import { digestOfText } from '../values/rolling-hash.ts';
import type { RunResult, RunSpec, TraceEvent } from '../world/spec/run-spec.ts';
import { createWorld } from '../world/run.ts';
import type { NetworkProfile, System } from '../world/spec/system.ts';
import type { World } from '../world/world.ts';
import type { WorldView } from '../property/world-view.ts';
import { scripted } from './scripted-process.ts';
import type { Script, ScriptTypes, Word } from './scripted-process.ts';

/** A small run with scripted nodes: by default nothing happens, and everything takes no time. */
export interface ScriptedRun {
  /** Names of the members, `a` to `c` if absent, and of clients, none if absent. */
  readonly members?: readonly string[];
  readonly clients?: readonly string[];
  readonly services?: readonly string[];
  readonly script?: Script;
  readonly seed?: number | string;
  readonly network?: Partial<NetworkProfile>;
  readonly diskLatency?: readonly [number, number];
  readonly driftPpm?: number;
  readonly disk?: Disk<ScriptTypes>;
  /** Names of nodes that are off at first. */
  readonly off?: readonly string[];
  readonly faults?: readonly (readonly [at: number, fault: Fault])[];
  readonly requests?: readonly TimedRequest[];
  /** Length of the chaos, a second if absent, and of the recovery, none if absent. */
  readonly chaos?: number;
  readonly recovery?: number;
  readonly families?: readonly PropertyFamily<ScriptTypes>[];
  readonly properties?: readonly string[];
  readonly resolve?: (symbol: NodeRef, view: WorldView<ScriptTypes>) => readonly NodeIndex[];
  readonly sizeOf?: (word: Word) => number;
  readonly stall?: number;
  readonly eventsPerSecond?: number;
  readonly progress?: (view: WorldView<ScriptTypes>) => number;
  readonly pending?: (view: WorldView<ScriptTypes>) => string | null;
}

/** The kinds of word that have random streams of their own; any other word is of the last kind. */
const WORD_KINDS = ['ping', 'pong', 'word'];

/** The events and the result of a scripted run. */
export interface ScriptedRunResult {
  readonly events: readonly TraceEvent[];
  readonly result: RunResult;
}

/** The spec of a scripted run. */
export function specOf(setup: ScriptedRun): RunSpec<ScriptTypes> {
  const members = setup.members ?? ['a', 'b', 'c'];
  const clients = setup.clients ?? [];
  const process = scripted(setup.script ?? {});
  const names = [...members, ...clients, ...(setup.services ?? [])];
  const system: System<ScriptTypes> = {
    nodes: names.map((name, at) => ({
      name,
      group: at < members.length ? 'member' : clients.includes(name) ? 'client' : 'service',
      process,
      disk: setup.disk ?? { kind: 'blank' },
      autostart: setup.off?.includes(name) !== true,
    })),
    messageKinds: WORD_KINDS,
    kindOf({ word }) {
      const kind = WORD_KINDS.indexOf(word);
      return kind < 0 ? WORD_KINDS.length - 1 : kind;
    },
    digestOf: ({ word, n }) => digestOfText(word) + n,
    resolve: setup.resolve ?? (() => []),
    translate(node, body) {
      const at = names.indexOf(node);
      return at < 0 || !isWord(body) ? null : { node: at, body };
    },
    ...(setup.sizeOf === undefined ? {} : { sizeOf: setup.sizeOf }),
    ...(setup.progress === undefined ? {} : { progress: setup.progress }),
    ...(setup.pending === undefined ? {} : { pending: setup.pending }),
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

/** When each message with that word was handed to a node: `[time, node, from, n]`. */
export function deliveries(
  run: ScriptedRunResult,
  word: string,
): readonly (readonly [number, unknown, unknown, number])[] {
  return run.events.flatMap((event) => {
    const said = event['message'];
    return event.e === 'deliver' && isWord(said) && said.word === word
      ? [[event.t, event['node'], event['from'], said.n] as const]
      : [];
  });
}

/** The events of one kind, as `[time, node]`. */
export function happenings(run: ScriptedRunResult, kind: string): readonly (readonly [number, unknown])[] {
  return run.events.filter((event) => event.e === kind).map((event) => [event.t, event['node']] as const);
}

function timed([at, fault]: readonly [number, Fault]): TimedFault {
  return { at, fault };
}

function isWord(value: unknown): value is Word {
  return typeof value === 'object' && value !== null && 'word' in value && 'n' in value;
}
