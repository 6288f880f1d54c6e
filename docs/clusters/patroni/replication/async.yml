# The primary acknowledges a commit before any replica has it. This is Patroni's default.
bootstrap:
  dcs:
    synchronous_mode: false
