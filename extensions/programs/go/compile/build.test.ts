import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ON_LINUX } from '../../../../dev/vitest/host.ts';
import { temporaryProject } from '../../../../platform/testing/temporary-project.ts';
import { buildGoPackage } from './build.ts';
import { withOriginalNames, withoutConstraints } from './linux-overlay.ts';
import { patched } from './standard-library.ts';
import { withTag } from './toolchain.ts';
import { goProgram } from '../go-program.ts';

/** Builds with a mock of `go` that prints these values of `go env`. */
function buildWith({ version = 'go1.27.3', moduleFile = 'go.mod' }): Promise<unknown> {
  const script = `#!/bin/sh\nprintf '%s\\n' '${version}' "$PWD/root" "$PWD/${moduleFile}" "$PWD/modules"\n`;
  const folder = temporaryProject({ 'bin/go': script });
  chmodSync(join(folder, 'bin/go'), 0o755);
  return buildGoPackage(folder, { PATH: join(folder, 'bin') });
}

describe('the build of a Go program refuses', () => {
  it('a missing toolchain', async () => {
    const folder = temporaryProject({});

    await expect(buildGoPackage(folder, { PATH: folder })).rejects.toThrow(
      /no `go` on the PATH\. Install Go 1\.27/,
    );
  });

  it.runIf(ON_LINUX).each(['go1.26.8', 'go1.28rc1', 'go1.270.0'])('the version %s', async (version) => {
    await expect(buildWith({ version })).rejects.toThrow(
      new RegExp(`needs Go 1\\.27, .* this is ${version}\\.`),
    );
  });

  it.runIf(ON_LINUX)('a folder outside any module', async () => {
    await expect(buildWith({ moduleFile: 'null' })).rejects.toThrow(/in no Go module/);
  });

  it('a standard library that its patches do not fit', () => {
    expect(() => patched('net/interface_linux.go', '', 'program')).toThrow(
      /patches "func interfaceTable\(", .* finds it 0 times/,
    );
  });

  it('a file in place of a folder', async () => {
    const file = join(temporaryProject({ 'main.go': '' }), 'main.go');

    await expect(buildGoPackage(file, {})).rejects.toThrow(/takes the folder of a package main/);
  });
});

describe('goProgram refuses', () => {
  it.each([
    ['', {}, /name the folder/],
    ['.', { arg: [] }, /'arg'/],
    ['.', { args: [8080] }, /args must be a list of strings/],
    ['.', { state: true }, /state must be a function/],
    ['.', { restart: 'soon' }, /restart/],
  ])('%j with %j', (folder, options, message) => {
    expect(() => goProgram(folder, options as never)).toThrow(message);
  });
});

it.each([
  ['', '-tags=sdk'],
  ['-mod=vendor', '-mod=vendor -tags=sdk'],
  ['-tags=old --tags=a,b -x', '-tags=old --tags=a,b -x -tags=a,b,sdk'],
])('a build tag joins those of GOFLAGS=%j', (flags, expected) => {
  expect(withTag(flags, 'sdk')).toBe(expected);
});

it('a file for Linux keeps its lines, its code and its language version, and loses its other constraints', async () => {
  const header = fc.constantFrom(
    ['//go:build linux && !android', ''],
    ['//go:build unix && go1.21', '//go:build go1.21'],
    ['//go:build linux && !go1.30', ''],
    ['// +build linux', ''],
    ['// Copyright', '// Copyright'],
  );
  const property = fc.property(fc.array(header), fc.string(), (lines, code) => {
    const body = `package p\n\nconst text = \`\n//go:build linux\n\`\n${code}`;
    const file = (side: number): string => [...lines.map((line) => line[side]), body].join('\n');
    expect(withoutConstraints(file(0))).toBe(file(1));
  });
  await fc.assert(property, { seed: 1 });
});

it('a stack trace has the names that the files have on disk', () => {
  expect(withOriginalNames('os/file_linux_.go:7 bolt/bolt_arm64_.go:1 app/my_.go:2')).toBe(
    'os/file_linux.go:7 bolt/bolt_arm64.go:1 app/my_.go:2',
  );
});

it.runIf(ON_LINUX).each([
  ['', 0o644, /it cannot be started: .*EACCES/],
  ['exit 3', 0o755, /`go env` fails:\n3$/],
  ['echo " broken" >&2; exit 3', 0o755, /`go env` fails:\nbroken$/],
  ['', 0o755, /this is an unknown version/],
])(
  'explains the failure of a `go` command with the script %j and the mode %d',
  async (script, mode, message) => {
    const folder = temporaryProject({ go: `#!/bin/sh\n${script}` });
    chmodSync(join(folder, 'go'), mode);
    await expect(buildGoPackage(folder, { PATH: folder })).rejects.toThrow(message);
  },
);
