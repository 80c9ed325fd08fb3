import type { Stream } from '../../sim/index.ts';
import { program } from '../runtime/current.ts';

/** What can go wrong with a request, */
export const OF_REQUESTS = ['rateLimit', 'error', 'lostAnswer', 'slowAnswer'] as const;
/** and with a webhook. */
export const OF_WEBHOOKS = ['lateWebhook', 'repeatedWebhook', 'reorderedWebhook'] as const;

/**
 * A fault that a mock service injects: `rateLimit`, `error`, `lostAnswer`, `slowAnswer`, `lateWebhook`,
 * `repeatedWebhook` or `reorderedWebhook`.
 */
export type Mishap = (typeof OF_REQUESTS)[number] | (typeof OF_WEBHOOKS)[number];

/** All of them. */
export const SERVICE_FAULTS: readonly Mishap[] = [...OF_REQUESTS, ...OF_WEBHOOKS];

/** What reports say of a service, after its name. `service`: it does what it promises. */
export type ServiceNote =
  | { readonly kind: 'mishap'; readonly mishap: Mishap; readonly text: string }
  | { readonly kind: 'service'; readonly text: string };

/** Whether a note tells of one. */
export function isServiceFault(note: unknown): boolean {
  return (note as Partial<ServiceNote> | null)?.kind === 'mishap';
}

/** Has reports say what the service does. */
export function recordFault(text: string, fault?: Mishap): void {
  const note: ServiceNote =
    fault === undefined ? { kind: 'service', text } : { kind: 'mishap', mishap: fault, text };
  program().kernel.note(note);
}

/** Whether the time of faults is over: what has begun to go wrong ends, too. */
export function areOver(): boolean {
  return program().kernel.out.isRecovering?.() === true;
}

/** @throws {TypeError} if it is no mishap */
export function expectServiceFault(name: unknown): asserts name is Mishap {
  if (!SERVICE_FAULTS.includes(name as Mishap))
    throw new TypeError(`there is no mishap '${String(name)}'; there are ${SERVICE_FAULTS.join(', ')}`);
}

/** How likely a mishap is in a run. Each is absent from half of them: what one hides, a run without it shows. */
const RATES = [0, 0, 0, 0.02, 0.1, 0.3];

/** Decides what goes wrong at one service in one run. */
export class ServiceFaults {
  readonly random: Stream;
  private readonly rates: ReadonlyMap<Mishap, number>;
  private readonly ordered: Mishap[] = [];

  constructor(allowed: readonly Mishap[], random: Stream) {
    this.random = random;
    const rates = SERVICE_FAULTS.map((fault) => [fault, random.pick(RATES)] as const);
    this.rates = new Map(rates.filter(([fault]) => allowed.includes(fault)));
  }

  /** Whether seeds may draw it. */
  allows(fault: Mishap): boolean {
    return this.rates.has(fault);
  }

  /** It happens at the next occasion, whatever the seed is. */
  order(fault: Mishap): void {
    this.ordered.push(fault);
  }

  /** Which of these happens now; null: none. Seeds draw none once the faults of the run are over. */
  next<M extends Mishap>(among: readonly M[]): M | null {
    const at = this.ordered.findIndex((fault) => among.includes(fault as M));
    if (at >= 0) return this.ordered.splice(at, 1)[0] as M;
    if (areOver()) return null;
    return among.find((fault) => this.random.chance(this.rates.get(fault) ?? 0)) ?? null;
  }
}
