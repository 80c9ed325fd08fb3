import type { NodeIndex, PropertyWithWorkload } from '../../../../sim/index.ts';
import { expectKnown } from '../../runtime/program.ts';
import { assertionNote } from '../../node/assert/assertion-notes.ts';
import { repeatedRequest } from './repeated-request.ts';
import type { Ask } from './request-template.ts';
import type { QuietOptions } from './timing.ts';

/** Options of {@link oneOwner}. */
export interface OneOwnerOptions extends Pick<QuietOptions, 'at'> {
  /** The request that acquires the lock, holds it for a while and releases it. Default: the system's own workload. */
  readonly ask?: Ask;
  /** The maximum number of simultaneous owners, as for a semaphore or a pool. Default: 1. */
  readonly atMost?: number;
}

/** The id of the property of {@link oneOwner}. */
export const ONE_OWNER = 'one-owner';

interface Owner {
  readonly name: string;
  readonly node: NodeIndex;
  readonly event: number;
}

/**
 * Mutual exclusion: no resource has two owners at a time. Assumes that programs call `owning(name)` from
 * `lockstep/assert` while they believe that they own it. An exited process owns nothing; a paused one still does.
 *
 * ```ts
 * properties: [oneOwner({ ask: 'work' })],
 * ```
 *
 * @throws {TypeError} if the options are invalid
 */
export function oneOwner(options: OneOwnerOptions = {}): PropertyWithWorkload {
  expectKnown('oneOwner', options, ['ask', 'at', 'atMost']);
  const { ask, at, atMost = 1 } = options;
  if (!Number.isInteger(atMost) || atMost < 1)
    throw new TypeError('oneOwner: atMost must be a whole number of at least 1');
  const allowed = atMost === 1 ? 'one owner' : `${atMost} owners`;
  return {
    name: ONE_OWNER,
    properties: [
      {
        id: ONE_OWNER,
        sentence: `Nothing has more than ${allowed} at a time, as programs report with owning() of lockstep/assert.`,
        precondition: 'a call of owning() in a program',
        requirements: [],
        kind: 'always',
      },
    ],
    ...(ask !== undefined && { workload: repeatedRequest('oneOwner: ask', ask, at) }),
    monitor(view, report) {
      /** The current owners, keyed by node and by the program's claim id. */
      const owners = new Map<string, Owner>();
      return {
        onNote(node, observed) {
          const note = assertionNote(observed);
          if (note?.kind === 'owns-no-more') owners.delete(`${node} ${note.id}`);
          if (note?.kind !== 'owns') return;
          report.exercise(ONE_OWNER);
          const { name } = note;
          const others = [...owners.values()].filter((other) => other.name === name);
          owners.set(`${node} ${note.id}`, { name, node, event: view.events });
          if (others.length < atMost) return;
          const nodes = [...others.map((other) => other.node), node];
          report.violate(ONE_OWNER, {
            node,
            others: [...new Set(nodes)].filter((other) => other !== node),
            message: `Something has more than ${allowed}.`,
            expected: `at most ${allowed} of ${name}`,
            seen: `${nodes.length} owners, at ${[...new Set(nodes)].map((each) => view.name(each)).join(' and ')}`,
            subject: [name],
            evidence: others.map(({ event }) => event),
          });
        },
        onStop(node) {
          for (const [claim, owner] of owners) if (owner.node === node) owners.delete(claim);
        },
      };
    },
  };
}
