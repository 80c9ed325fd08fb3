import type { Configuration } from '../../../core/raft/index.ts';
import type { ClockFormat, Micros } from '../../../sim/index.ts';

/** The text for a field that is not set, which states represent as -1, 0 or null. */
export const NONE = 'none';

/** Ids with more digits than this are abbreviated. */
const ID_DIGITS = 5;

/** Formats an incarnation, a ticket, or the id of a cluster or a join. The last digits suffice to tell two apart. */
export function formatId(id: number): string {
  const digits = String(id);
  return digits.length > ID_DIGITS ? `…${digits.slice(-ID_DIGITS)}` : digits;
}

/** Formats the id of a cluster, which is 0 for none. */
export function formatCluster(cluster: number): string {
  return cluster === 0 ? NONE : formatId(cluster);
}

/** Formats a reading of a node's clock, which is negative or infinite if it is not set. */
export function formatTime(local: Micros, time: ClockFormat): string {
  return local < 0 || local === Infinity ? NONE : time(local);
}

/** Formats a flag. */
export function formatFlag(flag: boolean): string {
  return flag ? 'yes' : 'no';
}

/** Joins items with commas. */
export function formatItems(items: readonly string[]): string {
  return items.length === 0 ? NONE : items.join(', ');
}

/** Formats the nodes that states and messages refer to by index. */
export class NodeNames {
  private readonly names: readonly string[];

  constructor(names: readonly string[]) {
    this.names = names;
  }

  /** Returns the name of a node, or `none` for a negative index. */
  of(id: number): string {
    return id < 0 ? NONE : (this.names[id] ?? `node ${id}`);
  }

  list(ids: readonly number[]): string {
    return ids.length === 0 ? NONE : ids.map((id) => this.of(id)).join(' ');
  }

  /** Formats the members of a configuration, with the suffrage of those that do not vote. */
  members({ members }: Pick<Configuration, 'members'>): string {
    const listed = members.map(({ id, suffrage }) =>
      suffrage === 'voter' ? this.of(id) : `${this.of(id)} (${suffrage})`,
    );
    return listed.length === 0 ? NONE : listed.join(' ');
  }

  /** Formats a list of statuses by node: `ctrl1 ctrl3 online, ctrl2 offline`. Undefined entries are skipped. */
  statuses(online: readonly (boolean | undefined)[]): string {
    const group = (status: boolean): readonly string[] => {
      const ids = online.flatMap((each, id) => (each === status ? [id] : []));
      return ids.length === 0 ? [] : [`${this.list(ids)} ${status ? 'online' : 'offline'}`];
    };
    return formatItems([...group(true), ...group(false)]);
  }
}
