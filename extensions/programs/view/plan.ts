import { lstatSync, readFileSync, readdirSync, readlinkSync, realpathSync } from 'node:fs';
import type { Stats } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { ancestorsOf } from '../../../reports/paths.ts';
import { NAME_SERVER } from './refusals.ts';

/** Where a view shows what has been written in it: a numbered folder for each overlay. */
export const CHANGES = '/dev/.lockstep';

/** While the view is built, the root is an empty file system in memory, which has these folders. */
const [REAL, VIEW, UPPER] = ['/real', '/view', '/upper'];
/** The view has its own of these. */
const REPLACED = ['/proc', '/sys', '/dev'];
const DEVICES = ['null', 'zero', 'full', 'random', 'urandom', 'tty'];
/** A larger file that no overlay covers is shown read-only, instead of being copied. */
const MAX_COPIED_BYTES = 16 * 2 ** 20;

/** One call of the launcher. If it `may` fail, something is then missing from the view, but nothing real is exposed. */
export type Step = readonly [
  need: 'must' | 'may',
  action: 'folder' | 'file' | 'write' | 'link' | 'copy' | 'mount' | 'share' | 'show' | 'pivot' | 'detach',
  path: string,
  from: string,
  options: string,
];

/** What a view is opened for. */
export interface ViewOptions {
  /** A private folder of Lockstep's. It is the only one that the view shares with the real machine. */
  readonly folder: string;
  /** The folder in which the commands run. */
  readonly directory: string;
  /** The Unix sockets outside that the commands may reach. */
  readonly sockets?: readonly string[];
  /** The lines that `/etc/hosts` has before its own. */
  readonly hosts?: readonly string[];
}

/** How a view is built. */
export interface Plan {
  readonly steps: readonly Step[];
  /** The real folder behind each folder in {@link CHANGES}, by the latter's index. */
  readonly overlays: readonly string[];
}

const isBelow = (path: string, folder: string): boolean =>
  path !== folder && path.startsWith(join(folder, '/'));

/** Returns undefined for a path that is missing or closed to the user. */
function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Returns the type of the file system at each mount point, from the text of `/proc/self/mountinfo`. */
export function mountsIn(table: string): ReadonlyMap<string, string> {
  return new Map(
    Array.from(
      table.matchAll(/^(?:[^ \n]+ ){4}([^ \n]+) [^\n]*? - ([^ \n]+)/gm),
      ([, path = '', type = '']) => [
        path.replace(/\\([0-7]{3})/g, (_escape, code: string) =>
          String.fromCharCode(Number.parseInt(code, 8)),
        ),
        type,
      ],
    ),
  );
}

/** Plans a view that has each real file at its own path, below an overlay in memory. */
export function planView({ folder, directory, sockets = [], hosts = [] }: ViewOptions): Plan {
  const mounts = mountsIn(readFileSync('/proc/self/mountinfo', 'utf8'));
  const project = realpathSync(directory);
  const usual = [homedir, tmpdir, () => '/var/tmp', () => process.env['XDG_RUNTIME_DIR'] ?? '/'];
  const written = [project, ...usual.flatMap((path) => attempt(() => realpathSync(path())) ?? [])];
  const steps: Step[] = [];
  const overlays: string[] = [];
  const adder =
    (need: Step[0]) =>
    (action: Step[1], path: string, from = '', options = ''): void =>
      void steps.push([need, action, path, from, options]);
  const [must, may] = [adder('must'), adder('may')];

  const overlay = (path: string): void => {
    const id = overlays.push(path) - 1;
    const step = path === project || isBelow(project, path) ? must : may;
    step('folder', `${UPPER}/${id}`, REAL + path);
    step('folder', `/work${id}`);
    // The link keeps the commas and colons of a path out of the options.
    step('link', `/lower${id}`, REAL + path);
    step(
      'mount',
      VIEW + path,
      'overlay',
      `lowerdir=/lower${id},upperdir=${UPPER}/${id},workdir=/work${id},userxattr`,
    );
  };
  const show = (path: string): void => {
    // To look at such a mount point would make the kernel mount it.
    const entry = mounts.get(path) === 'autofs' ? undefined : attempt(() => lstatSync(path));
    const below = [...mounts.keys()].filter((point) => isBelow(point, path));
    if (entry?.isDirectory() === true || below.length > 0) {
      may('folder', VIEW + path, REAL + path);
      if (below.length === 0) return overlay(path);
      // The kernel refuses an overlay over a folder with a mount below it, so the folder is rebuilt from its entries.
      const known = [...below, ...written.filter((each) => isBelow(each, path))].map(
        (each) => each.slice(join(path, '/').length).split('/', 1)[0] ?? '',
      );
      const names = entry === undefined ? [] : (attempt(() => readdirSync(path)) ?? []);
      for (const name of new Set([...names, ...known]))
        if (!REPLACED.includes(join(path, name))) show(join(path, name));
    } else if (entry?.isSymbolicLink() === true)
      may(
        'link',
        VIEW + path,
        attempt(() => readlinkSync(path)),
      );
    else if (entry?.isFile() !== true) return;
    else if (entry.size <= MAX_COPIED_BYTES) may('copy', VIEW + path, REAL + path);
    else {
      may('file', VIEW + path);
      may('show', VIEW + path, REAL + path);
    }
  };

  const stage = join(folder, 'stage');
  must('folder', stage);
  must('mount', stage, 'tmpfs');
  must('folder', stage + REAL);
  must('pivot', stage, stage + REAL);
  for (const path of [VIEW, UPPER]) must('folder', path);
  must('mount', VIEW, 'tmpfs', 'mode=755');
  show('/');

  for (const path of [...REPLACED, '/dev/pts', CHANGES]) must('folder', VIEW + path);
  must('mount', `${VIEW}/proc`, 'proc');
  may('write', `${VIEW}/proc/sys/net/ipv4/ip_unprivileged_port_start`, '0');
  // The kernel lets root change its settings from any namespace.
  if (process.geteuid?.() === 0) must('show', `${VIEW}/proc/sys`, `${VIEW}/proc/sys`);
  may('show', `${VIEW}/sys`, `${REAL}/sys`);
  for (const name of DEVICES) {
    may('file', `${VIEW}/dev/${name}`);
    may('share', `${VIEW}/dev/${name}`, `${REAL}/dev/${name}`);
  }
  may('mount', `${VIEW}/dev/pts`, 'devpts', 'ptmxmode=666');
  const links = { ptmx: 'pts/ptmx', fd: '/proc/self/fd', stdin: 'fd/0', stdout: 'fd/1', stderr: 'fd/2' };
  for (const [name, target] of Object.entries(links)) must('link', `${VIEW}/dev/${name}`, target);
  show('/dev/shm');

  // Without root, nothing can be written below a folder of another owner, unless that is the top of an overlay.
  const tops = written.flatMap(
    (path) => ancestorsOf(path).find((each) => isForeign(attempt(() => lstatSync(each)))) ?? [],
  );
  for (const top of new Set(tops.sort())) if (overlays.some((each) => isBelow(top, each))) overlay(top);

  const configure = (name: string, text: string): void => {
    must('write', `/${name}`, text);
    may('show', VIEW + (attempt(() => realpathSync(`/etc/${name}`)) ?? `/etc/${name}`), `/${name}`);
  };
  configure('resolv.conf', `nameserver ${NAME_SERVER}\nsearch .\n`);
  if (hosts.length > 0)
    configure('hosts', [...hosts, attempt(() => readFileSync('/etc/hosts', 'utf8')) ?? ''].join('\n'));
  for (const path of sockets.flatMap((each) => attempt(() => realpathSync(each)) ?? []))
    if (lstatSync(path).isSocket()) {
      may('file', VIEW + path);
      must('share', VIEW + path, REAL + path);
    }
  const shared = realpathSync(folder);
  must('share', VIEW + shared, REAL + shared);
  must('show', VIEW + CHANGES, UPPER);
  must('folder', `${VIEW}/dev/.old`);
  must('pivot', VIEW, `${VIEW}/dev/.old`);
  must('detach', '/dev/.old');
  return { steps, overlays };
}

function isForeign(entry: Stats | undefined): boolean {
  const user = process.geteuid?.();
  return user !== 0 && entry !== undefined && (entry.uid !== user || entry.gid !== process.getegid?.());
}
