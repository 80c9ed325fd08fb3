import { raftStore } from './system.ts';

/** The same store with heartbeats in the library's main loop, where they cannot race with an election. */
export default raftStore({ fastPath: false });
