import type { Outbox, ProcessTypes } from '../../../sim/index.ts';
import type { ImageChanges } from '../storage/state-format.ts';
import type { RecordedEffect } from './recorded-step.ts';

/** An outbox that records a process's effects, and optionally forwards them to another outbox. */
export class EffectRecorder<T extends ProcessTypes> implements Outbox<T> {
  /** The outbox to which all effects are forwarded, or null to only record them. */
  next: Outbox<T> | null = null;
  private readonly changes: ImageChanges<T['Durable']>;
  private image: T['Durable'] | null;
  private effects: RecordedEffect[] = [];

  /** Creates a recorder. `image` is the last saved persistent state, or null if there is none. */
  constructor(changes: ImageChanges<T['Durable']>, image: T['Durable'] | null) {
    this.changes = changes;
    this.image = image;
  }

  /** Returns and clears the effects recorded since the last call. */
  take(): readonly RecordedEffect[] {
    const { effects } = this;
    this.effects = [];
    return effects;
  }

  send(to: number, message: T['Message']): void {
    this.effects.push({ send: to, message });
    this.next?.send(to, message);
  }

  save(durable: T['Durable']): void {
    this.effects.push({ save: this.changes.between(this.image, durable) });
    this.image = durable;
    this.next?.save(durable);
  }

  setTimer(timer: number, min: number, max: number): void {
    this.effects.push({ setTimer: timer, min, max });
    this.next?.setTimer(timer, min, max);
  }

  clearTimer(timer: number): void {
    this.effects.push({ clearTimer: timer });
    this.next?.clearTimer(timer);
  }

  respond(request: number, body: T['Response']): void {
    this.effects.push({ respond: request, body });
    this.next?.respond(request, body);
  }

  note(observation: T['Note']): void {
    this.effects.push({ note: observation });
    this.next?.note(observation);
  }

  halt(reason: string): void {
    this.effects.push({ halt: reason });
    this.next?.halt(reason);
  }
}
