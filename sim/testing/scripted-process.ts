import type { Disk, Input, NodeIndex, Outbox, Process } from '../primitives/process/process.ts';
import type { SettlingProcess } from '../world/spec/settling-process.ts';

/** The payload of scripted nodes: a text, with an optional number. */
export interface ScriptPayload {
  readonly word: string;
  readonly n: number;
}

/**
 * The types of scripted processes, whose images, messages, requests and responses are all a
 * {@link ScriptPayload}.
 */
export interface ScriptTypes {
  readonly State: ScriptState;
  readonly Durable: ScriptPayload;
  readonly Message: ScriptPayload;
  readonly Request: ScriptPayload;
  readonly Response: ScriptPayload;
  readonly Note: string;
}

/** The state of a scripted node. */
interface ScriptState {
  readonly self: NodeIndex;
  readonly incarnation: number;
  /** The content of the node's disk at its start. */
  readonly disk: Disk<ScriptTypes>;
  /** The messages and requests that the node has received since its start, oldest first. */
  readonly received: readonly ScriptPayload[];
}

/** The behaviour of a scripted node. Both functions are optional. */
export interface Script {
  readonly timers?: readonly string[];
  readonly start?: (self: NodeIndex, out: Outbox<ScriptTypes>, state: ScriptState, now: number) => void;
  readonly input?: (
    input: Input<ScriptTypes>,
    out: Outbox<ScriptTypes>,
    state: ScriptState,
    now: number,
  ) => void;
}

/** Creates a payload for a scripted node. */
export function payloadOf(word: string, n = 0): ScriptPayload {
  return { word, n };
}

/** Returns a process that runs a test's script. */
export function scriptedProcess(script: Script): Process<ScriptTypes> {
  return {
    timers: script.timers ?? [],
    start(self, disk, incarnation, now, out) {
      const state: ScriptState = { self, incarnation, disk, received: [] };
      script.start?.(self, out, state, now);
      return state;
    },
    step(state, input, now, out) {
      script.input?.(input, out, state, now);
      if (input.kind === 'timer') return state;
      const word = input.kind === 'receive' ? input.message : input.body;
      return { ...state, received: [...state.received, word] };
    },
  };
}

/** Returns a scripted process that the simulator treats as a program. */
export function scriptedProgram(
  parts: Partial<SettlingProcess<ScriptTypes>> = {},
  script: Script = {},
): SettlingProcess<ScriptTypes> {
  return {
    ...scriptedProcess(script),
    clock: 'synchronised',
    goesOn: () => false,
    settled: (state) => state,
    ...parts,
  };
}
