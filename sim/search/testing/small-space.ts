import { missing } from '../../primitives/values/missing.ts';
import type { Process, ProcessTypes } from '../../primitives/process/process.ts';
import type { Need } from '../assumptions.ts';
import type { SearchBounds, SearchSubject, SearchedNode } from '../search-subject.ts';
import { StateSpace } from '../state-space.ts';
import type { Move, SystemState } from '../state-space.ts';

/** The parts in which a node differs from an idle member whose state is 0. */
export type NodeParts = Partial<SearchedNode & Process<ProcessTypes>>;

/** Returns a subject whose nodes are named a, b, c and so on. */
export function subjectOf(nodes: readonly NodeParts[], parts: Partial<SearchSubject> = {}): SearchSubject {
  return {
    nodes: nodes.map((node, at) => ({
      name: String.fromCharCode(97 + at),
      group: 'member',
      disk: { kind: 'blank' },
      autostart: true,
      requests: [],
      mayCrash: false,
      process: { timers: [], start: () => 0, step: (state) => state, ...node },
      ...node,
    })),
    invariants: [],
    faultModel: {},
    defaults: {},
    ...parts,
  };
}

/** Bounds that rule out only duplicates. */
export const NO_DUPLICATES = { requests: 'any', crashes: 'any', timers: 'any', duplicates: 0 } as const;

/** A state space without symmetry, whose moves a test names: `crash a`, `deliver b ping`, or `timer a !1` with a crash at save 1. */
export class SmallSpace extends StateSpace {
  constructor(subject: SearchSubject, bounds: SearchBounds = {}, needs: readonly Need[] = []) {
    super(subject, { ...NO_DUPLICATES, ...bounds }, { needs, unlike: null });
  }

  /** Takes the named moves. Returns them, the resulting state, and the sorted names of its moves. */
  follow(...names: readonly string[]): { state: SystemState; moves: Move[]; next: string[] } {
    let state = this.first;
    const moves = names.map((name) => {
      const move = this.moves(state).find((each) => nameOfMove(each) === name) ?? missing(name);
      state = this.after(state, move);
      return move;
    });
    return { state, moves, next: this.moves(state).map(nameOfMove).sort() };
  }
}

/** Returns the name of a move in a {@link SmallSpace}. */
export function nameOfMove({ stimulus: { kind, node, payload }, outcome: { crashAtSave } }: Move): string {
  return [
    kind,
    String.fromCharCode(97 + node),
    typeof payload === 'string' && payload,
    crashAtSave > 0 && `!${crashAtSave}`,
  ]
    .filter(Boolean)
    .join(' ');
}
