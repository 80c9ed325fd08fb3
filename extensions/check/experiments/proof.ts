import type { DefinedSystem } from '../../../sim/index.ts';
import type { Snapshot } from './flow/step.ts';
import type { Probe } from './probes/probe.ts';
import type { CheckFinding, FindingKind } from './verdict/finding.ts';

/** The second argument of `experiment`, as JSON. Users commit it, so its format has a version. */
export interface ExperimentData {
  readonly version: 1 | 2;
  /** The kind of finding that fails the run. */
  readonly finds: FindingKind;
  /** For a violation: the id of the property. */
  readonly property?: string;
  /** The time of day at the start of the run, in milliseconds since 1970. */
  readonly startsAt?: number;
  /** The variables that the recorded tests have set for the service. */
  readonly variables?: Readonly<Record<string, string>>;
  readonly probe: Omit<Probe, 'state'> & { readonly state: StoredState };
}

/** The tables by node and name. Each is JSON, or else the text of that JSON, as all are in version 1. */
export type StoredState = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

function mapTables<From, To>(
  state: Readonly<Record<string, Readonly<Record<string, From>>>>,
  map: (table: From) => To,
): Record<string, Record<string, To>> {
  return Object.fromEntries(
    Object.entries(state).map(([node, tables]) => [
      node,
      Object.fromEntries(Object.entries(tables).map(([name, table]) => [name, map(table)])),
    ]),
  );
}

/** Makes a snapshot readable. A table stays a text if a literal in a module would not give exactly that text back. */
export function storedState(snapshot: Snapshot): StoredState {
  return mapTables(snapshot, (text) => {
    const rows: unknown = JSON.parse(text);
    return JSON.stringify(rows) === text && !text.includes('"__proto__"') ? rows : text;
  });
}

/** The inverse of {@link storedState}. */
export function snapshotOfStored(state: StoredState): Snapshot {
  return mapTables(state, (table) => (typeof table === 'string' ? table : JSON.stringify(table)));
}

/**
 * The finding of the last run of each system that `experiment` has created. It has the source lines that the
 * trace lacks.
 */
export const proofs = new WeakMap<DefinedSystem, CheckFinding | null>();
