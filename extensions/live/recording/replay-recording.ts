import { controller } from '../../../core/controller/index.ts';
import type { ControllerSettings } from '../../../core/controller/index.ts';
import type { Disk, Input, Process } from '../../../sim/index.ts';
import { durableChanges } from '../controller/durable-changes.ts';
import type { ControllerTypes } from '../controller/controller-types.ts';
import { fromExactJson, toExactJson } from '../encoding/exact-json.ts';
import { EffectRecorder } from './effect-recorder.ts';
import type { NumberedStep } from './read-recording.ts';
import type { RecordedEffect, RecordedStart, RecordedStep } from './recorded-step.ts';

/** The kinds of messages and responses that name no cluster in the recordings of earlier releases. */
const WITH_OPTIONAL_CLUSTER: readonly unknown[] = ['join-ask', 'operate-ask', 'session'];

/** The first effect in which a replayed step differs from its recording. */
export interface StepDifference {
  readonly line: number;
  /**
   * The recorded effect as JSON, or null if the recorded step had no further effect. `replayed` is the same
   * for the replay.
   */
  readonly recorded: string | null;
  readonly replayed: string | null;
}

/**
 * Replays a recording's inputs on a new controller, step by step, and compares its effects with the recorded
 * ones.
 */
export class RecordingReplay {
  /**
   * The digest of the Lockstep code that wrote the recording, as stored with the most recently replayed
   * process start.
   */
  code = '';
  private process: Process<ControllerTypes> | null = null;
  private state: ControllerTypes['State'] | undefined;
  private effects = new EffectRecorder<ControllerTypes>(durableChanges, null);

  /** Replays the next step. Returns the first difference, or null if the effects are the same. */
  step({ line, step }: NumberedStep): StepDifference | null {
    let threw: string | undefined;
    try {
      if (step.start === undefined) this.replayInput(step);
      else this.start(step.start, step.now);
    } catch (error) {
      threw = String(error);
    }
    const recorded = outcomeOf(step.did, step.threw);
    const effects = this.effects.take().map((effect, at) => inRecordedForm(effect, step.did[at]));
    const replayed = outcomeOf(effects, threw);
    const at = recorded.findIndex((each, position) => each !== replayed[position]);
    if (at < 0 && recorded.length === replayed.length) return null;
    const first = at < 0 ? recorded.length : at;
    return { line, recorded: recorded[first] ?? null, replayed: replayed[first] ?? null };
  }

  private start({ settings, code, self, disk: found, incarnation }: RecordedStart, now: number): void {
    this.code = code;
    this.process = controller(settings as ControllerSettings);
    const image = found === null ? null : durableChanges.applyChange(null, found.image);
    const disk: Disk<ControllerTypes> =
      image === null ? { kind: 'blank' } : { kind: 'durable', durable: image };
    this.effects = new EffectRecorder<ControllerTypes>(durableChanges, image);
    this.state = this.process.start(self, disk, incarnation, now, this.effects);
  }

  private replayInput(step: RecordedStep): void {
    // A recording begins with a start.
    if (this.process === null || this.state === undefined) return;
    this.state = this.process.step(this.state, inputOf(step), step.now, this.effects);
  }
}

function inputOf({ receive, timer, request }: RecordedStep): Input<ControllerTypes> {
  if (receive !== undefined) {
    const message = receive.message as ControllerTypes['Message'];
    return { kind: 'receive', from: receive.from, message };
  }
  if (request !== undefined)
    return { kind: 'request', id: request.id, body: request.body as ControllerTypes['Request'] };
  return { kind: 'timer', timer: timer ?? 0 };
}

/** Removes an optional cluster from a replayed effect, if the recorded effect has none. */
function inRecordedForm(effect: RecordedEffect, recorded: RecordedEffect | undefined): unknown {
  const key = 'send' in effect ? 'message' : 'body';
  const payloadOf = (each: unknown): { readonly kind?: unknown; readonly cluster?: unknown } | undefined =>
    (each as Readonly<Record<string, object | undefined>> | undefined)?.[key];
  const payload = payloadOf(effect);
  if (!WITH_OPTIONAL_CLUSTER.includes(payload?.kind) || payloadOf(recorded)?.cluster !== undefined)
    return effect;
  return { ...effect, [key]: { ...payload, cluster: undefined } };
}

/** Returns a step's effects, and the error that it threw if any, each as JSON. */
function outcomeOf(did: readonly unknown[], threw: string | undefined): readonly string[] {
  const effects = did.map((effect) => toExactJson(fromExactJson(toExactJson(effect))));
  return threw === undefined ? effects : [...effects, toExactJson({ threw })];
}
