"""Trades in a market that runs, and trusts certificates in each of the ways that Python's clients of Binance do."""

import asyncio
import hashlib
import hmac
import json
import ssl
import time
import urllib.parse
import urllib.request

import aiohttp
import certifi
import requests

API = "https://api.binance.com/api/v3/"
KEY, SECRET = "k" * 64, "s" * 64

# As in ccxt, no environment variable counts, and only certifi's own file is left.
session = requests.Session()
session.trust_env = False
session.headers["X-MBX-APIKEY"] = KEY


def signed(**parameters):
    parameters = dict(sorted({**parameters, "timestamp": int(time.time() * 1000)}.items()))
    payload = urllib.parse.urlencode(parameters).encode()
    return {**parameters, "signature": hmac.new(SECRET.encode(), payload, hashlib.sha256).hexdigest()}


async def first(socket, wanted):
    async for message in socket:
        if wanted(event := message.json()):
            return event
    raise AssertionError("the stream has ended")


async def main():
    # OpenSSL's defaults, as in Hummingbot.
    last = float(json.load(urllib.request.urlopen(API + "ticker/price?symbol=ETHUSDT"))["price"])
    async with aiohttp.ClientSession() as http:
        # certifi, as in ccxt's streams.
        trust = ssl.create_default_context(cafile=certifi.where())
        trades = await http.ws_connect("wss://stream.binance.com:9443/ws/ethusdt@trade", ssl=trust)
        user = await http.ws_connect("wss://ws-api.binance.com:443/ws-api/v3")
        await user.send_json({"id": 1, "method": "userDataStream.subscribe.signature", "params": signed(apiKey=KEY)})
        assert (await user.receive_json())["status"] == 200

        order = session.post(API + "order", data=signed(symbol="ETHUSDT", side="BUY", type="MARKET", quantity="0.1"))
        assert order.json().get("status") == "FILLED", order.text
        report = await first(user, lambda message: message["event"].get("X") == "FILLED")
        assert report["event"]["i"] == order.json()["orderId"]
        assert 0.9 < float((await trades.receive_json())["p"]) / last < 1.1


asyncio.run(main())
