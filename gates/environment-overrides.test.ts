import { describe, expect, it } from 'vitest';
import { drawingSeed, readOverrides } from './environment-overrides.ts';

const four = (): number => 4;

describe("the environment's overrides for gates", () => {
  it('are absent by default, and for an empty variable', () => {
    const nothing = { replay: null, seed: null, runs: null, shard: null };
    expect(readOverrides({}, four)).toEqual(nothing);
    const empty = { LOCKSTEP_REPLAY: '', LOCKSTEP_GATE_SEED: '', LOCKSTEP_GATE_RUNS: '', LOCKSTEP_SHARD: '' };
    expect(readOverrides(empty, four)).toEqual(nothing);
  });

  it('can set a trace, any seed or a random one, a number of runs, and a shard', () => {
    const said = { LOCKSTEP_REPLAY: 'a.jsonl', LOCKSTEP_GATE_SEED: 'e007d25', LOCKSTEP_GATE_RUNS: '10000' };
    expect(readOverrides({ ...said, LOCKSTEP_SHARD: '3/16' }, four)).toEqual({
      replay: 'a.jsonl',
      seed: 'e007d25',
      runs: 10_000,
      shard: { number: 3, of: 16 },
    });
    expect(readOverrides({ LOCKSTEP_GATE_SEED: 'random' }, four).seed).toBe('4');
  });

  it('keep their random seed, so that a retry of a gate that has failed fails again', () => {
    const environment = { LOCKSTEP_GATE_SEED: 'random' };
    expect(readOverrides(environment).seed).toBe(readOverrides(environment).seed);
  });

  it.each(['0', '-1', '1.5', 'many', '1e3', '9999999999'])('reject %s as a number of runs', (runs) => {
    expect(() => readOverrides({ LOCKSTEP_GATE_RUNS: runs }, four)).toThrow(
      `LOCKSTEP_GATE_RUNS must be a whole number of at least 1, found '${runs}'`,
    );
  });

  it.each(['0/16', '17/16', '3', '3/0', 'a/b', '3/1001'])('reject %s as a shard', (shard) => {
    expect(() => readOverrides({ LOCKSTEP_SHARD: shard }, four)).toThrow(
      `LOCKSTEP_SHARD takes a shard and the number of shards, such as 3/16, from 1/1 to 1000/1000, not '${shard}'`,
    );
  });

  it('reject shards together with a random seed, which would differ between machines', () => {
    const environment = { LOCKSTEP_SHARD: '3/16', LOCKSTEP_GATE_SEED: 'random' };
    expect(() => readOverrides(environment, four)).toThrow('gives each shard of LOCKSTEP_SHARD other seeds');
  });
});

it('two gates generate different values from the same seed', () => {
  expect(drawingSeed('a', '0')).not.toBe(drawingSeed('b', '0'));
  expect(drawingSeed('a', '0')).not.toBe(drawingSeed('a', '1'));
});
