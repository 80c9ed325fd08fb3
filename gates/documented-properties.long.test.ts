import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { documentedProperties, gate } from './index.ts';

const directory = mkdtempSync(join(tmpdir(), 'lockstep-documented-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
afterEach(() => vi.restoreAllMocks());

function configOf(text: string): string {
  writeFileSync(join(directory, 'ctrl.yaml'), text);
  return join(directory, 'ctrl.yaml');
}

describe("the gate for the documented properties, with a user's configuration", { timeout: 0 }, () => {
  it('makes its runs long enough for the default threshold of the warning', () => {
    const { exercised } = gate(documentedProperties({ config: configOf('raft: { electionTimeout: 3s }') }));
    expect(exercised['warns-when-leaderless']).toBeGreaterThan(0);
  });

  it('checks status convergence with any timeout', () => {
    const config = configOf(
      'raft: { warnWhenLeaderlessFor: 10s }\ncontroller: { heartbeat: { base_timeout: 10s } }',
    );
    expect(gate(documentedProperties({ config })).exercised['converges-in-3s']).toBeGreaterThan(0);
  });

  it('refuses an invalid file', () => {
    expect(() => documentedProperties({ config: configOf('raft: { electionTimeout: soon }') })).toThrow(
      'electionTimeout',
    );
  });

  it.each([
    [{ nodes: 2 }, 'nodes must be'],
    [{ configuration: 'ctrl.yaml' }, "no option 'configuration'"],
  ])('refuses the options %j', (options, message) => {
    expect(() => documentedProperties(options)).toThrow(message);
  });
});
