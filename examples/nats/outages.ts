import { jetStream } from './system.ts';

/** Several servers lose power at once, with the messages that they have not synced. */
export default jetStream({ syncInterval: '2m', only: 'powerOutage' });
