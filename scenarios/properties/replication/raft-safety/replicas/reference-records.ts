import type {
  BoundCommand,
  StatusAudit,
  StatusCommand,
  StatusRecord,
} from '../../../../../core/controller/index.ts';
import type { StateMachine } from '../../../cluster.ts';

/** The incarnation and the address under which a member's node is bound. */
interface Binding {
  readonly incarnation: number;
  readonly address: string;
}

/** The result of applying a status command. */
interface StatusOutcome {
  readonly kind: 'status';
  readonly changed: boolean;
}

/**
 * The monitor's own implementation of the status records (`ClusterState`) and their audit log, written
 * independently of the core. A command that repeats the current status changes nothing, and every change gets
 * one audit record with the previous status.
 */
export class ReferenceRecords {
  /** `status` and `bound` are indexed by node. */
  readonly status: (StatusRecord | undefined)[] = [];
  readonly bound: (Binding | undefined)[] = [];
  /** The number of status changes so far. Of their audit records, only `latest` is kept. */
  audited = 0;
  latest: StatusAudit | undefined;

  /** Initializes the records from the state on the prepared disks. */
  begin(state: StateMachine): void {
    this.status.length = 0;
    for (const record of state.status) this.status.push(record);
    this.bound.length = 0;
    for (const each of state.bound) this.bound.push(each);
    this.audited = state.audited;
    this.latest = state.audit.at(-1);
  }

  /** Applies the next committed status command. */
  apply(command: StatusCommand): StatusOutcome {
    const known = this.status[command.node];
    const isSame = known !== undefined && known.incarnation === command.incarnation;
    if (isSame && known.online === command.online) return { kind: 'status', changed: false };
    while (this.status.length < command.node) this.status.push(undefined);
    this.status[command.node] = { online: command.online, incarnation: command.incarnation };
    this.audited += 1;
    this.latest = {
      number: this.audited,
      node: command.node,
      before: isSame ? (known.online ? 'online' : 'offline') : 'unknown',
      after: command.online ? 'online' : 'offline',
      cause: command.cause,
      evidenceAge: command.evidenceAge,
    };
    return { kind: 'status', changed: true };
  }

  /** Applies a command that records a member's binding. Repeating it changes nothing. */
  bind({ node, incarnation, address }: BoundCommand): { readonly kind: 'bound'; readonly changed: boolean } {
    const known = this.bound[node];
    if (known !== undefined && known.incarnation === incarnation && known.address === address) {
      return { kind: 'bound', changed: false };
    }
    while (this.bound.length < node) this.bound.push(undefined);
    this.bound[node] = { incarnation, address };
    return { kind: 'bound', changed: true };
  }

  /**
   * Returns a digest of the records and bindings; see {@link digestOfRecords} and {@link digestOfBound}.
   * `digestOfMachine` in reference-state-machine.ts must combine them in the same way.
   */
  digest(): number {
    const records = this.audited === 0 ? 0 : digestOfRecords(this.status, this.audited, this.latest);
    return (records + digestOfBound(this.bound)) | 0;
  }
}

/** Returns a 32-bit digest of the status records, the number of changes, and the latest audit record. */
export function digestOfRecords(
  status: readonly (StatusRecord | undefined)[],
  audited: number,
  latest: StatusAudit | undefined,
): number {
  let digest = mix(0x3ad8025f, audited);
  for (let node = 0; node < status.length; node += 1) {
    const record = status[node];
    digest = mix(digest, record === undefined ? -1 : record.incarnation * 2 + (record.online ? 1 : 0));
  }
  if (latest === undefined) return digest;
  digest = mix(mix(mix(digest, latest.number), latest.node), latest.evidenceAge);
  return mix(
    digest,
    STATUSES.indexOf(latest.before) * 32 + STATUSES.indexOf(latest.after) * 8 + CAUSES.indexOf(latest.cause),
  );
}

/** Returns a 32-bit digest of the members' bindings, or 0 if there are none. */
export function digestOfBound(bound: readonly (Binding | undefined)[]): number {
  let digest = 0;
  for (let node = 0; node < bound.length; node += 1) {
    const each = bound[node];
    if (each === undefined) continue;
    let text = mix(mix(0x4f1bbcdc, node), each.incarnation);
    for (let i = 0; i < each.address.length; i += 1) text = mix(text, each.address.charCodeAt(i));
    digest = (digest + text) | 0;
  }
  return digest;
}

const STATUSES: readonly string[] = ['unknown', 'online', 'offline'];
const CAUSES: readonly string[] = ['observed', 'elected', 'sync', 'repair'];

/** Mixes one integer into a digest. */
export function mix(digest: number, value: number): number {
  const mixed = Math.imul(Math.imul(digest, 0x01000193) ^ value, 0x2c1b3c6d);
  return mixed ^ (mixed >>> 15);
}
