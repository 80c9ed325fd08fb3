import { server } from './app.mjs';

server.listen(process.env.PORT);
