import type { FailoverSample } from './live-failovers.ts';
import type { WaitSummary } from './wait-summary.ts';

const FAULTS = { kill: 'killed', stop: 'stopped' } as const;

/** Formats the failover samples as a text table. */
export function failoverTable(samples: readonly FailoverSample[]): string {
  const rows = samples.map(({ fault, mode, live, simulated }) =>
    [FAULTS[fault].padEnd(9), mode.padEnd(6), cells(live), '   ', cells(simulated)].join(''),
  );
  const columns = ['median', 'p90', 'most'].map((name) => name.padStart(8)).join('');
  return [
    `Seconds without service, as clients of HAProxy see it, ${samples[0]?.times ?? 0} times each`,
    `               ${'live'.padEnd(24)}   simulated`,
    `leader   mode  ${columns}   ${columns}`,
    ...rows,
  ].join('\n');
}

function cells({ median, p90, most }: WaitSummary): string {
  return [median, p90, most].map((ms) => (ms / 1000).toFixed(2).padStart(8)).join('');
}
