import { readFileSync } from 'node:fs';

/** A machine, in the terms of `process`. */
interface Host {
  readonly platform: string;
  readonly arch: string;
  readonly isMusl: boolean;
}

let thisHost: Host | undefined;

function detectHost(): Host {
  const { platform, arch } = process;
  const isMusl = platform === 'linux' && readFileSync('/proc/self/maps', 'latin1').includes('ld-musl-');
  return { platform, arch, isMusl };
}

/**
 * Programs see Linux on x64, and so load binaries such as `@node-rs/argon2-linux-x64-gnu`. Returns the specifier of
 * the one that is installed on the real machine.
 */
export function toHostSpecifier(specifier: string, host?: Host): string {
  const binary = /(?<=^[@\w][\w./-]*-)linux-x64-gnu(?=\/|$)|(?<=^@img\/sharp-(?:libvips-)?)linux-x64(?=\/|$)/;
  return specifier.replace(binary, (matched) => {
    const { platform, arch, isMusl } = host ?? (thisHost ??= detectHost());
    if (matched === 'linux-x64') return `${platform}${isMusl ? 'musl' : ''}-${arch}`;
    const abi = platform === 'linux' ? (isMusl ? '-musl' : '-gnu') : platform === 'win32' ? '-msvc' : '';
    return `${platform}-${arch}${abi}`;
  });
}
