# The primary acknowledges a commit before any replica has it. This is Patroni's default.
bootstrap:
  dcs:
    synchronous_mode: false
    # In bytes. With the default of 1 MB, no replica takes over while all of them still catch up after a restart.
    maximum_lag_on_failover: 268435456
