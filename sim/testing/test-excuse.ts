import { describe, expect, it } from 'vitest';
import type { Excuse } from '../checks/property/excuse.ts';
import type { RunResult } from '../world/spec/run-spec.ts';

/** The causes that a run has excused, and the failure that it has reported, if any. */
type Outcome =
  | Pick<RunResult, 'properties' | 'violation'>
  | { readonly causes: readonly string[]; readonly violation: unknown };

interface Runs {
  /** A run in which only the excuse's cause is present. */
  readonly alone: () => Outcome | Promise<Outcome>;
  /** A run with the same cause, and an independent bug. */
  readonly withBug: () => Outcome | Promise<Outcome>;
}

/** Declares the two tests that every excuse needs. */
export function testExcuse(excuse: Excuse, { alone, withBug }: Runs): void {
  describe(`${excuse.effect} ${excuse.cause}`, () => {
    it('applies to its cause alone', async () => {
      const outcome = await alone();
      expect(outcome.violation).toBeNull();
      expect(causesOf(outcome)).toContain(excuse.cause);
    });

    it('does not hide a real bug beside it', async () => {
      const { violation } = await withBug();
      expect(violation).toBeTruthy();
    });
  });
}

function causesOf(outcome: Outcome): readonly string[] {
  if ('causes' in outcome) return outcome.causes;
  return outcome.properties.flatMap(({ excused = [] }) => excused.map(({ cause }) => cause));
}
