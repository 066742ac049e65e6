/** The keys for orders. They work in all panels, and bring the ticket forward. */
export const ORDER_KEYS = {
  'Shift+B': 'Buy at the market',
  'Shift+S': 'Sell at the market',
  'Shift+D': 'Buy at the bid',
  'Shift+A': 'Sell at the ask',
  'Shift+C': 'Close the position',
  'Shift+R': 'Reverse the position',
  'Shift+X': 'Cancel the orders of the instrument',
};
