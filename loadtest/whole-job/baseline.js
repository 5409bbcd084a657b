// The comparison service: one INSERT before the ACK, one signed delivery, one UPDATE. It has no leases, retries or metrics.
const cluster = require('node:cluster');
const { createHmac, timingSafeEqual } = require('node:crypto');
const { availableParallelism } = require('node:os');

const [listenPort, databasePort, receiverPort, secret] = process.argv.slice(2);

function serve() {
  const database = require('mysql2/promise').createPool(`mysql://bench:bench@127.0.0.1:${databasePort}/node?connectionLimit=16`);
  const receiver = new (require('undici').Pool)(`http://127.0.0.1:${receiverPort}`, { connections: 32 });
  const server = require('fastify')();
  server.addContentTypeParser('application/json', { parseAs: 'buffer' }, async (_, bytes) => bytes);
  server.post('/callbacks/shop', async ({ headers, body }, reply) => {
    const [, timestamp, , signature] = headers['stripe-signature'].split(/[=,]/);
    const expected = createHmac('sha256', secret).update(`${timestamp}.`).update(body).digest();
    if (!timingSafeEqual(expected, Buffer.from(signature, 'hex'))) return reply.code(401).send();
    const { id, data } = JSON.parse(body);
    const [{ insertId }] = await database.execute(
      'INSERT IGNORE INTO async_task SET event_id = ?, biz_id = ?, payload = ?, status = 1, due = NOW(3)',
      [id, data.object.client_reference_id ?? data.object.metadata.order_id ?? null, body]);
    reply.send();
    if (!insertId) return reply;
    const response = await receiver.request({
      method: 'POST', path: '/node', body,
      headers: { 'idempotency-key': id, 'webhook-signature': createHmac('sha256', secret).update(body).digest('base64') } });
    await response.body.dump();
    if (response.statusCode === 200) await database.execute('UPDATE async_task SET status = 2 WHERE id = ?', [insertId]);
    return reply;
  });
  server.listen({ host: '127.0.0.1', port: Number(listenPort) });
}

if (cluster.isWorker) serve();
else for (let i = 0; i < availableParallelism(); i++) cluster.fork();
