import assert from 'node:assert/strict';

/**
 * Returns every n-th item, starting with the i-th. Throws if the shard is empty, because a task without work
 * would pass.
 *
 * @template T
 * @param {readonly T[]} items
 * @param {string} shard `i/n`
 */
export function shardOf(items, shard) {
  const [index, count = 0] = shard.split('/').map(Number);
  const part = items.filter((_, at) => (at % count) + 1 === index);
  assert.notEqual(part.length, 0, `shard ${shard} of ${items.length} items is empty`);
  return part;
}
