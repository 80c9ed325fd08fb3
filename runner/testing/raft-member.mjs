// A key-value store that runs the small Raft of the tests over UDP. Its state shows changes before they are saved.
import { createSocket } from 'node:dgram';
import { open, readFile, rename } from 'node:fs/promises';
import { hostname } from 'node:os';
import { namesOf, smallRaft } from '../../sim/consensus/testing/small-raft.ts';

const PORT = 7000;
const names = namesOf(3);
const raft = smallRaft(names.length);
const socket = createSocket('udp4');
const timers = new Map();
/** The callbacks of the requests that wait for a commit, by their entries. */
const waiting = new Map();
let effects = Promise.resolve();
let unsaved = null;
let requests = 0;

async function sync(path, flags, content) {
  const file = await open(path, flags);
  if (content !== undefined) await file.writeFile(content);
  await file.sync();
  await file.close();
}

/** Saves the latest image, which also covers the saves that wait behind this one. */
async function save() {
  const durable = unsaved;
  if (durable === null) return;
  unsaved = null;
  await sync('next.json', 'w', JSON.stringify(durable));
  await rename('next.json', 'raft.json');
  await sync('.', 'r');
}

const inOrder = (effect) => void (effects = effects.then(effect));

const out = {
  save(durable) {
    unsaved = durable;
    inOrder(save);
  },
  send: (to, message) =>
    inOrder(() => socket.send(JSON.stringify({ from: state.self, message }), PORT, names[to])),
  respond() {},
  clearTimer: (name) => clearTimeout(timers.get(name)),
  setTimer(name, min, max) {
    const delay = (min + Math.random() * (max - min)) / 1000;
    out.clearTimer(name);
    timers.set(
      name,
      setTimeout(() => step({ kind: 'timer', name }), delay),
    );
  },
};

const saved = await readFile('raft.json', 'utf8').catch(() => null);
const disk = saved === null ? { kind: 'blank' } : { kind: 'durable', durable: JSON.parse(saved) };

export let state = raft.start(names.indexOf(hostname()), disk, 0, 0, out);

function step(input) {
  state = raft.step(state, input, 0, out);
  for (const [entry, settle] of waiting) {
    if (entry.index > state.commit) continue;
    waiting.delete(entry);
    settle(state.log[entry.index - 1].term === entry.term);
  }
}

socket.on('message', (data) => step({ kind: 'receive', ...JSON.parse(data) })).bind(PORT);

async function commit(body) {
  if (state.role !== 'leader') throw new Error('not the leader');
  step({ kind: 'request', id: (requests += 1), body });
  const entry = state.log.at(-1);
  if (!(await new Promise((settle) => waiting.set(entry, settle)))) throw new Error('overwritten');
  return entry.index;
}

export const set = (key, value) => commit({ key, value });

export async function get(key) {
  const isLocal =
    process.argv.includes('--local-reads') &&
    state.role === 'leader' &&
    state.log[state.commit - 1]?.term === state.term;
  const index = isLocal ? state.commit : await commit({});
  const writes = state.log.slice(0, index).map(({ command }) => JSON.parse(command)[1]);
  return writes.findLast((write) => write.key === key)?.value ?? null;
}
