"""Stripe's events with the fields, ids and indentation of real ones, since compression and the indexes depend on those."""
import functools
import json
import random
import string
import time
from secrets import token_hex

DIGITS = string.digits + string.ascii_uppercase + string.ascii_lowercase
ID_EPOCH = 1_342_389_380
ACCOUNT = 'Hq4ZsDeB7u'
RANDOM = '%(random)s'  # stands for 16 characters that differ in each use
Fields = dict[str, object]


def random_text(length: int) -> str:
    return ''.join(random.choices(DIGITS, k=length))


def new_id(at: float | None = None) -> str:
    """What follows the prefix: a digit, the second in base 62, the account and eight random characters."""
    second = int(at or time.time()) - ID_EPOCH
    return '3' + ''.join(DIGITS[second // 62 ** power % 62] for power in (4, 3, 2, 1, 0)) + ACCOUNT + random_text(8)


def unset(names: str) -> Fields:
    return dict.fromkeys(names.split())


PERSON: Fields = {'address': {'city': 'Leeds', 'country': 'GB', 'line1': RANDOM, 'line2': None, 'postal_code': 'LS1 4DY', 'state': None},
                  'email': RANDOM + '@example.com', 'name': RANDOM, 'phone': None}
OF_A_PAYMENT: Fields = {'payment_method': 'pm_1' + ACCOUNT + RANDOM} | unset(
    'application application_fee_amount customer description on_behalf_of receipt_email review shipping source statement_descriptor '
    'statement_descriptor_suffix transfer_data transfer_group')
CARD: Fields = {
    'authorization_code': '731904', 'brand': 'visa', 'country': 'GB', 'exp_month': 4, 'exp_year': 2031, 'fingerprint': RANDOM,
    'checks': {'address_line1_check': 'pass', 'address_postal_code_check': 'pass', 'cvc_check': 'pass'}, 'funding': 'debit', 'last4': '4242',
    'extended_authorization': {'status': 'disabled'}, 'incremental_authorization': {'status': 'unavailable'}, 'network': 'visa',
    'multicapture': {'status': 'unavailable'}, 'network_token': {'used': False}, 'network_transaction_id': RANDOM,
    'overcapture': {'status': 'unavailable'}, 'regulated_status': 'unregulated'} | unset('installments mandate three_d_secure wallet')

# By type of object, the fields that the gateway does not need.
OTHER_FIELDS: dict[str, Fields] = {
    'payment_intent': OF_A_PAYMENT | {
        'amount_capturable': 0, 'amount_details': {'tip': {}}, 'capture_method': 'automatic_async', 'confirmation_method': 'automatic',
        'client_secret': f'pi_3{RANDOM}_secret_{RANDOM}', 'payment_method_types': ['card'],
        'payment_method_options': {'card': {'request_three_d_secure': 'automatic'} | unset('installments mandate_options network')},
    } | unset('automatic_payment_methods canceled_at cancellation_reason last_payment_error next_action processing setup_future_usage '
              'payment_method_configuration_details'),
    'charge': OF_A_PAYMENT | {
        'amount_refunded': 0, 'billing_details': PERSON, 'calculated_statement_descriptor': 'EXAMPLE.COM', 'disputed': False, 'paid': True,
        'fraud_details': {}, 'payment_method_details': {'card': CARD, 'type': 'card'}, 'radar_options': {}, 'refunded': False,
        'outcome': {'network_status': 'approved_by_network', 'risk_level': 'normal', 'risk_score': 23, 'seller_message': 'Payment complete.',
                    'type': 'authorized'} | unset('advice_code network_advice_code network_decline_code reason'),
        'receipt_url': 'https://pay.stripe.com/receipts/payment/' + RANDOM * 7,
    } | unset('application_fee balance_transaction destination dispute failure_balance_transaction failure_code failure_message order '
              'receipt_number source_transfer'),
    'checkout.session': {
        'adaptive_pricing': {'enabled': False}, 'automatic_tax': {'enabled': False} | unset('liability provider status'),
        'billing_address_collection': 'required', 'cancel_url': 'https://example.com/basket', 'success_url': 'https://example.com/paid',
        'collected_information': unset('shipping_details'), 'custom_fields': [], 'customer_creation': 'if_required', 'discounts': [],
        'custom_text': unset('after_submit shipping_address submit terms_of_service_acceptance'),
        'customer_details': PERSON | {'tax_exempt': 'none', 'tax_ids': []},
        'invoice_creation': {'enabled': False, 'invoice_data': {'metadata': {}} | unset(
            'account_tax_ids custom_fields description footer issuer rendering_options')},
        'payment_method_collection': 'if_required', 'payment_method_options': {'card': {'request_three_d_secure': 'automatic'}},
        'payment_method_configuration_details': {'id': f'pmc_1OdTq2{ACCOUNT}c9XrLm2V', 'parent': None}, 'payment_method_types': ['card'],
        'phone_number_collection': {'enabled': False}, 'shipping_options': [], 'ui_mode': 'hosted',
        'total_details': {'amount_discount': 0, 'amount_shipping': 0, 'amount_tax': 0},
    } | unset('after_expiration allow_promotion_codes client_secret consent consent_collection currency_conversion customer customer_email '
              'invoice locale origin_context payment_link permissions recovered_from saved_payment_method_options setup_intent '
              'shipping_address_collection shipping_cost submit_type subscription url wallet_options'),
    'refund': {
        'balance_transaction': 'txn_3' + ACCOUNT + RANDOM, 'destination_details': {'card': {'type': 'refund'}, 'type': 'card'},
    } | unset('reason receipt_number source_transfer_reversal transfer_reversal')}


@functools.cache
def template(kind: str, names: tuple[str, ...]) -> list[str]:
    """The indented event, cut where its random parts go. Python indents too slowly to do that for each event."""
    thing = kind.rpartition('.')[0]
    fields = {'currency': 'usd', 'status': 'succeeded', 'metadata': {}, 'livemode': True, 'object': thing}
    fields |= OTHER_FIELDS[thing] | {name: f'<{name}>' for name in names}
    text = json.dumps({
        'id': '<event>', 'object': 'event', 'api_version': '2025-09-30.clover', 'created': '<created>',
        'data': {'object': dict(sorted(fields.items()))}, 'livemode': True, 'pending_webhooks': 1,
        'request': {'id': 'req_' + RANDOM, 'idempotency_key': RANDOM * 2}, 'type': kind}, indent=2)
    return text.replace('"<', '%(').replace('>"', ')s').split(RANDOM)


def event(kind: str, size: int, fields: Fields) -> str:
    """With a size, it is padded to that many bytes with random text."""
    parts = template(kind, (*fields, *['padding'] * bool(size)))
    values = {name: json.dumps(value) for name, value in fields.items()}
    values |= {'event': f'"evt_{new_id()}"', 'created': str(int(time.time())), 'padding': '"@@"'}
    body = (''.join(part + token_hex(8) for part in parts[:-1]) + parts[-1]) % values
    return body.replace('@@', token_hex(max(0, size - len(body)) // 2))
