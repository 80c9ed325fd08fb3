/** A lock that the kernel releases when its process ends, whatever the process ids of its contenders are. */
export interface KernelLock {
  /** The name of its file in the folder. */
  readonly name: string;
  release(): Promise<void>;
}

/** The result of one attempt to get the {@link KernelLock} of a folder. */
export type LockAttempt =
  | { readonly kind: 'locked'; readonly lock: KernelLock }
  | { readonly kind: 'in-use' }
  /** No such lock can be created in this folder, and no other process has one. */
  | { readonly kind: 'unsupported'; readonly reason: string };
