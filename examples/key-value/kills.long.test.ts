import { randomInt } from 'node:crypto';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkLinearizability, keyValueStore } from 'lockstep';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { issueCertificate } from '../../extensions/live/certificates/issue-certificate.ts';
import { StoreClients } from '../../extensions/live/testing/store-clients.ts';
import { INITIAL_MEMBERS, StoreCluster } from '../../extensions/live/testing/store-cluster.ts';

const KILLS = 100;

/** The minimum number of writes that each member acknowledges between two faults. */
const WRITES = 15;

/** Connections that depend on a removed certificate authority are closed after five seconds. */
const REPLACEMENT_MS = 6_000;

const DAY_MS = 24 * 60 * 60_000;

/** The timeout only catches a hang. The test takes two to three minutes. */
const TIMEOUT_MS = 20 * 60_000;

let cluster: StoreCluster;
let clients: StoreClients;

beforeEach(async () => {
  cluster = await StoreCluster.start();
  clients = new StoreClients(cluster);
});
afterEach(async () => {
  await Promise.all([clients.stop(), cluster.stop()]);
});

/** Every third kill hits the leader, every twentieth all members at once, and the others a follower. */
async function victimsOf(kill: number): Promise<readonly string[]> {
  if (kill % 20 === 4) return INITIAL_MEMBERS;
  const leader = await cluster.leader();
  if (kill % 3 === 0) return [leader];
  return INITIAL_MEMBERS.filter((name) => name !== leader).splice(randomInt(2), 1);
}

/** Ends a member with SIGTERM, and starts it again. */
async function restart(name: string): Promise<void> {
  expect(await cluster.end(name, 'SIGTERM')).toBe(0);
  cluster.run(name);
  await clients.waitForWrites(WRITES);
}

/** Replaces files of `keys/`, and waits until these members have read them. */
async function replaceKeys(names: readonly string[], files: Readonly<Record<string, string>>): Promise<void> {
  const renewals = (name: string): number => cluster.log(name).split('certificates were reloaded').length;
  const before = new Map(names.map((name) => [name, renewals(name)]));
  const next = join(cluster.folder, 'next');
  for (const [file, content] of Object.entries(files)) {
    await writeFile(next, content, { mode: 0o600 });
    await rename(next, join(cluster.folder, 'keys', file));
  }
  await cluster.until(
    () => [...before].every(([name, count]) => renewals(name) > count),
    'not all members have read their certificates again',
  );
  await clients.waitForWrites(WRITES);
}

/** The three steps of `docs/real-machines/live.md#certificates`. All members finish each before the next one. */
async function renewAuthority(): Promise<void> {
  const dates = { from: new Date(Date.now() - DAY_MS), to: new Date(Date.now() + 90 * DAY_MS) };
  const authority = { name: 'Renewed', ...issueCertificate({ name: 'Renewed', ...dates }) };
  const old = await readFile(join(cluster.folder, 'keys/ca.pem'), 'utf8');
  await replaceKeys(INITIAL_MEMBERS, { 'ca.pem': old + authority.cert });

  for (const name of INITIAL_MEMBERS) {
    const subjects = [`spiffe://localhost/member/${name}`];
    const { cert, key } = issueCertificate({ name, subjects, ...dates }, authority);
    await replaceKeys([name], { [`${name}.pem`]: cert, [`${name}.key`]: key });
    // Its new connections are between certificates of both authorities.
    if (name === INITIAL_MEMBERS[0]) await restart(name);
  }

  await replaceKeys(INITIAL_MEMBERS, { 'ca.pem': authority.cert });
  await sleep(REPLACEMENT_MS);
  await clients.waitForWrites(WRITES);
}

it('is linearizable through kills, a new authority and restarts', { timeout: TIMEOUT_MS }, async () => {
  await clients.waitForWrites(WRITES);
  for (let kill = 0; kill < KILLS; kill += 1) {
    const victims = await victimsOf(kill);
    const exits = await Promise.all(victims.map((name) => cluster.end(name, 'SIGKILL')));
    expect(exits).toEqual(victims.map(() => null));
    // Every other time, the restart comes later, so that there is more to catch up with.
    if (kill % 2 === 1) await sleep(randomInt(500));
    for (const name of victims) cluster.run(name);
    await clients.waitForWrites(WRITES);
  }

  await renewAuthority();

  // The first one to restart knows only the new authority, and the others have to prove themselves with it.
  for (const name of INITIAL_MEMBERS) await restart(name);

  await clients.stop();
  await clients.readAll();
  const { history } = clients;
  expect(checkLinearizability(keyValueStore, history)).toMatchObject({ verdict: 'linearizable' });
  const answers = history.filter((event) => event.kind === 'ok');
  expect(answers.length).toBeGreaterThan(KILLS * INITIAL_MEMBERS.length * WRITES);
  expect(answers.filter(({ output }) => output !== null).length).toBeGreaterThan(KILLS * WRITES);

  // The check notices a single key that has lost its value.
  const last = answers.filter(({ output }) => output !== null).at(-1);
  const lost = history.map((event) => (event === last ? { ...event, output: null } : event));
  expect(checkLinearizability(keyValueStore, lost).verdict).toBe('not-linearizable');
});
