"""What the tests of alpaca-py share. AlpacaClientsIT runs each in a sealed network, with a paused sandbox."""

import os

import requests

# The sandbox does not know this key.
KEYS = ("PKMADEUPFORTHISTEST0", "s" * 40)


def own(method, path, token, body=None):
    """Makes a call of Bourse's own API."""
    url = os.environ["BOURSE_URL"] + path
    answer = requests.request(method, url, json=body, headers={"Authorization": "Bearer " + token})
    assert answer.ok, answer.text
    return answer.json()


def drive(call, **body):
    return own("POST", "/v1/sandbox/" + call, os.environ["BOURSE_TOKEN"], body)


def token_of(trader):
    return drive("session", trader=trader)["accessToken"]


def corporate_action(**body):
    return own("POST", "/v1/corporateActions", token_of("operator"), body)
