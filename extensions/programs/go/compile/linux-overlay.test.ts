import { chmodSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { relativePath, withSlashes } from '../../../../reports/paths.ts';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { temporaryProject, writeTree } from '../../../../platform/testing/temporary-project.ts';
import { buildGoPackage } from './build.ts';
import type { GoPackage } from './packages.ts';
import { Toolchain } from './toolchain.ts';

type Listing = Partial<GoPackage>;

/** What `go list` prints for a package: on linux/arm64, and where another processor or cgo makes a difference. */
type Packages = Record<string, Listing & { wasm?: Listing; riscv64?: Listing; cgo?: Listing }>;

const SOURCES: Record<string, string> = {
  'code.s': '#include "x.h"\n  TEXT ·sum(SB)',
  'empty.s': '// No TEXT here.',
  'doc.go': '//go:noescape\nfunc LoadInt32(addr *int32) (val int32)',
  'os.go': 'GOOS == goos.GOOS',
};

afterEach(() => void vi.restoreAllMocks());

/** Builds the last package with a mock of `go`. The packages under `lib/` are in the module cache. */
async function build(packages: Packages, { workFile = '', errors = null as string | null } = {}) {
  const root = temporaryProject({ 'app/go.mod': '' });
  const folderOf = (path: string) => join(root, path.startsWith('lib/') ? 'modules' : '', path);
  const Module = { Path: 'lib', Version: 'v1', Dir: folderOf('lib/'), GoMod: folderOf('lib/go.mod') };
  const list = (path: string, variant: 'wasm' | 'riscv64' | 'cgo'): Listing => {
    const listing = { ...packages[path], ...packages[path][variant] };
    for (const file of [...(listing.GoFiles ?? []), ...(listing.SFiles ?? [])])
      writeTree(folderOf(path), { [file]: SOURCES[file] ?? '//go:build linux\npackage p' });
    return {
      ImportPath: path,
      Dir: folderOf(path),
      Module: path.startsWith('lib/') ? Module : { Path: path },
      ...listing,
    };
  };
  const withImports = (path: string): string[] => [
    ...(packages[path].Imports ?? []).flatMap(withImports),
    path,
  ];
  vi.spyOn(Toolchain.prototype, 'run').mockImplementation((args, { GOARCH, CGO_ENABLED } = {}) => {
    if (args[0] === 'env')
      return [
        'go1.27.1',
        '/go',
        `${root}/app/go.mod`,
        `${root}/modules`,
        workFile.replace('ROOT', root),
      ].join('\n');
    if (args[0] !== 'list') return args.slice(0, -1).join(' ');
    const named = args
      .slice(1)
      .filter((each) => !each.startsWith('-'))
      .map((each) => (each === '.' ? 'app' : each));
    return (args.includes('-deps') ? named.flatMap(withImports) : named)
      .map((path) => JSON.stringify(list(path, CGO_ENABLED === '1' ? 'cgo' : GOARCH), null, 1))
      .join('\n');
  });
  const overlay: Record<string, string> = {};
  let flags: readonly string[] = [];
  vi.spyOn(Toolchain.prototype, 'build').mockImplementation((args) => {
    const { Replace } = JSON.parse(readFileSync(args[args.indexOf('-overlay') + 1], 'utf8')) as {
      Replace: Record<string, string>;
    };
    for (const [path, file] of Object.entries(Replace))
      if (!path.includes(join('runtime', 'lockstep_')))
        overlay[relativePath(root, path)] = file.endsWith('.txt')
          ? readFileSync(file, 'utf8')
          : withSlashes(file.replace(root, 'ROOT'));
    flags = args.filter((each) => each.startsWith('-gcflags'));
    writeFileSync(args[args.indexOf('-o') + 1], 'abc');
    return Promise.resolve(errors);
  });
  const built = await buildGoPackage(join(root, 'app'), { XDG_CACHE_HOME: join(root, 'cache') });
  return { ...built, overlay, flags, cached: readdirSync(join(root, 'cache/lockstep/go')) };
}

const PER_PLATFORM = { GoFiles: ['all.go', 'a_linux.go'], wasm: { GoFiles: ['all.go', 'a_js.go'] } };
const [SHOWN, HIDDEN] = ['\npackage p', ''];

it('shows the compiler the files for Linux, and the patched standard library', async () => {
  const { overlay, ...rest } = await build({
    os: { Standard: true, ...PER_PLATFORM, SFiles: ['code.s'] },
    math: { Standard: true, ...PER_PLATFORM },
    'sync/atomic': { Standard: true, GoFiles: ['doc.go', 'os.go'], SFiles: ['asm.s'] },
    runtime: { Standard: true, GoFiles: ['os.go', 'same.go'] },
    'golang.org/x/sys/unix': {
      GoFiles: ['a.go', 'syscall_unix_gc.go'],
      SFiles: ['code.s'],
      wasm: { GoFiles: [] },
    },
    app: { ...PER_PLATFORM, Imports: ['os', 'math', 'sync/atomic', 'runtime', 'golang.org/x/sys/unix'] },
  });
  expect(overlay).toEqual({
    'os/a_js.go': HIDDEN,
    'os/a_linux_.go': SHOWN,
    'sync/atomic/lockstep_point.go': expect.stringContaining('func schedulingPoint') as unknown,
    'sync/atomic/doc.go': '\nfunc LoadInt32(addr *int32) (val int32) { schedulingPoint(); return *addr }',
    'sync/atomic/asm.s': '',
    'runtime/os.go': 'hostGOOS == goos.GOOS',
    'golang.org/x/sys/unix/a.go': SHOWN,
    'golang.org/x/sys/unix/lockstep_calls.go': expect.stringContaining('package unix') as unknown,
    'app/a_js.go': HIDDEN,
    'app/a_linux_.go': SHOWN,
  });
  expect(rest).toEqual({
    wasm: Buffer.from('abc'),
    version: 'go1.27.1',
    digest: 'ba7816bf8f01cfea',
    packages: new Set(['golang.org/x/sys/unix', 'app']),
    probed: [],
    flags: ['-gcflags=golang.org/x/sys/unix=-complete=false'],
    cached: [expect.stringMatching(/\.wasm$/)],
  });
});

const WITH_ASSEMBLY: Packages = {
  extra: { Imports: ['fast'] },
  fast: {
    GoFiles: ['a_arm64.go'],
    SFiles: ['empty.s', 'code.s'],
    riscv64: { GoFiles: ['pure.go'], SFiles: undefined, Imports: ['extra'] },
    wasm: { GoFiles: [] },
  },
  native: { ...PER_PLATFORM, SFiles: ['code.s'] },
  arm: { ...PER_PLATFORM, SFiles: ['code.s'], riscv64: { GoFiles: undefined, SFiles: undefined } },
  linked: { GoFiles: ['a.go'], SFiles: ['empty.s'] },
  app: { Imports: ['fast', 'native', 'arm', 'linked'] },
};

it('chooses portable files for a package with assembly, and follows their imports', async () => {
  const { overlay, packages, flags } = await build(WITH_ASSEMBLY);
  expect(overlay).toEqual({ 'fast/pure.go': SHOWN });
  expect([...packages]).toEqual(['fast', 'native', 'arm', 'linked', 'extra', 'app']);
  expect(flags).toEqual(['-gcflags=linked=-complete=false']);
});

it("shows the compiler's errors with real paths, and names the package that lacks its assembly", async () => {
  await expect(
    build(WITH_ASSEMBLY, { errors: '# fast\n/cache/overlay-0.txt:3: bad\n# native' }),
  ).rejects.toThrow(/fails:\n# fast\n\.\.\/fast\/pure\.go:3: bad\n# native\nnative has assembly.*$/);
});

it.each([
  ['', 'app/', 'mod'],
  ['off', 'app/', 'mod'],
  ['ROOT/go.work', '', 'work'],
])('replaces a changed module of the cache with a copy, with GOWORK=%s', async (workFile, folder, kind) => {
  const packages = {
    'lib/a': { GoFiles: ['a.go'], wasm: { GoFiles: [] } },
    'lib/b': { GoFiles: ['b.go'], EmbedFiles: ['b.sql'] },
  };
  expect((await build({ ...packages, app: { Imports: ['lib/a', 'lib/b'] } }, { workFile })).overlay).toEqual({
    [`${folder}_lockstep/lib/a/a.go`]: SHOWN,
    [`${folder}_lockstep/lib/b/b.go`]: 'ROOT/modules/lib/b/b.go',
    [`${folder}_lockstep/lib/b/b.sql`]: 'ROOT/modules/lib/b/b.sql',
    [`${folder}_lockstep/lib/go.mod`]: 'ROOT/modules/lib/go.mod',
    [`${folder}go.${kind}`]: `${kind} edit -print -replace=lib@v1=./_lockstep/lib`,
  });
  expect((await build({ ...packages, app: { Imports: ['lib/b'] } }, { workFile })).overlay).toEqual({});
});

it('refuses a library, and blames cgo without a fallback only if the build fails', async () => {
  const withCgo = {
    GoFiles: ['a.go'],
    IgnoredGoFiles: ['c.go'],
    cgo: { GoFiles: ['a.go'], CgoFiles: ['c.go'] },
  };
  const others = { net: { ...withCgo, Standard: true }, plain: { IgnoredGoFiles: ['a_windows.go'] } };
  const app = { ...withCgo, Imports: ['net', 'plain'] };
  await expect(build({ ...others, app: { Name: 'util', Imports: app.Imports } })).rejects.toThrow(
    'this is package util',
  );
  const errors = 'undefined: answer';
  await expect(build({ ...others, app })).resolves.toBeDefined();
  await expect(build({ ...others, app }, { errors })).rejects.toThrow('answer\napp uses cgo in c.go');
  await expect(
    build({ ...others, app: { ...app, GoFiles: ['a.go', 'pure.go'] } }, { errors }),
  ).rejects.toThrow(/answer$/);
});

it.runIf(ON_LINUX)('separates the progress of `go` from its errors', async () => {
  const folder = temporaryProject({
    go: '#!/bin/sh\nprintf "go1.27\\n/go\\ngo.mod\\n/modules\\n"; printf "$4" >&2; [ "$1" = env ] || exit $3',
  });
  chmodSync(join(folder, 'go'), 0o755);
  const go = new Toolchain(folder, { PATH: folder });
  const onCompile = vi.fn();
  const results = [];
  for (const args of [
    ['0', 'app\\n'],
    ['1', 'app\\nit is bad\\n'],
    ['3', ''],
  ])
    results.push(await go.build(['build', '-v', ...args], onCompile));
  expect(results).toEqual([null, 'it is bad', '3']);
  expect(onCompile).toHaveBeenCalledTimes(2);
  expect(() => go.run(['list', '-e', '1', 'bad\\n'])).toThrow(/`go list` fails:\nbad$/);
});
