import type { NodeIndex, ProcessTypes, PropertyFamily } from '../../../sim/index.ts';
import { readableLine } from '../runtime/labels/log-lines.ts';
import type { LogNote } from '../runtime/labels/log-lines.ts';
import type { EndNote } from '../runtime/termination.ts';

const ID = 'migration-succeeds';
const SENTENCE = 'A migration succeeds after the faults end, even if it was interrupted before.';

/**
 * The number of failed attempts after recovery that violates the property. The first attempt may have begun
 * during a fault, and the second may find the database still starting.
 */
const ATTEMPTS = 3;

/**
 * The property that a migration eventually succeeds once the faults have ended. A migration that always fails
 * blocks the deployment, so its later steps would never be tested.
 */
export const migrationSucceeds: PropertyFamily<ProcessTypes> = {
  name: ID,
  properties: [{ id: ID, sentence: SENTENCE, requirements: [], kind: 'eventually' }],
  monitor(view, report) {
    const failures = new Map<NodeIndex, number>();
    const logged = new Map<NodeIndex, string>();
    return {
      onNote(node, observed) {
        const state = view.version?.(node);
        if (state !== 'migrating' && state !== 'migrated') return;
        const note = observed as LogNote | EndNote | null;
        if (note?.kind === 'log' && note.level === 'error') logged.set(node, note.text);
        if (note?.kind !== 'end' || note.signal !== null) return;
        report.exercise(ID);
        const errorText = note.error?.message ?? logged.get(node) ?? `exit code ${note.exitCode}`;
        logged.delete(node);
        if (note.exitCode === 0 || view.now < view.recoveryFrom) return;
        failures.set(node, (failures.get(node) ?? 0) + 1);
        if (failures.get(node) !== ATTEMPTS) return;
        const [error = ''] = readableLine(errorText).split('\n', 1);
        const message = `${view.name(node)} fails repeatedly: ${error}`;
        report.violate(ID, { node, message, expected: SENTENCE, seen: message });
      },
    };
  },
};
