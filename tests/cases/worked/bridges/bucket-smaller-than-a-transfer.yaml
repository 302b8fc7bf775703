# For how long can no transfer leave if the bucket holds 1 USD?
# A transfer of 20k USD never fits, so the answer is the whole day. With a bucket of 5M USD, every transfer fits.
# shortage: tiny.downtime 86399 86401
# ordinary: large.downtime 0 1
version: 1
campaign: bucket-smaller-than-a-transfer
paths: 8
scenario:
  horizon: 1d
  tick: 2h
  instances:
    tiny: {kind: multisig-bridge, availability: 100 %, limit: token-bucket, bucketCapacity: 1 USD}
    large: {kind: multisig-bridge, availability: 100 %, limit: token-bucket, bucketCapacity: 5M USD}
objectives:
  answer: minimise tiny.downtime.mean
