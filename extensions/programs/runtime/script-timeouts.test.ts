import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { forgetTimedScripts, isScriptTimingOut, runTimedScript } from './script-timeouts.ts';

const HOUR_MS = 3_600_000;

it('reports a timeout that is near, of the innermost script or of one around it', () => {
  expect(runTimedScript(HOUR_MS, isScriptTimingOut)).toBe(false);
  expect(runTimedScript(10, isScriptTimingOut)).toBe(true);
  expect(runTimedScript(10, () => runTimedScript(HOUR_MS, isScriptTimingOut))).toBe(true);
  expect(isScriptTimingOut()).toBe(false);
});

it('forgets an inner script when the timeout of the outer one discards its stack', () => {
  const inner = () => runTimedScript(10, (): unknown => runInNewContext('for (;;);'));
  const outer = (): unknown => runInNewContext('inner()', { inner }, { timeout: 200 });
  expect(() => runTimedScript(200, outer)).toThrow('timed out');
  expect(isScriptTimingOut()).toBe(false);
});

it('forgets the scripts of a stack that the watchdog discards', () => {
  const afterDiscard = runTimedScript(10, () => {
    forgetTimedScripts();
    return isScriptTimingOut();
  });
  expect(afterDiscard).toBe(false);
});
