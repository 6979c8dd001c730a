// Node's server and node-postgres' pool at their defaults.
const http = require('node:http');
const {setTimeout: sleep} = require('node:timers/promises');
const {Pool} = require('pg');

const pool = new Pool({connectionString: 'postgresql://shop@127.0.0.1:$(db)/postgres'});

http.createServer(async (request, response) => {
  try {
    await (request.url === '/item' ? pool.query('SELECT pg_sleep(0.3)') : sleep(20));
  } catch {
    response.statusCode = 500;
  }
  response.end();
}).listen(Number('$(app)'), '127.0.0.1');
