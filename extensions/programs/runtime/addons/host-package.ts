import { readFileSync } from 'node:fs';

/** The operating system, CPU architecture and C library of a real machine. */
interface HostPlatform {
  readonly platform: string;
  readonly arch: string;
  readonly isMusl: boolean;
}

let thisHost: HostPlatform | undefined;

function detectHost(): HostPlatform {
  const { platform, arch } = process;
  const isMusl = platform === 'linux' && readFileSync('/proc/self/maps', 'latin1').includes('ld-musl-');
  return { platform, arch, isMusl };
}

/**
 * Maps the specifier of a Linux x64 binary package, such as `@node-rs/argon2-linux-x64-gnu`, to the one for
 * the real machine. Programs request the former because every simulated machine is Linux on x64.
 */
export function toHostSpecifier(specifier: string, host?: HostPlatform): string {
  const binary = /(?<=^[@\w][\w./-]*-)linux-x64-gnu(?=\/|$)|(?<=^@img\/sharp-(?:libvips-)?)linux-x64(?=\/|$)/;
  return specifier.replace(binary, (matched) => {
    const { platform, arch, isMusl } = host ?? (thisHost ??= detectHost());
    if (matched === 'linux-x64') return `${platform}${isMusl ? 'musl' : ''}-${arch}`;
    const abi = platform === 'linux' ? (isMusl ? '-musl' : '-gnu') : platform === 'win32' ? '-msvc' : '';
    return `${platform}-${arch}${abi}`;
  });
}
