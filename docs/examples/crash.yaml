instruments:
  - {symbol: ACME, name: Acme Tools, sector: Industry, price: 50.00}
  - {symbol: BOLT, sector: Industry, price: 12.50, activity: 0.1}
  - {symbol: MEME, sector: Retail, price: 8.00, activity: 0.3, volatility: 15}
crowd:
  trend: 30
  depth: 0.5
events:
  - {kind: earnings, at: 30m, symbols: ACME, percent: 4}
  - {kind: halt, at: 1h, for: 10m, symbols: MEME}
  - {kind: squeeze, at: 90m, for: 15m, symbols: MEME, percent: 40}
  - {kind: crash, at: 4h, for: 20m, sector: Industry, percent: 25, headline: New tariffs hit industry}
