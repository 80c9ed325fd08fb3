import { onTestFinished } from 'vitest';
import type { Server } from '../server.ts';
import { Template } from '../template.ts';

let template: Promise<Template> | undefined;

/** Returns the template of `postgres()` without options. */
export function emptyTemplate(): Promise<Template> {
  template ??= Template.of({ schema: [], migrate: null, watched: { state: null, invariants: {} } }, '');
  return template;
}

/** Starts a server on that template until the current test finishes. Its first client has `name` as its user and database. */
export async function emptyServer(name = 'shop'): Promise<Server> {
  const server = await (await emptyTemplate()).start(name, name);
  onTestFinished(() => server.end());
  return server;
}
