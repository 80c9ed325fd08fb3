import { fsConstants } from '../../../os/linux/constants.ts';
import type { Files } from '../../../os/disk/files.ts';
import type { Inode } from '../../../os/disk/volume.ts';
import { ERRNO, errnoOf } from '../errno.ts';
import type { Socket } from './socket.ts';

const { O_CREAT, O_EXCL, O_WRONLY, S_IFSOCK } = fsConstants;

/** The bound Unix sockets of a process, by their file or their abstract name. */
export class UnixNames {
  private readonly files: Files;
  private readonly sockets = new Map<Inode | string, Socket>();
  /** The number of names that have been made up for sockets. */
  private generated = 0;

  constructor(files: Files) {
    this.files = files;
  }

  /** Binds a socket, and creates its file. An empty path gets an abstract name. Returns 0 or a negated errno. */
  bind(socket: Socket, given: string): number {
    if (socket.local !== null) return ERRNO.EINVAL;
    const { files } = this;
    const path = given === '' ? `\0${(this.generated += 1).toString(16).padStart(5, '0')}` : given;
    if (this.sockets.has(path)) return ERRNO.EADDRINUSE;
    try {
      if (!isAbstract(path))
        files.close(files.openFile(path, O_CREAT | O_EXCL | O_WRONLY, S_IFSOCK | (0o777 & ~files.umask)));
    } catch (error) {
      return errnoOf(error) === ERRNO.EEXIST ? ERRNO.EADDRINUSE : errnoOf(error);
    }
    this.sockets.set(this.keyOf(path), socket);
    socket.local = { host: '', port: path };
    return 0;
  }

  /** @throws the error of the disk if there is no such file */
  find(path: string): Socket | undefined {
    return this.sockets.get(this.keyOf(path));
  }

  /** Frees the name of a socket, if it has bound one. Its file stays. */
  unbind(socket: Socket): void {
    for (const [key, each] of this.sockets) if (each === socket) this.sockets.delete(key);
  }

  private keyOf(path: string): Inode | string {
    return isAbstract(path) ? path : this.files.find('connect', path);
  }
}

function isAbstract(path: string): boolean {
  return path.startsWith('\0');
}
