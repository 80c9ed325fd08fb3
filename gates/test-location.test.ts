import { describe, expect, it } from 'vitest';
import { locationOf, thisTest, timeLeft } from './current-test.ts';
import { commandOf } from './test-location.ts';

describe('the test location of a gate', () => {
  it('is the currently running test', () => {
    expect(thisTest()).toEqual({
      test: 'the test location of a gate > is the currently running test',
      file: 'gates/test-location.test.ts',
    });
  });

  describe.concurrent('in a concurrent suite', () => {
    it.for(['first', 'second'])('is the %s', async (name, { task }) => {
      await Promise.resolve();
      expect(locationOf(task)).toMatchObject({
        test: `the test location of a gate > in a concurrent suite > is the ${name}`,
        file: 'gates/test-location.test.ts',
      });
    });
  });

  it('reports the time left if the test has a timeout', { timeout: 500_000 }, () => {
    expect(timeLeft()).toBeGreaterThan(0);
    expect(timeLeft()).toBeLessThanOrEqual(500_000);
  });

  it('reports no time limit if the test has no timeout', { timeout: 0 }, () => {
    expect(timeLeft()).toBeNull();
  });

  it('gives a command that runs only this test, whatever characters its name has', () => {
    const name = "a (b) > isn't 100 % [c|d]*";
    const command = commandOf({ test: name, file: 'a b.test.ts' }, { LOCKSTEP_REPLAY: 'x y' });
    expect(command).toBe(
      `LOCKSTEP_REPLAY='x y' npx vitest run 'a b.test.ts' -t 'a \\(b\\).+isn'\\''t 100 % \\[c\\|d\\]\\*'`,
    );
    const [, pattern = ''] = /-t '(.*)'$/.exec(command) ?? [];
    expect(new RegExp(pattern.replaceAll(`'\\''`, "'")).test(name.replace(' > ', ' '))).toBe(true);
  });
});
