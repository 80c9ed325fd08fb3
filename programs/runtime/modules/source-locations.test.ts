import { join } from 'node:path';
import { expect, it } from 'vitest';
import { bundleOf } from './bundle.ts';
import { SourceLocations } from './source-locations.ts';

it('stack traces that a program logs name its own files, and nothing of the machine', async () => {
  const file = join(import.meta.dirname, '../../testing/echo-server.ts');
  const bundle = await bundleOf(file);
  const places = new SourceLocations(file, bundle);
  const line = bundle.split('\n').findIndex((text) => text.startsWith('server.listen(')) + 1;
  const logged = `Error: refused
    at listen (${places.script}:${line}:8)
    at Server.emit (node:events:536:35)
    at /home/ann/lockstep/programs/listener.ts:52:16 {
  code: 'EACCES'
}`;
  expect(places.inLog(logged)).toBe(`Error: refused
    at listen (echo-server.ts:19:8) {
  code: 'EACCES'
}`);
});

it('does not take what surrounds a program for a part of it', async () => {
  const file = join(import.meta.dirname, '../../testing/echo-server.ts');
  const bundle = await bundleOf(file);
  const places = new SourceLocations(file, bundle);
  const line = bundle.split('\n').findIndex((text) => text.startsWith('server.listen(')) + 1;
  const error = new Error('refused');
  error.stack = `Error: refused
    at ${places.script}:${line}:8
    at Object.start (${places.script}:${bundle.split('\n').length + 1}:5)`;
  expect(places.located(error)).toMatchObject({ places: 'echo-server.ts:19:8' });
});
