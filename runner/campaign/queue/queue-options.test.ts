import { expect, it } from 'vitest';
import { FakeBackend } from '../../../cli/testing/fake-backend.ts';
import { Sandbox } from '../../../cli/testing/sandbox.ts';
import { readArguments } from '../../../cli/testing/read-arguments.ts';

const SECRET = 'pa55word';
const QUEUE = `redis://user:${SECRET}@host.example:6379/2`;

const requestOf = (...argv: string[]): unknown => {
  const reading = readArguments(argv, { version: '0', colours: false });
  return reading.kind === 'request' ? reading.request : null;
};

it.each([
  ['campaign', '--seeds', '1..9', '--queue', QUEUE],
  ['--seeds', '1..9', '--queue', QUEUE],
  ['worker', '--queue', QUEUE],
])('parses the address of a queue, and shows it without its password: %s', (...argv) => {
  expect(requestOf(...argv)).toMatchObject({
    command: argv[0] === 'worker' ? 'worker' : 'campaign',
    queue: { url: QUEUE, shown: 'redis://host.example:6379/2', engine: 'redis' },
  });
});

it.each([
  [['worker'], 'worker needs --queue'],
  [['worker', '--queue', QUEUE, '--seeds', '1..9'], '--seeds cannot be used with worker'],
  [['--queue', QUEUE], '--queue needs --seeds'],
  [['--queue', QUEUE, '--seeds', '1..9', '--for', '1m'], '--queue cannot be used with --for'],
  [['--queue', QUEUE, '--seeds', '1..9', '--until-reached'], '--queue cannot be used with --until-reached'],
  [['--queue', QUEUE, '--seeds', '1..9', '--shard', '1/2'], '--queue cannot be used with --shard'],
  [['--queue', QUEUE, '--seeds', '1..9', '--jobs', '2'], 'pass it to the workers'],
  [['--queue', `amqp://:${SECRET}@host`, '--seeds', '1..9'], 'such as redis://localhost:6379'],
  [['--queue', `redis:${SECRET}`, '--seeds', '1..9'], 'such as redis://localhost:6379'],
  [[`--queu=${QUEUE}`, '--seeds', '1..9'], 'unknown option'],
  [[QUEUE], "unknown command 'redis://host.example:6379/2'"],
  [['campaign'], 'campaign needs --seeds'],
])('rejects invalid queue options without showing a password: %j', async (argv, message) => {
  const sandbox = new Sandbox();
  expect(await sandbox.run(new FakeBackend(), ...argv)).toBe(2);
  expect(sandbox.stderr).toContain(message);
  expect(sandbox.stderr).not.toContain(SECRET);
  sandbox.remove();
});
