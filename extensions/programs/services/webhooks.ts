import { durationOfMicros } from '../../../sim/format/text/number-format.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import type { Micros } from '../../../sim/index.ts';
import type { SentWebhook } from '../runtime/admin.ts';
import { program } from '../runtime/current.ts';
import { fetch } from '../node/http/fetch.ts';
import { shorten } from '../runtime/labels/short-text.ts';
import { WEBHOOK_FAULTS, isRecovering, trace } from './service-faults.ts';
import type { ServiceFaults } from './service-faults.ts';

/** Computes the headers of a webhook, such as its signature. `now` is in milliseconds since the Unix epoch. */
export type WebhookHeaders = (body: string, now: number) => Readonly<Record<string, string>>;

/** The time that a webhook's receiver has to respond, in microseconds. */
const TIMEOUT = 5 * SECOND;
/** The maximum delay between attempts. The delay starts at one second and doubles. */
const MAX_BACKOFF = 4 * SECOND;
/** The maximum time for which a webhook is held back so that a later one can overtake it. */
const MAX_HELD = 10 * SECOND;

/** A webhook that its receiver has not acknowledged yet. */
interface Delivery {
  readonly url: string;
  readonly body: string;
  /** The webhook's label in reports. */
  readonly name: string;
  readonly serial: number;
  /** The remaining delay before the next attempt. */
  wait: Micros;
  /**
   * The reason for the delay. Only the backoff after a failure continues once the run's faults have ended.
   */
  reason: 'late' | 'overtaken' | 'failed';
  failures: number;
  isRepeated: boolean;
  /** Ends the delay early. Null if the delivery is not waiting. */
  resume: (() => void) | null;
}

/**
 * Delivers each webhook at least once: it is retried, even after a crash, until its receiver responds with a
 * status below 300.
 */
export class Webhooks {
  /** A callback that receives the webhooks instead of their receivers, or null to deliver them normally. */
  onDiverted: ((webhook: SentWebhook) => void) | null = null;
  private readonly faults: ServiceFaults;
  private readonly headers: WebhookHeaders;
  private readonly open: Delivery[] = [];
  /** The deliveries that have been started since the service last started. */
  private readonly inProgress = new Set<Delivery>();
  private lastSerial = 0;

  constructor(faults: ServiceFaults, headers: WebhookHeaders) {
    this.faults = faults;
    this.headers = headers;
  }

  /** Whether webhooks must stay in order, in which case only one is in flight at a time. */
  private get isInOrder(): boolean {
    return !this.faults.allows('reorderedWebhook');
  }

  add(url: string, event: unknown): void {
    const { faults } = this;
    const body = JSON.stringify(event);
    if (this.onDiverted !== null) {
      this.onDiverted({ url, body, headers: this.headersFor(body) });
      return;
    }
    const fault = faults.next(WEBHOOK_FAULTS);
    this.lastSerial += 1;
    const delivery: Delivery = {
      url,
      body,
      name: `the webhook ${nameOf(event) || shorten(body)}`,
      serial: this.lastSerial,
      wait: 0,
      reason: 'late',
      failures: 0,
      isRepeated: fault === 'repeatedWebhook',
      resume: null,
    };
    if (fault === 'lateWebhook') {
      delivery.wait = faults.random.pick([100, 1000]) * faults.random.int(2, 30) * MILLISECOND;
      trace(`delays ${delivery.name} by ${durationOfMicros(delivery.wait)}`, fault);
    } else if (fault === 'reorderedWebhook') {
      delivery.wait = MAX_HELD;
      delivery.reason = 'overtaken';
      trace(`holds back ${delivery.name}, so that a later one comes first`, fault);
    }
    this.open.push(delivery);
    this.proceed();
  }

  /** Resumes the pending deliveries after the service has restarted. */
  resume(): void {
    this.inProgress.clear();
    this.proceed();
  }

  private proceed(): void {
    for (const delivery of this.open) {
      if (!this.inProgress.has(delivery)) {
        this.inProgress.add(delivery);
        void this.deliver(delivery);
      }
      if (this.isInOrder && delivery.reason !== 'overtaken') return;
    }
  }

  private async deliver(delivery: Delivery): Promise<void> {
    const { random } = this.faults;
    for (;;) {
      await waitBeforeAttempt(delivery);
      const failure = await this.attempt(delivery);
      if (failure !== null) {
        delivery.wait = Math.min(MAX_BACKOFF, SECOND * 2 ** delivery.failures);
        delivery.reason = 'failed';
        delivery.failures += 1;
        trace(`will retry ${delivery.name}: ${failure}`);
      } else if (delivery.isRepeated && !isRecovering()) {
        delivery.wait = random.pick([1, 100]) * random.int(1, 30) * MILLISECOND;
        delivery.reason = 'late';
        delivery.isRepeated = false;
        trace(`will send ${delivery.name} a second time, although it was acknowledged`, 'repeatedWebhook');
      } else break;
    }
    this.open.splice(this.open.indexOf(delivery), 1);
    this.inProgress.delete(delivery);
    for (const other of this.open)
      if (other.reason === 'overtaken' && other.serial < delivery.serial) other.resume?.();
    this.proceed();
  }

  private headersFor(body: string): Readonly<Record<string, string>> {
    return { 'content-type': 'application/json', ...this.headers(body, program().kernel.milliseconds) };
  }

  /** Sends a webhook once. Returns the reason for a failure, or null on success. */
  private async attempt({ url, body }: Delivery): Promise<string | null> {
    const { kernel } = program();
    const headers = this.headersFor(body);
    const controller = new AbortController();
    const timer = kernel.after(TIMEOUT, () => controller.abort(new Error('there was no response')));
    try {
      const response = await fetch(url, {
        method: 'POST',
        headers,
        body,
        redirect: 'manual',
        signal: controller.signal,
      });
      await response.text();
      return response.ok ? null : `the status was ${response.status}`;
    } catch (error) {
      const { cause, message } = error as Error;
      return cause instanceof Error ? cause.message : message;
    } finally {
      timer.callback = null;
    }
  }
}

/**
 * Waits for a delivery's delay. An injected delay is checked every second, and ends early when the run's
 * faults have ended.
 */
async function waitBeforeAttempt(delivery: Delivery): Promise<void> {
  const { kernel } = program();
  while (delivery.wait > 0 && (delivery.reason === 'failed' || !isRecovering())) {
    const part = delivery.reason === 'failed' ? delivery.wait : Math.min(delivery.wait, SECOND);
    const isOver = await new Promise<boolean>((resolve) => {
      const timer = kernel.after(part, () => resolve(false));
      delivery.resume = () => {
        timer.callback = null;
        resolve(true);
      };
    });
    delivery.resume = null;
    delivery.wait = isOver ? 0 : delivery.wait - part;
  }
}

/**
 * Returns an event's label, such as `charge.succeeded evt_3`, or an empty string if it has neither a type nor
 * an id.
 */
function nameOf(event: unknown): string {
  const { type, id } = Object(event) as { readonly type?: unknown; readonly id?: unknown };
  return [type, id].filter((part) => typeof part === 'string' || typeof part === 'number').join(' ');
}
