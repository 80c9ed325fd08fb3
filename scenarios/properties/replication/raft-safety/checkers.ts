import { ClientGuarantees } from './clients/client-guarantees.ts';
import { Configurations } from './commitment/configurations.ts';
import { Durability } from './commitment/durability.ts';
import { KnownLeaders } from './elections/known-leaders.ts';
import { VoteLedger } from './elections/vote-ledger.ts';
import { Voting } from './elections/voting.ts';
import { LeaseReads } from './leases/lease-reads.ts';
import { LeaseSoundness } from './leases/lease-sound.ts';
import { LogRules } from './logs/logs.ts';
import { QuorumCounting } from './logs/quorum-counting.ts';
import { Replication } from './logs/replication.ts';
import { Resends } from './logs/resends.ts';
import { Replicas } from './replicas/replicas.ts';
import { SafetyModel } from './safety-checker.ts';

/** All checkers of Raft's safety properties, with the model that they share. */
export class Checkers extends SafetyModel {
  readonly votes = new VoteLedger(this);
  readonly knownLeaders = new KnownLeaders(this);
  readonly voting = new Voting(this);
  readonly replication = new Replication(this);
  readonly configurations = new Configurations(this);
  readonly counting = new QuorumCounting(this);
  readonly resends = new Resends(this);
  readonly durability = new Durability(this);
  readonly logs = new LogRules(this);
  readonly leases = new LeaseSoundness(this);
  readonly leaseReads = new LeaseReads(this);
  readonly replicas = new Replicas(this);
  readonly guarantees = new ClientGuarantees(this);
}
