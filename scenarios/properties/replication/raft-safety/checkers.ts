import { ClockTrust } from '../../tracking/clock-trust.ts';
import type { ClusterContext, Reporter, View } from '../../cluster.ts';
import { VoteLedger } from './elections/vote-ledger.ts';
import { ClientGuarantees } from './clients/client-guarantees.ts';
import { CommittedLog } from './commitment/committed-log.ts';
import { Configurations } from './commitment/configurations.ts';
import { QuorumCounting } from './logs/quorum-counting.ts';
import { Durability } from './commitment/durability.ts';
import { KnownLeaders } from './elections/known-leaders.ts';
import { LeaseReads } from './leases/lease-reads.ts';
import { LeaseSoundness } from './leases/lease-sound.ts';
import { LogHistory } from './logs/log-history.ts';
import { LogRules } from './logs/logs.ts';
import { ReferenceStateMachine } from './replicas/reference-state-machine.ts';
import { Replicas } from './replicas/replicas.ts';
import { Replication } from './logs/replication.ts';
import { Resends } from './logs/resends.ts';
import { StepClock } from './step-clock.ts';
import { Voting } from './elections/voting.ts';
import { SafetyContext } from './safety-context.ts';

/** Creates and holds all checkers of Raft's safety properties, with the state that they share. */
export class Checkers {
  readonly safety: SafetyContext;
  readonly history: LogHistory;
  readonly committed: CommittedLog;
  readonly reference: ReferenceStateMachine;
  readonly votes: VoteLedger;
  readonly knownLeaders: KnownLeaders;
  readonly voting: Voting;
  readonly replication: Replication;
  readonly configurations: Configurations;
  readonly counting: QuorumCounting;
  readonly resends: Resends;
  readonly durability: Durability;
  readonly logs: LogRules;
  readonly trust: ClockTrust;
  readonly leases: LeaseSoundness;
  readonly stepClock: StepClock;
  readonly leaseReads: LeaseReads;
  readonly replicas: Replicas;
  readonly guarantees: ClientGuarantees;

  constructor(context: ClusterContext, view: View, report: Reporter) {
    const safety = new SafetyContext(view, report, context.isLaterCluster);
    this.safety = safety;
    this.history = new LogHistory(safety);
    this.committed = new CommittedLog(safety, this.history);
    this.reference = new ReferenceStateMachine(context.options.maxSessions);
    this.votes = new VoteLedger(safety);
    this.knownLeaders = new KnownLeaders(safety);
    this.voting = new Voting(safety, context.options.heartbeatTimeout);
    this.replication = new Replication(safety);
    this.configurations = new Configurations(safety, this.committed);
    this.counting = new QuorumCounting(safety);
    this.resends = new Resends(safety, context.options);
    this.durability = new Durability(safety, this.committed, this.votes, this.voting);
    this.logs = new LogRules(safety, this.committed);
    this.trust = ClockTrust.of(context, view);
    this.leases = new LeaseSoundness(safety, this.committed, this.trust);
    this.stepClock = new StepClock(view);
    this.leaseReads = new LeaseReads(safety, this.stepClock);
    this.replicas = new Replicas(safety, this.committed, this.reference);
    const byLease = context.options.reads === 'lease';
    this.guarantees = new ClientGuarantees(safety, this.committed, this.reference, this.trust, byLease);
  }
}
