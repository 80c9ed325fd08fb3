import { replicaSet } from './mongodb.mjs';

export default replicaSet(['m1', 'm2', 'm3']);
