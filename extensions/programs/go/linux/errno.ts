import { boundaryFailure } from './boundary-failure.ts';

/** The negated error numbers of Linux, as a system call returns them. */
export const ERRNO = {
  EPERM: -1,
  ENOENT: -2,
  ESRCH: -3,
  EBADF: -9,
  EAGAIN: -11,
  ENOMEM: -12,
  EACCES: -13,
  EFAULT: -14,
  EEXIST: -17,
  ENODEV: -19,
  ENOTDIR: -20,
  EISDIR: -21,
  EINVAL: -22,
  EMFILE: -24,
  ENOTTY: -25,
  EFBIG: -27,
  ENOSPC: -28,
  ESPIPE: -29,
  EPIPE: -32,
  ERANGE: -34,
  ENOSYS: -38,
  ENOTSOCK: -88,
  EDESTADDRREQ: -89,
  EMSGSIZE: -90,
  EPROTOTYPE: -91,
  ENOPROTOOPT: -92,
  EPROTONOSUPPORT: -93,
  EOPNOTSUPP: -95,
  EAFNOSUPPORT: -97,
  EADDRINUSE: -98,
  EADDRNOTAVAIL: -99,
  ENETUNREACH: -101,
  ECONNRESET: -104,
  EISCONN: -106,
  ENOTCONN: -107,
  ETIMEDOUT: -110,
  ECONNREFUSED: -111,
  EHOSTUNREACH: -113,
  EALREADY: -114,
  EINPROGRESS: -115,
} as const;

/** Ends the current system call with a negated errno. */
export function fail(errno: number): never {
  throw Object.assign(new Error(`errno ${-errno}`), { errno });
}

/** The negated errno of a failed call, which {@link fail} or the simulated disk has thrown. Any other error ends the run. */
export function errnoOf(error: unknown): number {
  const { errno } = Object(error) as { readonly errno?: unknown };
  return typeof errno === 'number' ? errno : boundaryFailure(error);
}
