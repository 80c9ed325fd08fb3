import { readFileSync, readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runScenarioText } from '../regressions/testing/run-scenario-text.ts';
import { prepare } from '../system/prepare.ts';

const FOLDER = new URL('.', import.meta.url);
const files = readdirSync(FOLDER).filter((name) => name.endsWith('.yaml'));

/** Each file names the property that once reported it as a failure, and the command that runs it. */
describe('correct behaviour that once caused a false alarm', () => {
  it.each(files)(
    'the scenario %s passes, and exercises the property that once reported it wrongly',
    (name) => {
      const text = readFileSync(new URL(name, FOLDER), 'utf8');
      const [, property] = /^properties: \[([a-z0-9-]+)\]$/m.exec(text) ?? [];
      const [, command, seed] = /^# npm run sim -- --scenario (\S+) --seed (\d+)$/m.exec(text) ?? [];
      expect(command).toBe(`./scenarios/false-alarms/${name}`);
      const result = runScenarioText(
        name,
        text.replace(/^properties: .*$/m, 'properties: all'),
        Number(seed),
        prepare,
      );
      expect(result.violation).toBeNull();
      expect(result.properties.find(({ id }) => id === property)?.status).toBe('held');
    },
  );
});
