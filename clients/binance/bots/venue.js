// Unmodified ccxt with its default URLs, using the API key that the crash test provides.

// The class ccxt.pro.binance. Without the hundred other venues, it loads in a third of the time.
const ccxt = import.meta.resolve('ccxt');
const { default: Binance } = await import(new URL('src/pro/binance.js', ccxt));
export const errors = await import(new URL('src/base/errors.js', ccxt));

const { BOURSE_KEY, BOURSE_SECRET } = process.env;
if (!BOURSE_KEY) throw new Error('Start this bot with: ./bourse crashtest -- node BOT');

export const SYMBOL = 'ETH/USDT';
export const exchange = new Binance({ apiKey: BOURSE_KEY, secret: BOURSE_SECRET, enableRateLimit: false });
