import { expect, it } from 'vitest';
import { maskReplies } from './mask-replies.ts';

const bulk = (text: string, kind = '$') => `${kind}${text.length}\r\n${text}\r\n`;
const FACTS = [
  'os',
  'total_system_memory',
  'total_system_memory_human',
  'used_memory_rss_human',
  'rss_overhead_ratio',
  'mem_fragmentation_bytes',
  'allocator_active',
  'used_cpu_sys',
];
const info = (value: string) =>
  `# Server\r\n${FACTS.map((name) => `${name}:${value}\r\n`).join('')}chaos:7\r\n`;
const UNCHANGED = `*4\r\n$-1\r\n${bulk('')}:12\r\n${bulk(` ${info('12')}`)}`;

it.each([
  ['INFO', bulk(info('12')), bulk(info('0'))],
  ['INFO in RESP3', bulk(`txt:${info('12')}`, '='), bulk(`txt:${info('0')}`, '=')],
  ['the folder', bulk('os:/tmp/real/a'), bulk('os:/data/a')],
  ['a needless password', '-ERR AUTH <password> called without any password configured\r\n', '+OK\r\n'],
])('masks %s, and nothing around it', (_name, reply, masked) => {
  const mask = (text: string) => String(maskReplies(Buffer.from(text), '/tmp/real'));
  expect(mask(reply)).toEqual(masked);
  expect(mask(`${UNCHANGED}${reply}+OK`)).toBe(`${UNCHANGED}${masked}+OK`);
});
