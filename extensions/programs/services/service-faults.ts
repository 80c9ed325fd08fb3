import type { Stream } from '../../../sim/index.ts';
import { program } from '../runtime/current.ts';

/** The faults that a mock service can inject into a request. */
export const REQUEST_FAULTS = ['rateLimit', 'error', 'lostAnswer', 'slowAnswer'] as const;
/** The faults that a mock service can inject into a webhook delivery. */
export const WEBHOOK_FAULTS = ['lateWebhook', 'repeatedWebhook', 'reorderedWebhook'] as const;

/**
 * A fault that a mock service injects: `rateLimit`, `error`, `lostAnswer`, `slowAnswer`, `lateWebhook`,
 * `repeatedWebhook` or `reorderedWebhook`.
 */
export type ServiceFault = (typeof REQUEST_FAULTS)[number] | (typeof WEBHOOK_FAULTS)[number];

/** Every fault of a mock service. */
export const SERVICE_FAULTS: readonly ServiceFault[] = [...REQUEST_FAULTS, ...WEBHOOK_FAULTS];

/**
 * A trace note of a mock service. The kind `mishap` records an injected fault, and `service` records normal
 * behaviour.
 */
export type ServiceNote =
  | { readonly kind: 'mishap'; readonly mishap: ServiceFault; readonly text: string }
  | { readonly kind: 'service'; readonly text: string };

/** Returns the injected fault that a trace note records, or undefined for any other note. */
export function serviceFaultIn(note: unknown): ServiceFault | undefined {
  const serviceNote = note as ServiceNote | null | undefined;
  return serviceNote?.kind === 'mishap' ? serviceNote.mishap : undefined;
}

/** Whether a trace note records an injected fault. */
export function isServiceFault(note: unknown): boolean {
  return serviceFaultIn(note) !== undefined;
}

/** Adds a note to the trace. Reports print `text` after the name of the service. */
export function trace(text: string, fault?: ServiceFault): void {
  const note: ServiceNote =
    fault === undefined ? { kind: 'service', text } : { kind: 'mishap', mishap: fault, text };
  program().kernel.note(note);
}

/** Whether the run's recovery has begun, which also ends the faults that are in progress. */
export function isRecovering(): boolean {
  return program().kernel.out.isRecovering?.() === true;
}

/**
 * Asserts that a value is the name of a service fault.
 *
 * @throws {TypeError} if it is not
 */
export function expectServiceFault(name: unknown): asserts name is ServiceFault {
  if (!SERVICE_FAULTS.includes(name as ServiceFault))
    throw new TypeError(`there is no fault '${String(name)}'; available: ${SERVICE_FAULTS.join(', ')}`);
}

/**
 * The probabilities from which each run picks how often a mock service injects each kind of fault. Half of
 * them are 0, so each fault is absent from half of the runs, because one can mask another.
 */
const RATES = [0, 0, 0, 0.02, 0.1, 0.3];

/** Draws the faults of one service in one run. */
export class ServiceFaults {
  readonly random: Stream;
  private readonly rates: ReadonlyMap<ServiceFault, number>;
  private readonly forced: ServiceFault[] = [];

  constructor(allowed: readonly ServiceFault[], random: Stream) {
    this.random = random;
    const rates = SERVICE_FAULTS.map((fault) => [fault, random.pick(RATES)] as const);
    this.rates = new Map(rates.filter(([fault]) => allowed.includes(fault)));
  }

  /** Whether seeds may draw this fault. */
  allows(fault: ServiceFault): boolean {
    return this.rates.has(fault);
  }

  /** Injects this fault at the next opportunity, whatever the seed is. */
  force(fault: ServiceFault): void {
    this.forced.push(fault);
  }

  /** Returns the fault to inject now, or null. Only forced faults are injected during recovery. */
  next<F extends ServiceFault>(among: readonly F[]): F | null {
    const at = this.forced.findIndex((fault) => among.includes(fault as F));
    if (at >= 0) return this.forced.splice(at, 1)[0] as F;
    if (isRecovering() || program().kernel.out.sparesMocks === true) return null;
    return among.find((fault) => this.random.chance(this.rates.get(fault) ?? 0)) ?? null;
  }
}
