import fs from 'node:fs';
import os from 'node:os';

/*
 * Node's constants as they are on Linux x64, in Node's order. The host's own differ: Windows has no `O_SYNC`
 * and few signals, macOS numbers its errors differently, and Linux on Arm has other flags of `open`.
 */

const FILE_SYSTEM = `
  UV_FS_SYMLINK_DIR=1 UV_FS_SYMLINK_JUNCTION=2 O_RDONLY=0 O_WRONLY=1 O_RDWR=2 UV_DIRENT_UNKNOWN=0
  UV_DIRENT_FILE=1 UV_DIRENT_DIR=2 UV_DIRENT_LINK=3 UV_DIRENT_FIFO=4 UV_DIRENT_SOCKET=5 UV_DIRENT_CHAR=6
  UV_DIRENT_BLOCK=7 EXTENSIONLESS_FORMAT_JAVASCRIPT=0 EXTENSIONLESS_FORMAT_WASM=1 S_IFMT=61440
  S_IFREG=32768 S_IFDIR=16384 S_IFCHR=8192 S_IFBLK=24576 S_IFIFO=4096 S_IFLNK=40960 S_IFSOCK=49152
  O_CREAT=64 O_EXCL=128 UV_FS_O_FILEMAP=0 UV_FS_O_TEMPORARY=0 UV_FS_O_SHORT_LIVED=0 UV_FS_O_SEQUENTIAL=0
  UV_FS_O_RANDOM=0 O_NOCTTY=256 O_TRUNC=512 O_APPEND=1024 O_DIRECTORY=65536 O_NOATIME=262144
  O_NOFOLLOW=131072 O_SYNC=1052672 O_DSYNC=4096 O_DIRECT=16384 O_NONBLOCK=2048 S_IRWXU=448 S_IRUSR=256
  S_IWUSR=128 S_IXUSR=64 S_IRWXG=56 S_IRGRP=32 S_IWGRP=16 S_IXGRP=8 S_IRWXO=7 S_IROTH=4 S_IWOTH=2 S_IXOTH=1
  F_OK=0 R_OK=4 W_OK=2 X_OK=1 UV_FS_COPYFILE_EXCL=1 COPYFILE_EXCL=1 UV_FS_COPYFILE_FICLONE=2
  COPYFILE_FICLONE=2 UV_FS_COPYFILE_FICLONE_FORCE=4 COPYFILE_FICLONE_FORCE=4`;

const ERRNO = `
  E2BIG=7 EACCES=13 EADDRINUSE=98 EADDRNOTAVAIL=99 EAFNOSUPPORT=97 EAGAIN=11 EALREADY=114 EBADF=9
  EBADMSG=74 EBUSY=16 ECANCELED=125 ECHILD=10 ECONNABORTED=103 ECONNREFUSED=111 ECONNRESET=104 EDEADLK=35
  EDESTADDRREQ=89 EDOM=33 EDQUOT=122 EEXIST=17 EFAULT=14 EFBIG=27 EHOSTUNREACH=113 EIDRM=43 EILSEQ=84
  EINPROGRESS=115 EINTR=4 EINVAL=22 EIO=5 EISCONN=106 EISDIR=21 ELOOP=40 EMFILE=24 EMLINK=31 EMSGSIZE=90
  EMULTIHOP=72 ENAMETOOLONG=36 ENETDOWN=100 ENETRESET=102 ENETUNREACH=101 ENFILE=23 ENOBUFS=105 ENODATA=61
  ENODEV=19 ENOENT=2 ENOEXEC=8 ENOLCK=37 ENOLINK=67 ENOMEM=12 ENOMSG=42 ENOPROTOOPT=92 ENOSPC=28 ENOSR=63
  ENOSTR=60 ENOSYS=38 ENOTCONN=107 ENOTDIR=20 ENOTEMPTY=39 ENOTSOCK=88 ENOTSUP=95 ENOTTY=25 ENXIO=6
  EOPNOTSUPP=95 EOVERFLOW=75 EPERM=1 EPIPE=32 EPROTO=71 EPROTONOSUPPORT=93 EPROTOTYPE=91 ERANGE=34 EROFS=30
  ESPIPE=29 ESRCH=3 ESTALE=116 ETIME=62 ETIMEDOUT=110 ETXTBSY=26 EWOULDBLOCK=11 EXDEV=18`;

const SIGNALS = `
  SIGHUP=1 SIGINT=2 SIGQUIT=3 SIGILL=4 SIGTRAP=5 SIGABRT=6 SIGIOT=6 SIGBUS=7 SIGFPE=8 SIGKILL=9 SIGUSR1=10
  SIGSEGV=11 SIGUSR2=12 SIGPIPE=13 SIGALRM=14 SIGTERM=15 SIGCHLD=17 SIGSTKFLT=16 SIGCONT=18 SIGSTOP=19
  SIGTSTP=20 SIGTTIN=21 SIGTTOU=22 SIGURG=23 SIGXCPU=24 SIGXFSZ=25 SIGVTALRM=26 SIGPROF=27 SIGWINCH=28
  SIGIO=29 SIGPOLL=29 SIGPWR=30 SIGSYS=31`;

const DLOPEN = 'RTLD_LAZY=1 RTLD_NOW=2 RTLD_GLOBAL=256 RTLD_LOCAL=0 RTLD_DEEPBIND=8';

/** Matches the names that depend on the version of Node, and not on the platform. */
const VERSIONED = /^(?:UV|EXTENSIONLESS)_/;

function parse(table: string): [string, number][] {
  return [...table.matchAll(/(\w+)=(\d+)/g)].map(([, name = '', value]) => [name, Number(value)]);
}

/** Creates an object like Node's `own`: without a prototype, with read-only properties, and frozen if that is. */
function like<T extends object>(own: T, entries: readonly (readonly [string, unknown])[]): T {
  const properties = entries.map(([name, value]) => [name, { value, enumerable: true }] as const);
  const object = Object.create(null, Object.fromEntries(properties)) as T;
  return Object.isFrozen(own) ? Object.freeze(object) : object;
}

/** `fs.constants` of the simulated machine. */
export const fsConstants = like(
  fs.constants,
  parse(FILE_SYSTEM).filter(([name]) => !VERSIONED.test(name) || name in fs.constants),
);

/** `os.constants` of the simulated machine. */
export const osConstants: typeof os.constants = Object.assign(Object.create(null) as object, os.constants, {
  dlopen: like(os.constants.dlopen, parse(DLOPEN)),
  errno: like(os.constants.errno, parse(ERRNO)),
  signals: like(os.constants.signals, parse(SIGNALS)),
});

/** Returns the exports of the deprecated `node:constants`, which merges the constants of three modules. */
export function mergedConstants(): object {
  const { dlopen, errno, priority, signals } = osConstants;
  const { constants } = process.getBuiltinModule('node:crypto');
  return Object.freeze({ ...dlopen, ...errno, ...priority, ...signals, ...fsConstants, ...constants });
}
