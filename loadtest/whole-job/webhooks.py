"""Payments as signed HTTP requests in the providers' formats. Ids begin with their time, except Adyen's and those of Checkout Sessions."""
import base64
import hmac
import json
import random
import time
from collections.abc import Callable, Iterator
from secrets import token_hex
from typing import NamedTuple
from urllib.parse import urlencode

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import padding, rsa
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

import stripe_bodies

STRIPE_SECRET = 'whsec_' + token_hex(16)
ADYEN_KEY = token_hex(32)
WECHAT_API_KEY = token_hex(16)
WECHAT_KEY_ID = 'PUB_KEY_ID_0000000001'
RSA_KEY = rsa.generate_private_key(65537, 2048)
PUBLIC_KEY = RSA_KEY.public_key().public_bytes(serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo).decode()

STRIPE_ENDPOINT: dict[str, object] = {'provider': 'stripe', 'secrets': [STRIPE_SECRET]}


class Payment(NamedTuple):
    id: str
    amount: int
    refund: int  # 0 for none
    size: int  # bytes to which a Stripe event is padded; 0 for none


class Lifecycle(NamedTuple):
    requests: list[str]
    net: int  # the amount less the refund


def post(headers: str, body: str, content_type: str = 'application/json', path: str = '/callbacks/shop') -> str:
    return f'POST {path} HTTP/1.1\r\nHost: localhost\r\nContent-Type: {content_type}\r\nContent-Length: {len(body)}\r\n{headers}\r\n{body}'


def rsa_signature(text: str) -> str:
    return base64.b64encode(RSA_KEY.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())).decode()


def stripe_event(payment: Payment, kind: str, **fields: object) -> str:
    now = int(time.time())
    body = stripe_bodies.event(kind, payment.size, fields)
    signature = hmac.digest(STRIPE_SECRET.encode(), f'{now}.{body}'.encode(), 'sha256').hex()
    return post(f'Stripe-Signature: t={now},v1={signature}\r\n', body)


def stripe_refunds(payment: Payment, **fields: object) -> list[str]:
    if not payment.refund:
        return []
    return [stripe_event(payment, 'refund.created', id='re_' + payment.id, amount=payment.refund,
                         payment_intent='pi_' + payment.id, charge='ch_' + payment.id, **fields)]


def stripe(payment: Payment) -> list[str]:
    metadata = {'order_id': 'o' + payment.id}
    return [stripe_event(payment, 'payment_intent.succeeded', id='pi_' + payment.id, amount=payment.amount,
                         amount_received=payment.amount, metadata=metadata), *stripe_refunds(payment, metadata=metadata)]


def stripe_checkout(payment: Payment) -> list[str]:
    """Only the Checkout Session names the order."""
    intent, charge, amount = 'pi_' + payment.id, 'ch_' + payment.id, payment.amount
    return [
        stripe_event(payment, 'payment_intent.succeeded', id=intent, amount=amount, amount_received=amount, latest_charge=charge),
        stripe_event(payment, 'charge.succeeded', id=charge, amount=amount, amount_captured=amount, captured=True, payment_intent=intent),
        stripe_event(payment, 'checkout.session.completed', id='cs_live_' + token_hex(29), amount_total=amount, mode='payment',
                     status='complete', payment_status='paid', payment_intent=intent, client_reference_id='o' + payment.id),
        *stripe_refunds(payment)]


def adyen(payment: Payment) -> list[str]:
    def notification(code: str, amount: int) -> str:
        reference, original = code[0] + payment.id, '' if code == 'AUTHORISATION' else 'A' + payment.id
        signed = f'{reference}:{original}:Shop:o{payment.id}:{amount}:EUR:{code}:true'
        signature = base64.b64encode(hmac.digest(bytes.fromhex(ADYEN_KEY), signed.encode(), 'sha256')).decode()
        return post('', json.dumps({'live': 'true', 'notificationItems': [{'NotificationRequestItem': {
            'additionalData': {'hmacSignature': signature}, 'eventCode': code, 'pspReference': reference, 'originalReference': original,
            'merchantAccountCode': 'Shop', 'merchantReference': 'o' + payment.id, 'amount': {'currency': 'EUR', 'value': amount},
            'success': 'true'}}]}))

    steps = {'AUTHORISATION': payment.amount, 'CAPTURE': payment.amount, 'REFUND': payment.refund}
    return [notification(code, amount) for code, amount in steps.items() if amount]


def wechat_pay(payment: Payment) -> list[str]:
    now, at = int(time.time()), time.strftime('%Y-%m-%dT%H:%M:%S+00:00', time.gmtime())

    def notification(subject: str, **fields: object) -> str:
        nonce = token_hex(6)
        resource = json.dumps({'mchid': '1900000001', 'out_trade_no': 'o' + payment.id, 'transaction_id': payment.id, 'success_time': at, **fields})
        ciphertext = AESGCM(WECHAT_API_KEY.encode()).encrypt(nonce.encode(), resource.encode(), subject.encode())
        body = json.dumps({
            'id': token_hex(18), 'create_time': at, 'resource_type': 'encrypt-resource', 'event_type': subject.upper() + '.SUCCESS',
            'resource': {'original_type': subject, 'algorithm': 'AEAD_AES_256_GCM', 'associated_data': subject, 'nonce': nonce,
                         'ciphertext': base64.b64encode(ciphertext).decode()}})
        signature = rsa_signature(f'{now}\n{nonce}\n{body}\n')
        return post(f'Wechatpay-Serial: {WECHAT_KEY_ID}\r\nWechatpay-Timestamp: {now}\r\nWechatpay-Nonce: {nonce}\r\n'
                    f'Wechatpay-Signature: {signature}\r\n', body)

    requests = [notification('transaction', appid='wx0000000000000001', trade_type='JSAPI', trade_state='SUCCESS', payer={'openid': token_hex(14)},
                             amount={'total': payment.amount, 'payer_total': payment.amount, 'currency': 'CNY', 'payer_currency': 'CNY'})]
    if payment.refund:
        requests.append(notification('refund', out_refund_no='r' + payment.id, refund_id='5' + payment.id, refund_status='SUCCESS',
                                     amount={'total': payment.amount, 'refund': payment.refund}))
    return requests


def alipay(payment: Payment) -> list[str]:
    at = time.strftime('%Y-%m-%d %H:%M:%S', time.gmtime(time.time() + 8 * 3600))

    def yuan(fen: int) -> str:
        return f'{fen // 100}.{fen % 100:02}'

    def notification(**more: str) -> str:
        fields = {'app_id': '2021000000000001', 'charset': 'utf-8', 'version': '1.0', 'notify_type': 'trade_status_sync',
                  'notify_id': token_hex(16), 'notify_time': at, 'gmt_payment': at, 'trade_no': payment.id, 'out_trade_no': 'o' + payment.id,
                  'trade_status': 'TRADE_SUCCESS', 'total_amount': yuan(payment.amount), **more}
        signature = rsa_signature('&'.join(f'{name}={value}' for name, value in sorted(fields.items())))
        return post('', urlencode({**fields, 'sign_type': 'RSA2', 'sign': signature}), 'application/x-www-form-urlencoded; charset=utf-8')

    refunds = [notification(refund_fee=yuan(payment.refund), out_biz_no='r' + payment.id, gmt_refund=at)] if payment.refund else []
    return [notification(), *refunds]


class Scenario(NamedTuple):
    endpoint: dict[str, object]
    events: Callable[[Payment], list[str]]
    new_id: Callable[[], str] = stripe_bodies.new_id
    size: int = 0


SCENARIOS = {
    'stripe': Scenario(STRIPE_ENDPOINT, stripe),
    'stripe-checkout': Scenario(STRIPE_ENDPOINT, stripe_checkout),
    'adyen': Scenario({'provider': 'adyen', 'secrets': [ADYEN_KEY]}, adyen, lambda: token_hex(12)),
    'wechatpay-v3': Scenario({'provider': 'wechatpay-v3', 'api-v3-key': WECHAT_API_KEY, 'public-keys': {WECHAT_KEY_ID: PUBLIC_KEY}}, wechat_pay),
    'alipay': Scenario({'provider': 'alipay', 'public-key': PUBLIC_KEY}, alipay)}


def lifecycles(scenario: Scenario, refunds: float, duplicates: float) -> Iterator[Lifecycle]:
    """Each payment's requests are in random order. The arguments are the shares of payments refunded in part and of events sent twice."""
    while True:
        amount = random.randrange(500, 20_000)
        payment = Payment(scenario.new_id(), amount, amount // 4 if random.random() < refunds else 0, scenario.size)
        requests = scenario.events(payment)
        requests += [request for request in requests if random.random() < duplicates]
        random.shuffle(requests)
        yield Lifecycle(requests, payment.amount - payment.refund)
