/**
 * What a power loss can take from the files of programs. `linux` gives each machine ext4, XFS or btrfs, as the seed
 * decides. `posix` keeps only what POSIX guarantees, which is less than any of them keeps.
 */
export type DiskModel = 'linux' | 'ext4' | 'xfs' | 'btrfs' | 'posix';

/** Every {@link DiskModel}. */
export const DISK_MODELS: readonly DiskModel[] = ['linux', 'ext4', 'xfs', 'btrfs', 'posix'];

/** The disk model of a system that states none. */
export const DEFAULT_DISK_MODEL: DiskModel = 'linux';
