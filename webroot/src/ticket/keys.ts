/** The keys for orders. They work in all panels, and bring the ticket forward. */
export const ORDER_KEYS = {
  'Shift+B': 'Buy at market',
  'Shift+S': 'Sell at market',
  'Shift+D': 'Buy at bid',
  'Shift+A': 'Sell at ask',
  'Shift+C': 'Close position',
  'Shift+R': 'Reverse position',
  'Shift+X': 'Cancel all orders in this instrument',
};
