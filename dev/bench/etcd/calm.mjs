import { etcd } from '../../../examples/etcd/system.ts';

export default etcd({ hasFaults: false });
