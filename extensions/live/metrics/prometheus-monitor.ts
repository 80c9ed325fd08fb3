import { Counter, Gauge, Histogram, Registry, collectDefaultMetrics } from 'prom-client';
import type { RefusalReason } from '../listeners/refusal-log.ts';
import type { ControllerMonitor, NodeRelease, NodeStatus } from './controller-monitor.ts';

/** The Prometheus gauges for a controller's status, each with its name, help text and value. */
const GAUGES: readonly (readonly [name: string, help: string, value: (status: NodeStatus) => number])[] = [
  ['lockstep_raft_term', 'Current term', ({ term }) => term],
  ['lockstep_raft_is_leader', '1 if this controller leads', ({ isLeader }) => Number(isLeader)],
  ['lockstep_raft_has_leader', '1 if this controller knows a leader', ({ hasLeader }) => Number(hasLeader)],
  ['lockstep_raft_commit_index', 'Index of the last committed entry', ({ commitIndex }) => commitIndex],
  ['lockstep_raft_applied_index', 'Index of the last applied entry', ({ appliedIndex }) => appliedIndex],
  ['lockstep_raft_log_entries', 'Entries in the log after the snapshot', ({ logEntries }) => logEntries],
  ['lockstep_raft_voters', 'Voters in the latest configuration', ({ voters }) => voters],
  ['lockstep_raft_learners', 'Learners in the latest configuration', ({ learners }) => learners],
  ['lockstep_connected_peers', 'Other controllers that this one is connected with', ({ peers }) => peers],
  [
    'lockstep_certificate_remaining_seconds',
    'Time until the certificate in use, or its authority, expires',
    ({ certificateSecondsLeft }) => certificateSecondsLeft,
  ],
];

/** The histogram buckets for durations, in seconds: from 0.1 ms to about 13 s. */
const SECONDS = Array.from({ length: 18 }, (_, power) => 0.0001 * 2 ** power);

/** Collects the metrics of a controller and of its process, and reports them in the Prometheus format. */
export class PrometheusMonitor implements ControllerMonitor {
  private readonly registry = new Registry();
  private readonly saves: Histogram;
  private readonly requests: Histogram<'method' | 'status'>;
  private readonly refusals: Counter<'listener' | 'reason'>;
  private releases: () => readonly NodeRelease[] = () => [];
  private status: () => NodeStatus | null = () => null;

  constructor() {
    const registers = [this.registry];
    collectDefaultMetrics({ register: this.registry });
    for (const [name, help, value] of GAUGES) {
      const gauge: Gauge = new Gauge({
        name,
        help,
        registers,
        collect: () => {
          const status = this.status();
          if (status !== null) gauge.set(value(status));
        },
      });
    }
    const releases: Gauge<'member' | 'release'> = new Gauge({
      name: 'lockstep_release_info',
      help: 'The release of Lockstep that this controller and each connected one runs; always 1',
      labelNames: ['member', 'release'],
      registers,
      collect: () => {
        releases.reset();
        for (const { id, release } of this.releases())
          releases.set({ member: id, release: release ?? 'unknown' }, 1);
      },
    });
    this.refusals = new Counter({
      name: 'lockstep_refused_connections_total',
      help: 'Connections that were refused, or closed because they were too slow or too many',
      labelNames: ['listener', 'reason'],
      registers,
    });
    this.saves = new Histogram({
      name: 'lockstep_save_duration_seconds',
      help: 'Time to write and sync the state',
      buckets: SECONDS,
      registers,
    });
    this.requests = new Histogram({
      name: 'lockstep_http_request_duration_seconds',
      help: 'Latency of HTTP requests',
      labelNames: ['method', 'status'],
      buckets: SECONDS,
      registers,
    });
  }

  watch(status: () => NodeStatus | null): void {
    this.status = status;
  }

  watchReleases(releases: () => readonly NodeRelease[]): void {
    this.releases = releases;
  }

  onRefusal(listener: 'ctrl' | 'web', reason: RefusalReason): void {
    this.refusals.inc({ listener, reason });
  }

  onSave(seconds: number): void {
    this.saves.observe(seconds);
  }

  onResponse(method: string, status: number, seconds: number): void {
    this.requests.observe({ method, status }, seconds);
  }

  async report(): Promise<{ type: string; text: string }> {
    return { type: this.registry.contentType, text: await this.registry.metrics() };
  }
}
