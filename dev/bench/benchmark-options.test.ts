import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseOptions } from './benchmark-options.ts';

const DEFAULTS = {
  json: false,
  history: false,
  programs: false,
  ratios: false,
  pages: false,
  peers: false,
  etcd: false,
  bugs: false,
  scenario: 'swarm',
  mutant: null,
  failovers: false,
  live: false,
  largeState: false,
  overload: false,
  quick: false,
  rounds: 20,
};

describe('the options of the benchmark', () => {
  it('default to a full measurement that is printed as a table', () => {
    expect(parseOptions([])).toEqual({ kind: 'options', options: DEFAULTS });
  });

  it('select fewer rounds with --quick, unless --rounds is given', () => {
    expect(parseOptions(['--quick', '--json'])).toEqual({
      kind: 'options',
      options: { ...DEFAULTS, json: true, quick: true, rounds: 4 },
    });
    expect(parseOptions(['--quick', '--rounds', '5'])).toMatchObject({ options: { rounds: 5 } });
  });

  it('select the failover benchmark', () => {
    expect(parseOptions(['--failovers'])).toMatchObject({ options: { failovers: true, rounds: 50 } });
    expect(parseOptions(['--failovers', '--quick'])).toMatchObject({ options: { rounds: 10 } });
  });

  it('select the search for all known bugs, or for one', () => {
    expect(parseOptions(['--bugs'])).toMatchObject({ options: { bugs: true, mutant: null, rounds: 10 } });
    expect(parseOptions(['--bugs', '--mutant', 'no-noop', '--quick'])).toMatchObject({
      options: { bugs: true, mutant: 'no-noop', rounds: 2 },
    });
    expect(parseOptions(['--mutant', 'no-noop'])).toMatchObject({ kind: 'bad' });
  });

  it('accept only a number of rounds from 1 to 1000', async () => {
    await fc.assert(
      fc.property(fc.integer({ min: -10, max: 2000 }), (rounds) => {
        const parsed = parseOptions([`--rounds=${String(rounds)}`]);
        if (rounds >= 1 && rounds <= 1000) expect(parsed).toMatchObject({ options: { rounds } });
        else expect(parsed).toMatchObject({ kind: 'bad' });
      }),
      { seed: 1 },
    );
  });

  it.each([
    [['--rounds', '1e2'], '1e2'],
    [['--rounds', ''], "''"],
    [['--rounds'], 'argument missing'],
    [['--scenario', 'chaos'], 'goes with --bugs'],
    [['--bugs', '--scenario', 'calm'], 'swarm, chaos'],
    [['--quik'], '--quick'],
    [['fast'], 'argument'],
    [['--json=yes'], 'json'],
  ])('reject %j with a helpful message', (args, part) => {
    const parsed = parseOptions(args);
    expect(parsed.kind).toBe('bad');
    expect(parsed).toHaveProperty('message', expect.stringContaining(part));
  });

  it('include help, which names every option', () => {
    const parsed = parseOptions(['--help']);
    expect(parsed.kind).toBe('help');
    for (const option of ['--json', '--quick', '--rounds', '--help']) {
      expect(parsed).toHaveProperty('text', expect.stringContaining(option));
    }
  });
});
