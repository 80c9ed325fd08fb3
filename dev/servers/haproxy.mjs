import { haproxy, httpClient, program } from 'lockstep';
import { systemOf } from './system-of.mjs';

const web = program('../../extensions/programs/databases/testing/web.mjs');
const balancer = haproxy({ config: '../../extensions/programs/databases/testing/haproxy.cfg' });

export default systemOf(
  { a: web, b: web, balancer, ann: httpClient() },
  { ann: [{ url: 'http://balancer/' }] },
);
