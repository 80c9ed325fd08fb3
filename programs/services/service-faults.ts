import type { Stream } from '../../sim/index.ts';
import { program } from '../runtime/current.ts';

/** What can go wrong with a request, */
export const OF_REQUESTS = ['rateLimit', 'error', 'lostAnswer', 'slowAnswer'] as const;
/** and with a webhook. */
export const OF_WEBHOOKS = ['lateWebhook', 'repeatedWebhook', 'reorderedWebhook'] as const;

/** What a service of others does wrong now and then. */
export type Mishap = (typeof OF_REQUESTS)[number] | (typeof OF_WEBHOOKS)[number];

/** All of them. */
export const MISHAPS: readonly Mishap[] = [...OF_REQUESTS, ...OF_WEBHOOKS];

/** What reports say of a service, after its name. `service`: it does what it promises. */
export type ServiceNote =
  | { readonly kind: 'mishap'; readonly mishap: Mishap; readonly text: string }
  | { readonly kind: 'service'; readonly text: string };

/** Whether a note tells of one. */
export function isMishap(note: unknown): boolean {
  return (note as Partial<ServiceNote> | null)?.kind === 'mishap';
}

/** Has reports say what the service does. */
export function tell(text: string, mishap?: Mishap): void {
  const note: ServiceNote =
    mishap === undefined ? { kind: 'service', text } : { kind: 'mishap', mishap, text };
  program().kernel.note(note);
}

/** Whether the time of faults is over: what has begun to go wrong ends, too. */
export function areOver(): boolean {
  return program().kernel.out.isRecovering?.() === true;
}

/** @throws {TypeError} if it is no mishap */
export function expectMishap(name: unknown): asserts name is Mishap {
  if (!MISHAPS.includes(name as Mishap))
    throw new TypeError(`there is no mishap '${String(name)}'; there are ${MISHAPS.join(', ')}`);
}

/** How likely a mishap is in a run. Each is absent from half of them: what one hides, a run without it shows. */
const RATES = [0, 0, 0, 0.02, 0.1, 0.3];

/** Decides what goes wrong at one service in one run. */
export class Mishaps {
  readonly random: Stream;
  private readonly rates: ReadonlyMap<Mishap, number>;
  private readonly ordered: Mishap[] = [];

  constructor(allowed: readonly Mishap[], random: Stream) {
    this.random = random;
    const rates = MISHAPS.map((mishap) => [mishap, random.pick(RATES)] as const);
    this.rates = new Map(rates.filter(([mishap]) => allowed.includes(mishap)));
  }

  /** Whether seeds may draw it. */
  allows(mishap: Mishap): boolean {
    return this.rates.has(mishap);
  }

  /** It happens at the next occasion, whatever the seed is. */
  order(mishap: Mishap): void {
    this.ordered.push(mishap);
  }

  /** Which of these happens now; null: none. Seeds draw none once the faults of the run are over. */
  next<M extends Mishap>(among: readonly M[]): M | null {
    const at = this.ordered.findIndex((mishap) => among.includes(mishap as M));
    if (at >= 0) return this.ordered.splice(at, 1)[0] as M;
    if (areOver()) return null;
    return among.find((mishap) => this.random.chance(this.rates.get(mishap) ?? 0)) ?? null;
  }
}
