// The receiver of receiver.md, for Node.js 26 or later. It needs that page's two tables, and the route's secret in TALLYGATE_SECRET.
// npm install mysql2 && DB_URL=mysql://user:password@127.0.0.1/shop node receiver.js
const { createHmac, timingSafeEqual } = require('node:crypto');
const { createServer } = require('node:http');
const { buffer } = require('node:stream/consumers');
const pool = require('mysql2/promise').createPool(process.env.DB_URL);
const secret = Buffer.from((process.env.TALLYGATE_SECRET ?? '').replace(/^whsec_/, ''), 'base64');
if (secret.length === 0) throw new Error('TALLYGATE_SECRET is not set');

function verify(headers, body) {
  const mac = createHmac('sha256', secret).update(`${headers['webhook-id']}.${headers['webhook-timestamp']}.`).update(body);
  const expected = Buffer.from('v1,' + mac.digest('base64'));
  return (headers['webhook-signature'] ?? '').split(' ').map((text) => Buffer.from(text))
    .some((given) => given.length === expected.length && timingSafeEqual(given, expected))
    && Math.abs(Date.now() / 1000 - headers['webhook-timestamp']) <= 300;
}

async function book({ effect, bizId, idempotencyKey }) {
  if (!effect?.deltaMinor) return 204; // no money moved
  const db = await pool.getConnection();
  try {
    await db.beginTransaction();
    const [[order]] = await db.execute('SELECT currency FROM orders WHERE order_no = ? FOR UPDATE', [bizId]);
    if (!order) return 425; // no such order yet
    if (order.currency !== effect.currency) return 422;
    await db.execute('INSERT INTO applied_effect (idempotency_key) VALUES (?)', [idempotencyKey]);
    await db.execute('UPDATE orders SET paid_minor = paid_minor + ?, refunded_minor = refunded_minor + ? WHERE order_no = ?',
      [Math.max(effect.deltaMinor, 0), Math.max(-effect.deltaMinor, 0), bizId]);
    await db.commit();
    return 204;
  } catch (e) {
    if (e.errno === 1062) return 200; // already booked
    throw e;
  } finally {
    await db.rollback().finally(() => db.release()); // does nothing after a commit
  }
}

createServer(async (request, response) => {
  try {
    const body = await buffer(request);
    response.statusCode = verify(request.headers, body) ? await book(JSON.parse(body)) : 401;
  } catch (e) {
    console.error(e.message);
    response.statusCode = 500;
  }
  response.end();
}).listen(process.env.PORT ?? 9000, '127.0.0.1');
