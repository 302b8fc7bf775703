# Can the refill keep up with withdrawals of 4M USD a day?
# They use 40 % of a refill of 10M a day. They are twice a refill of 2M, although that bucket of 100M lasts 50 days.
# ordinary: fast.refillUsed 0.39 0.41
# shortage: slow.refillUsed 1.95 2.05
version: 1
campaign: large-bucket-runs-dry-later
paths: 8
scenario:
  horizon: 10d
  tick: 6h
  instances:
    fast: {kind: multisig-bridge, outflow: 4M USD/d, limit: token-bucket, bucketCapacity: 100M USD,
           bucketRate: 10M USD/d, bugRate: 0 /yr, commonCause: 0 /yr}
    slow: {kind: multisig-bridge, outflow: 4M USD/d, limit: token-bucket, bucketCapacity: 100M USD,
           bucketRate: 2M USD/d, bugRate: 0 /yr, commonCause: 0 /yr}
objectives:
  answer: minimise slow.refillUsed.mean
