import {
  COMMANDS_MEASURE_PREFIX,
  DRY_MEASURE,
  ROWS_MEASURE_PREFIX,
  TRIALS_MEASURE,
} from '../../../sim/format/text/measure-name.ts';
import { MINUTE, SECOND } from '../../../sim/index.ts';
import type {
  Micros,
  Monitor,
  ProcessTypes,
  PropertyFamily,
  Reporter,
  TimedFault,
  TimedRequest,
  WorldView,
} from '../../../sim/index.ts';
import { kindOf, trackOperations } from '../properties/ready-made/operations.ts';
import { isFetch } from '../runtime/requests/requests.ts';
import { trackCalls } from './call-log.ts';
import { NEXT_RESULT, RESULT } from './call-states.ts';
import { fingerprintOf } from './call.ts';
import type { Call, Write } from './call.ts';
import { ANY_TABLE } from './protocols/protocol.ts';

/** Matches a write that changes the data each time that it is repeated: a counter, an append, or a script of Redis. */
const ACCUMULATES =
  /\b(\w+)"? ?= ?(?:"?\w+"?\.)?"?\1"? ?(?:[-+]|\|\|)|"\$(?:inc|push)"|(?:^|; )(?:\w?incr|decr|[lr]push|xadd|append|eval)/i;

/** The number of requests that must have written nothing new, before a workload counts as dry. */
const MIN_FUTILE_REQUESTS = 10;

/** The time after a new write in which more work is expected, and the recovery for which that can prolong a run. */
const PENDING = { time: 2 * SECOND, from: 30 * SECOND, until: MINUTE };

/** Counts what a service has done, and keeps a short recovery going while work is pending. */
export const workSummary: PropertyFamily<ProcessTypes> = {
  name: 'work-summary',
  properties: [],
  isAlwaysOn: true,
  monitor: (view, report) => new WorkMonitor(view, report),
};

class WorkMonitor implements Monitor<ProcessTypes> {
  readonly parts: readonly Monitor<ProcessTypes>[];
  private readonly view: WorldView<ProcessTypes>;
  private readonly report: Reporter;
  /** The fingerprints of all writes, and of those that no request has caused. */
  private readonly written = new Set<string>();
  private readonly ofBackground = new Set<string>();
  private openRequests = 0;
  /** The last time at which anything new was written, and at which that happened during a request. */
  private workedAt: Micros = -Infinity;
  private requestedAt: Micros | null = null;
  /** The HTTP requests since then that are meant to write, and have got a response during the faults. */
  private futile = 0;

  constructor(view: WorldView<ProcessTypes>, report: Reporter) {
    this.view = view;
    this.report = report;
    const requests = trackOperations(view, (operation) => {
      this.openRequests += 1;
      return () => {
        const isWrite = isFetch(operation.request) && !/^(?:GET|HEAD) /i.test(kindOf(operation.request));
        const status = Number((Object(operation.response) as { readonly status?: number }).status);
        this.openRequests -= 1;
        if (isWrite && status < 500 && view.now < view.recoveryFrom) this.futile += 1;
      };
    });
    this.parts = [requests, trackCalls((call) => this.onCall(call))];
  }

  onWaitEnd(_position: number, item: TimedFault | TimedRequest): void {
    if (isTrial(item)) this.report.share(TRIALS_MEASURE, 1, 1);
  }

  onStateMissed(item: TimedFault | TimedRequest): void {
    if (isTrial(item)) this.report.share(TRIALS_MEASURE, 0, 1);
  }

  overtime(end: Micros): Micros {
    const { recoveryFrom, latestEnd } = this.view;
    if (latestEnd === undefined || end < recoveryFrom + PENDING.from) return end;
    return Math.max(end, Math.min(this.workedAt + PENDING.time, recoveryFrom + PENDING.until, latestEnd));
  }

  onEnd(): void {
    const { requestedAt, futile, view } = this;
    if (requestedAt === null) return;
    const isDry = requestedAt < view.recoveryFrom / 2 && futile >= MIN_FUTILE_REQUESTS;
    this.report.share(DRY_MEASURE, Number(isDry), 1);
  }

  private onCall({ committed, kind, server, operation }: Call): void {
    if (kind === 'http' || kind === 'smtp') return;
    // The writes of a function are unknown, and so are those of a script, whatever it returns.
    const { reads, writes, shape } = operation;
    if (shape === 'EVAL' || (reads.length + writes.length === 0 && shape.startsWith('select')))
      this.recordRequestedWork();
    for (const write of committed) {
      const [table = ANY_TABLE, ...others] = write.operation.writes;
      const rows = write.reply.rows?.changed ?? 0;
      if (kind === 'redis') this.report.share(COMMANDS_MEASURE_PREFIX + this.view.name(server), 1, 1);
      else if (rows > 0 && table !== ANY_TABLE && others.length === 0)
        this.report.share(ROWS_MEASURE_PREFIX + table, rows, rows);
      this.onWrite(write);
    }
  }

  private onWrite(write: Write): void {
    const { onlyInserts = false, text, writes } = write.operation;
    const fingerprint = fingerprintOf(write);
    const isNew = onlyInserts || !this.written.has(fingerprint);
    const mayAccumulate =
      (ACCUMULATES.test(text) || writes.includes(ANY_TABLE)) && !this.ofBackground.has(fingerprint);
    this.written.add(fingerprint);
    if (isNew) this.workedAt = this.view.now;
    if (this.openRequests === 0) this.ofBackground.add(fingerprint);
    else if (isNew || mayAccumulate) this.recordRequestedWork();
  }

  private recordRequestedWork(): void {
    if (this.openRequests === 0 || this.view.now >= this.view.recoveryFrom) return;
    this.requestedAt = this.view.now;
    this.futile = 0;
  }
}

function isTrial(item: TimedFault | TimedRequest): boolean {
  return 'fault' in item && [RESULT, NEXT_RESULT].some((prefix) => item.after?.state.startsWith(prefix));
}
