# No trades occur, so slippage is undefined. Expected: all three limits are undecided for lack of data, the
# exit code is 98, and counts and sums are 0.
version: 1
campaign: nodata
seed: 1
paths: 64
scenario:
  horizon: 1h
  tick: 1m
  instances:
    eth: {kind: gbm-market}
    book: {kind: order-book-venue, market: eth, liquidity: 1M USD, turnover: 0 /yr}
limits:
  - book.slippage.mean < 10 bps
  - book.slippage.p50 < 10 bps
  - book.slippage.max < 1 %
