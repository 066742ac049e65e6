# The assets, instruments, fees and calendar of your market: see docs/operate/market.md. A listing is for good, so this
# file begins without any.
calendar: continuous
assets: []
instruments: []
