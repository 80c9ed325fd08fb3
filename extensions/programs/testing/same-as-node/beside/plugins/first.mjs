import { registry } from '../registry.mjs';

registry.push(import.meta.url.slice(-17));
export default function first() {
  throw new Error('from a plugin');
}
