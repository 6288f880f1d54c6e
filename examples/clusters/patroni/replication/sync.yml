# The primary acknowledges a commit once a replica has it, and only that replica can take over.
bootstrap:
  dcs:
    synchronous_mode: true
    synchronous_mode_strict: true
