import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { SECOND } from '../../../sim/index.ts';
import { HAPROXY } from '../../nodes/balancer/testing/haproxy.ts';
import { readHaproxy } from './read-haproxy.ts';
import { ENVIRONMENT, haproxyFile } from './testing/generated-files.ts';
import { observeBackends } from './testing/observed-backends.ts';

/**
 * Returns what the real HAProxy must do with a file, according to the reader. The mocks respond alike to an unknown path,
 * which `passesUnknown` or not.
 */
function predicted(text: string, passesUnknown: boolean) {
  const reading = readHaproxy(text, ENVIRONMENT);
  if (!('value' in reading)) return reading;
  const { passes: read, stated } = reading.value;
  const passes = read === 'unknown' && passesUnknown ? 'all' : read;
  const {
    inter = 2 * SECOND,
    downinter = inter,
    fall = 3,
    rise = 2,
    mode = 'tcp',
    balance = 'roundrobin',
  } = stated;
  const server = (isUp: boolean) => ({
    passes: isUp,
    interval: (isUp ? inter : downinter) / SECOND,
    fall,
    rise,
  });
  return {
    mode,
    balance,
    leader: server(passes === 'leader' || passes === 'all'),
    follower: server(passes === 'followers' || passes === 'all'),
  };
}

it.each([1, 2, 3, 4, 5])(
  'the real HAProxy checks servers as the reader says, in 20 generated files (seed %i)',
  async (seed) => {
    const texts = await fc.sample(haproxyFile, { seed, numRuns: 20 });
    const observed = await observeBackends(texts);
    for (const [at, text] of texts.entries())
      expect.soft(predicted(text, observed[at].leader.passes), text).toEqual(observed[at]);
  },
);

it('the reader accepts a time if and only if the real HAProxy does, or names its own limit', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-haproxy-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const time = fc
    .tuple(
      fc.constantFrom('', '0', '1', '25', '007', '500', '2147483648', '1.5', '-1', '1,000', '1e3'),
      fc.constantFrom(
        '',
        'us',
        'ms',
        's',
        'm',
        'h',
        'd',
        'S',
        'u',
        'sec',
        'min',
        'm30s',
        'x',
        '"',
        "''",
        '#s',
      ),
    )
    .map((parts) => parts.join(''));
  const directive = fc.constantFrom('default-server inter', 'default-server fastinter', 'timeout check');
  await fc.assert(
    fc.property(directive, time, (name, value) => {
      const text = `listen ctrl\n bind ${folder}/in\n ${name} ${value}\n server ctrl1 ${folder}/out check\n`;
      writeFileSync(join(folder, 'haproxy.cfg'), text);
      const { status } = spawnSync(HAPROXY, ['-c', '-f', join(folder, 'haproxy.cfg')]);
      const reading = readHaproxy(text);
      const isBeyondLimit =
        'mistakes' in reading && /limit of the simulation/.test(reading.mistakes[0].message);
      if (!isBeyondLimit) expect('value' in reading).toBe(status === 0);
    }),
    { seed: 1, numRuns: 200 },
  );
});
