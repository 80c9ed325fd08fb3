import { etcd } from './system.ts';

/** A single member, which has no other copy of what it acknowledges. */
export default etcd({ size: 1 });
