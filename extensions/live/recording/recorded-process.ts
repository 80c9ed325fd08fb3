import type { Input, Micros, Outbox, Process, ProcessTypes } from '../../../sim/index.ts';
import type { ImageChanges } from '../storage/state-format.ts';
import { EffectRecorder } from './effect-recorder.ts';
import { RECORDING_VERSION } from './recorded-step.ts';
import type { RecordedStart, RecordedStep } from './recorded-step.ts';

/** The metadata that a recording stores about a process, and the function that writes its steps. */
export interface Recording<T extends ProcessTypes> {
  readonly name: string;
  readonly settings: unknown;
  readonly code: string;
  readonly changes: ImageChanges<T['Durable']>;
  /** Returns the wall-clock time at which the process's clock read 0, in microseconds since 1970. */
  readonly epoch: () => Micros;
  /** Writes a step. It is called after each step, before any of the step's effects is performed. */
  write(step: RecordedStep): void;
}

/** Wraps a process so that each of its steps is recorded. */
export function recordedProcess<T extends ProcessTypes>(
  process: Process<T>,
  recording: Recording<T>,
): Process<T> {
  const { name, settings, code, changes } = recording;
  let effects = new EffectRecorder<T>(changes, null);
  const recorded = (
    given: Omit<RecordedStep, 'did'>,
    out: Outbox<T>,
    step: (out: Outbox<T>) => T['State'],
  ): T['State'] => {
    effects.next = out;
    try {
      const state = step(effects);
      recording.write({ ...given, did: effects.take() });
      return state;
    } catch (error) {
      recording.write({ ...given, did: effects.take(), threw: String(error) });
      throw error;
    }
  };
  return {
    timers: process.timers,
    start(self, disk, incarnation, now, out) {
      const image = disk.kind === 'durable' ? disk.durable : null;
      effects = new EffectRecorder<T>(changes, image);
      const start: RecordedStart = {
        recording: RECORDING_VERSION,
        name,
        settings,
        code,
        self,
        disk: image === null ? null : { image: changes.between(null, image) },
        incarnation,
        epoch: recording.epoch(),
      };
      return recorded({ start, now }, out, (list) => process.start(self, disk, incarnation, now, list));
    },
    step(state, input, now, out) {
      return recorded({ ...givenIn(input), now }, out, (list) => process.step(state, input, now, list));
    },
  };
}

function givenIn<T extends ProcessTypes>(
  input: Input<T>,
): Pick<RecordedStep, 'receive' | 'timer' | 'request'> {
  switch (input.kind) {
    case 'receive':
      return { receive: { from: input.from, message: input.message } };
    case 'timer':
      return { timer: input.timer };
    case 'request':
      return { request: { id: input.id, body: input.body } };
  }
}
