"""Trades through a generated client. The arguments are the address, a user and a password."""
import sys

from openapi_client import (AccountsApi, ApiClient, ApiException, Configuration, Credentials, NewOrder, OrdersApi,
                            Replacement, SessionsApi)

configuration = Configuration(host=sys.argv[1])
client = ApiClient(configuration)
sessions = SessionsApi(client)
now = sessions.time().time
print("time", now)

configuration.access_token = sessions.log_in(Credentials(user=sys.argv[2], password=sys.argv[3])).access_token
orders = OrdersApi(client)
placed = orders.place_order(NewOrder(symbol="ACMEUSD", side="buy", order_type="limit", price="10.05", quantity="10"))
print("filled", placed.filled_quantity)
print("at", orders.executions(order_id=placed.id, start_time=now).executions[0].price)
print("open", orders.replace_order(placed.id, Replacement(quantity="12")).remaining_quantity)
print("status", orders.cancel_order(placed.id).status)

after = None
while True:
    page = orders.events(after=after, limit=1)
    for event in page.events:
        print(event.event, event.quantity)
    after = page.next
    if after is None:
        break
print("position", AccountsApi(client).positions().positions[0].quantity)
try:
    orders.place_order(NewOrder(symbol="NONE", side="buy", order_type="limit", price="10.05", quantity="10"))
except ApiException as refused:
    print("refused", refused.status)
