import { expect, it } from 'vitest';
import { isRecordedConfiguration } from './recorded-trace.ts';
import { isScriptConfiguration } from './script-trace.ts';
import { isTestConfiguration, testOnlyError } from './trace-of-test.ts';

const GATE = { system: 'gate', drawn: 1 } as const;

it("tells a test's trace from those of recordings and scripts, and from malformed ones", () => {
  const valid = [GATE, { ...GATE, system: 'recording' }, { system: 'script' }];
  const all: unknown[] = [...valid, null, 'gate', { drawn: 1 }, { system: 'gate' }];
  expect(
    [isTestConfiguration, isRecordedConfiguration, isScriptConfiguration].map((matches) =>
      all.filter((each) => matches(each)),
    ),
  ).toEqual(valid.map((each) => [each]));
});

it("names the test's command, or vitest for an older trace", () => {
  expect(
    [{ ...GATE, command: 'npm test' }, GATE].flatMap((each) => testOnlyError(each, 'a.jsonl').notes),
  ).toEqual(
    ['npm test', 'npx vitest run'].map((command) => `Replay it with: LOCKSTEP_REPLAY=a.jsonl ${command}`),
  );
});
