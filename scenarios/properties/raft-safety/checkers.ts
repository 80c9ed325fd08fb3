import { ClockTrust } from '../clock-trust.ts';
import type { ClusterContext, Reporter, View } from '../cluster.ts';
import { Ballots } from './elections/ballots.ts';
import { ClientPromises } from './promises/client-promises.ts';
import { CommittedLog } from './commitment/committed-log.ts';
import { Configurations } from './commitment/configurations.ts';
import { Counting } from './logs/counting.ts';
import { Departures } from './commitment/departures.ts';
import { Durability } from './commitment/durability.ts';
import { KnownLeaders } from './elections/known-leaders.ts';
import { LeaseReads } from './leases/lease-reads.ts';
import { LeaseSound } from './leases/lease-sound.ts';
import { LogHistory } from './logs/log-history.ts';
import { Logs } from './logs/logs.ts';
import { ReferenceFold } from './replicas/reference-fold.ts';
import { Replicas } from './replicas/replicas.ts';
import { Replication } from './logs/replication.ts';
import { Resends } from './logs/resends.ts';
import { StepClock } from './step-clock.ts';
import { Voting } from './elections/voting.ts';
import { Watch } from './watch.ts';

/** The checkers of Raft's safety, and what they share. */
export class Checkers {
  readonly watch: Watch;
  readonly history: LogHistory;
  readonly committed: CommittedLog;
  readonly fold: ReferenceFold;
  readonly ballots: Ballots;
  readonly known: KnownLeaders;
  readonly voting: Voting;
  readonly replication: Replication;
  readonly configurations: Configurations;
  readonly counting: Counting;
  readonly resends: Resends;
  readonly departures: Departures;
  readonly durability: Durability;
  readonly logs: Logs;
  readonly trust: ClockTrust;
  readonly leases: LeaseSound;
  readonly stepClock: StepClock;
  readonly leaseReads: LeaseReads;
  readonly replicas: Replicas;
  readonly promises: ClientPromises;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const watch = new Watch(view, report);
    this.watch = watch;
    this.history = new LogHistory(watch);
    this.committed = new CommittedLog(watch, this.history);
    this.fold = new ReferenceFold(context.options.maxSessions);
    this.ballots = new Ballots(watch);
    this.known = new KnownLeaders(watch);
    this.voting = new Voting(watch, context.options.heartbeatTimeout);
    this.replication = new Replication(watch);
    this.configurations = new Configurations(watch, this.committed);
    this.counting = new Counting(watch);
    this.resends = new Resends(watch, context.options);
    this.departures = new Departures(watch, context.options);
    this.durability = new Durability(watch, this.committed, this.ballots, this.voting);
    this.logs = new Logs(watch, this.committed);
    this.trust = ClockTrust.of(context, view);
    this.leases = new LeaseSound(watch, this.committed, this.trust);
    this.stepClock = new StepClock(view);
    this.leaseReads = new LeaseReads(watch, this.stepClock);
    this.replicas = new Replicas(watch, this.committed, this.fold);
    const byLease = context.options.reads === 'lease';
    this.promises = new ClientPromises(watch, this.committed, this.fold, this.trust, byLease);
  }
}
