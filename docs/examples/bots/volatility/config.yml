script_options: {TEST_MODE: False, LOG_TRADES: True, LOG_FILE: trades.txt, AMERICAN_USER: False}
trading_options:
  PAIR_WITH: USDT
  QUANTITY: 300
  FIATS: [EURUSDT]
  MAX_COINS: 1
  TIME_DIFFERENCE: 1
  RECHECK_INTERVAL: 60
  CHANGE_IN_PRICE: 10
  STOP_LOSS: 5
  TAKE_PROFIT: -1  # always reached, so the bot sells immediately, even in a paused market
  CUSTOM_LIST: True
  TICKERS_LIST: tickers.txt
  USE_TRAILING_STOP_LOSS: False
  TRAILING_STOP_LOSS: 0.4
  TRAILING_TAKE_PROFIT: 0.1
  TRADING_FEE: 0.1
  SIGNALLING_MODULES: [always]
