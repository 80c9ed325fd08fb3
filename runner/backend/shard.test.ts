import { expect, it } from 'vitest';
import { parseShardNumber, seedsOf, shardValue } from './shard.ts';

it('parses shards from 1/1 to 1000/1000', () => {
  expect(['1/1', ' 3 / 16 ', '1000/1000'].map((text) => parseShardNumber('SHARD', text))).toEqual([
    { number: 1, of: 1 },
    { number: 3, of: 16 },
    { number: 1000, of: 1000 },
  ]);
  for (const text of ['0/1', '2/1', '1/1001', 'x1/2', '1/2x', '1x/2', '1/x2', '1'])
    expect(() => parseShardNumber('SHARD', text)).toThrow('SHARD takes a shard');
});

it('gives each seed to one shard, and each shard a seed', () => {
  expect([1, 2, 3].map((number) => seedsOf(shardValue(`${number}/3`, 11, 20)))).toEqual([
    { from: 11, to: 13 },
    { from: 14, to: 16 },
    { from: 17, to: 20 },
  ]);
  expect(seedsOf(shardValue('10/10', 11, 20))).toEqual({ from: 20, to: 20 });
  expect(() => shardValue('1/11', 11, 20)).toThrow('more shards than there are seeds: 10');
});
