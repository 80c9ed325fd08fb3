name: tickets-shrunk
summary: "no-two-customers-have-the-same-ticket as in tickets, seed 43: both have ticket 2"
system: ../tickets.ts
seed: 43
network: { latency: 1ms, order: fifo }
disk: { latency: 0s }
duration: 1s
recovery: 0s
faults:
  - { at: 0s, crash: office, for: 1us, afterSend: { n: 1 } }
requests:
  - { at: 0s, node: ann, body: ticket }
  - { at: 100ms, node: bob, body: ticket }
properties: [ no-two-customers-have-the-same-ticket ]
shrunkWith:
  simulator: 5bb1c1dff47beef4
  property: no-two-customers-have-the-same-ticket
  nearby: 20/20
  origin: eJy1WE1z4ygQ/S99JjN8SqDzVu11quaYyoFIKNZGBq+QJ5Ny+b9vQWwnzioYWZ6bbXU/PV4/msY70H3vXkwD1f0O9AgVRtDqbT9CtYPWDVARhjHGCJ4720AF9aD9ChBY1xioQFsL+z36KjeV6tq2qw0geFkZG1IsVASBs1CBN7aB/dfAkdNF6AQxuhCAJtPTqoi5qtCjKvqXSalC1MJVlcn0R/d4zkt84JUsFy2Xyp004ZRmLNNJRCykVlxvBDrbCfmKL90gcrkoaScl3k2yyE8Lc6ncbDY0y9x9VM3aPCS3lGSZmAt9cEUtcps4XeYxktdUvhQ9RU0sbFeLj5di9tJ4rk2zoC8eMte5kaZPmCVuIpeP5Gm9lnWM/+HmHtZpi12QMblzchrCtcnp4t/guLuU/mdad1LPnFXNMAj73PgfEHT2H1OPYQwnCDr/t7Fm0PH7OGwNgl4PT2aA6v4BQW/s07jycWL/9Mq1/n2ajTGCdWdPM/jHtaArEo/lyculZ7nRUw8IBjNsLVT3cHfnX/1o1oCgd/WzH83m+9jVz2b030YPMdRvnPXm50oPBir8TSCIyTuonW27p+2gx87FH9au2fbhPVNY6PD4r+7J+BEq4E1Nea2FNNgUAhNAsBlc2wWEHdQRI3xqhq4df2zWYafuETSdfw4/93o0tn6F6h6joNDDHoE144sb4uNmu+m7Wo8mOuU9OISi6JRQQed9WBMOvW1oQmGh7VoXXAbe9Acr2G3fI/Ab/bbslXb+NFnhIFHtfpnh9bSlA82DrtVRlD2CTf8GEG3rTxc9KoSIOH+kjTKOp9Bv1/9LFeeiWXers41MWKHklAC3m3gILw98lt05iCCEf12rbBxack6mqpJzu3pHkZxPrep2txmGGS+n1suzq8skm17qrJmTSyrZFJE5I7nAVE2C3G5+FYVik16e+YeAKBWdVC33/h47979b488aDaMx99E1r1DBW3P+JNaxbErKVOzx+IodAKsiF7dUJcuNlZxkx6oizfcsVmKeuzZCLxA+C+aYiNxgWmCVDP5ImaqSkFxkViiRTYOVTKrsYFmqZPCZhaRi2TQ4ljK72JwUhyt+DjLnPJ9GwWTSGx9pCExptukE5WV2BQVTLJ9GiXG2dELx4rL5wyzla2P10LlTTBjhvAnzEGf7/X94R7kc
