import {
  count,
  durationOfMicros,
  formatCount,
  minuteAndSecond,
  percentage,
} from '../../sim/format/text/number-format.ts';
import { formatSecond } from '../../sim/checks/service/outage-fault.ts';
import type { Micros, Outage, RunAccount, ServedOperations, ServiceLevel } from '../../sim/index.ts';
import type { Recovery } from '../../sim/runs/results/outage.ts';
import { evidenceOf } from '../campaign/evidence.ts';
import type { Evidence, RunEvidence } from '../campaign/evidence.ts';
import { columns } from './columns.ts';
import type { Cell } from './columns.ts';
import type { Paint } from './paint.ts';
import { formatExpectedService, formatUnserved } from '../text/expected-service.ts';

/** The maximum number of clients in the table, which lists those with the lowest share of served requests. */
const MAX_CLIENTS = 10;

/**
 * Returns the lines on clients in the summary of a run, each as a list of phrases. Where the seed has generated all
 * faults, the expected service replaces the general figures, which mostly count deliberate losses of the majority. Otherwise the
 * causes of the unserved requests follow them.
 */
export function runClientLines(
  run: RunEvidence & { readonly account?: () => RunAccount },
  format = formatExpectedService,
): readonly (readonly string[])[] {
  const own = run.account?.().clients;
  if (own !== undefined) return [own];
  const general = clientLines(run.service, evidenceOf(run));
  const service = run.counts?.expectedService;
  if (service === undefined) return general;
  if (run.isRoutine === true) return format(service).map((phrase) => [phrase]);
  return [...general, ...formatUnserved(service).map((phrase) => [phrase])];
}

/**
 * Summarises the availability, latency and outages that clients observed. Each line is returned as a list of
 * phrases.
 */
export function clientLines(
  service: ServiceLevel | undefined,
  { attempts }: Evidence,
): readonly (readonly string[])[] {
  if (service === undefined) return [];
  const { outages, recovery } = service;
  const [commonest] = attempts.find(({ kind }) => kind === 'operations')?.failures ?? [];
  const reason = commonest === undefined ? '' : `, ${count(commonest.times)} × ${commonest.reason}`;
  return [
    [`${formatShare(service)}${reason}`, ...formatLatencies(service)],
    ...(outages === undefined ? [] : [[formatOutages(outages)]]),
    ...outageFaultLines(outages?.longest, recovery).map((line) => [line]),
    ...(recovery === undefined ? [] : [[formatRecovery(recovery)]]),
  ];
}

/** Formats a recovery time with its start: `slowest recovery 2.3 s, after the end of a fault at 0:05`. */
export function formatRecovery({ from, length, isComplete }: Recovery): string {
  const time = `${durationOfMicros(length)}${isComplete ? '' : ' or longer'}`;
  return `slowest recovery ${time}, after the end of a fault at ${formatSecond(from)}`;
}

/**
 * Says how long an outage has outlasted the faults. It names none, because only `explain` finds the cause. The line follows
 * one that names the outage, and is omitted if the slowest `recovery` is from the same fault.
 */
export function outageFaultLines(outage: Outage | undefined, recovery: Recovery | undefined): string[] {
  const { fault } = outage ?? {};
  if (fault === undefined || (fault.name === recovery?.fault && fault.at === recovery.at)) return [];
  if (fault.outlastedBy === 0) return ['during a fault'];
  return [`the outage went on for ${durationOfMicros(fault.outlastedBy)} after a fault had ended`];
}

/** Formats a table of the requests and latencies of each client, if there are several. */
export function clientTable(service: ServiceLevel | undefined, paint: Paint): string[] {
  const { clients = [] } = service ?? {};
  if (clients.length === 0) return [];
  const shareOf = ({ asked: total, served }: ServedOperations): number => served / total;
  const rows = clients
    .toSorted((a, b) => shareOf(a) - shareOf(b))
    .slice(0, MAX_CLIENTS)
    .map(({ client, asked: total, served, p50, p99 }): Cell[] => [
      client,
      count(total),
      count(served),
      ...[p50, p99].map((time) => (time === undefined ? '' : durationOfMicros(time))),
    ]);
  const layout = ['Client', 'Requests', 'Served', 'p50', 'p99'].map((title, i) => {
    return { title, align: i === 0 ? 'left' : 'right' } as const;
  });
  const more = clients.length - rows.length;
  return [
    '',
    ...columns(layout, rows, paint.bold),
    ...(more > 0 ? [`  and ${formatCount(more, 'client')} more, which --json lists`] : []),
  ];
}

/** Formats the fraction of served requests, rounded down so that it never wrongly reads 100 %. */
function formatShare({ asked: total, served }: ServedOperations): string {
  if (served === total) return `${total === 1 ? '' : 'all '}${formatCount(total, 'request')} served`;
  return `${percentage(Math.floor((served * 1000) / total) / 1000)} of ${formatCount(total, 'request')} served`;
}

/** Formats the median and the p99. With fewer than 100 samples, the p99 is labelled as the maximum. */
function formatLatency({ served, p50, p99 }: ServedOperations): string | null {
  if (p50 === undefined || p99 === undefined) return null;
  if (served === 1) return durationOfMicros(p50);
  return `p50 ${durationOfMicros(p50)}, ${served < 100 ? 'max' : 'p99'} ${durationOfMicros(p99)}`;
}

function formatLatencies({ reads, writes, ...all }: ServiceLevel): string[] {
  const [read, write] = [reads, writes].map((each) => (each === undefined ? null : formatLatency(each)));
  if (read && write) return [`read latency ${read}; write ${write}`];
  const latency = formatLatency(all);
  return latency === null ? [] : [`latency ${latency}`];
}

function formatOutages({ all, longest }: NonNullable<ServiceLevel['outages']>): string {
  const worst = `${durationOfMicros(longest.length)} from ${minuteAndSecond(longest.from)}`;
  if (all.length === 1) return `1 outage, ${worst}`;
  const total: Micros = all.reduce((sum, { length }) => sum + length, 0);
  return `${count(all.length)} outages, ${durationOfMicros(total)} in total, longest ${worst}`;
}
