import { jetStream } from './system.ts';

/** Processes get SIGKILL, and their machines stay up. */
export default jetStream({ syncInterval: 'always', only: 'kill' });
