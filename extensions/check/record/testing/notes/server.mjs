import { redis, server } from './app.mjs';

await redis.ping();
server.listen(process.env.PORT);
