import { oldEtcd } from './system.ts';

export default oldEtcd(1);
